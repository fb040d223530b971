// Builds the context for the `why` command from a lab's state. The invariant checkers do not normally run in a lab, so
// they are run here on demand, and only if an injected fault could have broken an invariant.

import type { World } from '../../projections/state/world.ts';
import { lastCommand, type Query } from '../../projections/topics/journal/search.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { JournalTail } from '../conditions/journal-tail.ts';
import { faultOf } from '../../sim/commands/all.ts';

export function queryOf(world: World, journal: JournalTail, now: Micros): Query {
  const query = { world, records: journal, now };
  const isAtRisk =
    (world.cluster.broken ?? []).length > 0 ||
    lastCommand(
      query,
      world.at,
      (command) =>
        ['rule', 'clock'].includes(faultOf(command)?.kind ?? '') ||
        (command.type === 'disk' && command.fault.type === 'lying'),
    ) !== null;
  // Skip the invariant checkers if early records have been discarded, because they need the complete journal.
  if (!isAtRisk || journal.first > 0) return query;
  return { ...query, violations: new InvariantMonitor().observe(journal.since(0)) };
}
