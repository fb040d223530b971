// Builds the rows for faults, elections and splits in the steps table, which lists what each transaction did in order.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { encodeKey } from '../../../tikv/mvcc/key.ts';
import { regionHolds } from '../../../tikv/raftstore/region.ts';
import { listed, nodeName, shown } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { txnHistoryOf } from '../../topics/attempts/attempts.ts';
import type { WorkUnit } from '../../topics/attempts/units.ts';
import { commandClause } from '../../topics/commands/command-words.ts';
import { issuerOf } from '../../topics/commands/issued-command.ts';
import { AS_USER, type Perspective } from '../../topics/wording/perspective.ts';
import { newRow, type StepsRow } from './row.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isAutomatic, type Command } from '../../../sim/command.ts';
import { faultOf } from '../../../sim/commands/all.ts';

/** Looks up who issued a command. This is a callback, because only the UI knows. */
export type CommandPerspective = (at: Micros, command: Command) => Perspective;

export function incidentRows(
  world: World,
  units: readonly WorkUnit[],
  keys: readonly Bytes[],
  perspectiveAt: CommandPerspective = () => AS_USER,
): StepsRow[] {
  const { incidents, keys: histories } = txnHistoryOf(world);
  const locks = keys.flatMap((key) => histories.get(key)?.locks ?? []);
  const spans = units.map(({ n, endN, client, attempts }) => {
    const unitLocks = locks.filter(({ startTs }) =>
      attempts.some((each) => each.startTs === startTs),
    );
    const to = Math.max(endN, ...unitLocks.map((lock) => lock.endN ?? Infinity));
    return { client, from: n, to };
  });
  const steps = units.flatMap(({ attempts }) => attempts.flatMap((attempt) => attempt.steps));
  return incidents.flatMap(({ n, at, node, event }, index): StepsRow | [] => {
    const client = node in world.clients ? node : null;
    const isRelevant = spans.some(
      (span) => span.from < n && n <= span.to && span.client === (client ?? span.client),
    );
    if (!isRelevant) return [];
    const row = (fields: Partial<StepsRow>): StepsRow =>
      newRow({ type: 'incident', n, client, ...fields });
    if (event.type === 'fault') {
      const { command } = event.given;
      const label = commandClause(
        { ...event.given, standing: null },
        issuerOf(event.given, perspectiveAt(at, command)),
      );
      const isRepair = faultOf(command)?.does === 'repair';
      const isNewest =
        incidents.findLast((each) => each.event.type === 'fault')?.n === n &&
        perspectiveAt(at, command).actor === 'you' &&
        !isAutomatic(command);
      const tone = isRepair ? 'plain' : 'fault';
      return row({ label, tone, ...(isNewest && { undo: { at, command } }) });
    }
    if (event.type === 'client-died') {
      const before = incidents[index - 1];
      const isReported = before?.event.type === 'fault' && before.node === node && before.at === at;
      if (isReported) return [];
      return row({ label: t('{client} lost power', { client: node }), tone: 'fault' });
    }
    const regionKeys = keys.filter((key) => regionHolds(event.region, encodeKey(key)));
    // Treat a leader change as routine unless it interrupts a step on these keys, because PD moves leaders all the time.
    const isRoutine =
      event.type === 'elected' &&
      !steps.some(
        (step) =>
          step.n < n &&
          n < (step.endN ?? Infinity) &&
          (step.keys.length === 0 || step.keys.some((key) => regionKeys.includes(key))),
      );
    if (regionKeys.length === 0 || (isRoutine && incidents[index - 1]?.event.type !== 'fault'))
      return [];
    const names = listed(regionKeys.map(shown));
    if (event.type === 'split')
      return row({ label: t('The Region of {keys} split', { keys: names }) });
    const label = t('{store} now leads {keys}', { store: nodeName(node), keys: names });
    return row({ label, tone: 'election', leads: regionKeys });
  });
}
