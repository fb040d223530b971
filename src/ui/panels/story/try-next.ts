// Turns the narrator's suggested next step into an action. If the narrator has no suggestion, the action recovers a
// lost majority, shows what a recovery lost, or stops a load.

import type { Action, ActionDef } from '../../actions/table/action.ts';
import type { World } from '../../../projections/state/world.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { recoveryWithout } from '../../../projections/explanations/actions/lost-majority.ts';
import { clusterChanges } from '../../actions/table/cluster-changes.ts';
import { recoveryEntries } from '../../actions/table/replica-actions.ts';
import { section } from '../../actions/table/entity-action.ts';
import { nextStep } from '../../../projections/explanations/actions/next-step.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import type { Narration } from '../../../projections/explanations/narrator/narration.ts';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { runLine } from '../../actions/tools.ts';
import { trafficLoad } from '../../../projections/topics/traffic/loads.ts';
import { challengeBan } from '../../state/lesson/referee-store.ts';

export function tryNext(
  world: World,
  region: RegionId,
  narration: Narration = narrate(world, world.at),
): Action | undefined {
  const ifAllowed = (entry: ActionDef | null): Action | undefined =>
    section({ type: 'region', region }, { place: 'own', section: 'now' }, { next: entry }).find(
      (action) => action.unavailable === undefined && challengeBan(world, action) === null,
    );
  const step = nextStep(world, narration);
  if (step !== null) {
    const { label } = step;
    if ('command' in step) return ifAllowed({ label, icon: 'play', commands: [step.command] });
    const line = printTry(step.request);
    return ifAllowed({
      label,
      icon: 'play',
      line,
      run: ({ session }) => void runLine(session, line),
    });
  }
  if (recoveryWithout(world, ['destroyed']) !== null)
    return ifAllowed(recoveryEntries(world)['recover'] ?? null);
  if (narration.kind === 'data-lost')
    return ifAllowed(recoveryEntries(world)['show-recovery'] ?? null);
  // Do not offer to stop a traffic load. The button would appear between two other suggestions and invite a stray click.
  if (
    trafficLoad(world) !== null ||
    Object.values(world.clients).every(({ load }) => load === null)
  )
    return undefined;
  return clusterChanges(world, false).find(
    (action) => action.id === 'stop-load' && challengeBan(world, action) === null,
  );
}
