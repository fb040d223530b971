// Why PD changed a Region, and why a Region split.

import { pdNode } from '../facts/pd-group.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { storeNode, type RegionId, type StoreId } from '../../tikv/ids.ts';
import type { OperatorReason } from '../../tikv/pd/operator-types.ts';
import { commas, nodeName, plural } from '../state/format.ts';
import { actWords } from './acts.ts';
import { fact, type Cause } from './cause.ts';
import { commandCause, linkTroubles, outages } from './obstacles.ts';
import type { Asked, RecordOf } from './reason.ts';
import { lastPlanFor, stageCause } from './recovery.ts';
import { last, lastCommand, latest } from './search.ts';

/** The newest request for a change to the Region before that record: PD's operator or recovery, or a person's command to the store. */
export function whyOrdered(asked: Asked, region: RegionId, before: JournalRecord): Cause[] {
  const created = last(
    asked,
    'pd/operator-created',
    before,
    ({ event }) => event.operator.regionId === region,
  );
  const given = lastCommand(
    asked,
    before,
    (command) => command.type === 'admin' && command.region === region,
  );
  const plan = lastPlanFor(asked, region, before);
  if (plan !== null && plan === latest<JournalRecord>([created, given, plan]))
    return [stageCause(asked, plan)];
  return created !== null && created.n > (given?.n ?? -1)
    ? [operator(asked, created)]
    : commandCause(given);
}

export function operator(asked: Asked, created: RecordOf<'pd/operator-created'>): Cause {
  const plan = created.event.operator;
  const act = { type: 'operator', plan } as const;
  const because = () => [
    ...behindReason(asked, plan.reason, created),
    ...afterRecovery(asked, created),
  ];
  return { ...fact(created, actWords(act), because), act };
}

/** A recovery leaves a Region short of voters, and with learners on the stores that it gave up. */
function afterRecovery(asked: Asked, created: RecordOf<'pd/operator-created'>): Cause[] {
  const { regionId, reason } = created.event.operator;
  const plan = lastPlanFor(asked, regionId, created);
  if (plan === null) return [];
  const isRepair =
    reason.type === 'too-few' || ('store' in reason && plan.event.failed.includes(reason.store));
  const sentence = `An unsafe recovery had left Region ${regionId} with only its surviving replicas`;
  return isRepair ? [fact(plan, sentence, () => [stageCause(asked, plan)])] : [];
}

const askedOfPd = (asked: Asked, before: JournalRecord, types: RegExp): Cause[] =>
  commandCause(
    lastCommand(
      asked,
      before,
      (command) => command.type === 'pd' && types.test(command.request.type),
    ),
  );

function behindReason(
  asked: Asked,
  reason: OperatorReason,
  created: RecordOf<'pd/operator-created'>,
): Cause[] {
  switch (reason.type) {
    case 'asked':
      return askedOfPd(asked, created, /./);
    case 'store-down':
      return unheardByPd(asked, reason.store, created);
    case 'store-offline':
      return askedOfPd(asked, created, /delete-store/);
    case 'evict-leader':
    case 'grant-leader':
      return askedOfPd(asked, created, /add-scheduler/);
    case 'slow-store':
      return [
        ...whySlow(asked, reason.store, created),
        ...askedOfPd(asked, created, /add-scheduler/),
      ];
    case 'role':
    case 'rule-bounds':
    case 'location':
      return askedOfPd(asked, created, /rules|label|isolation|pin/);
    case 'leaders':
    case 'size':
      return whyUneven(asked, reason.to, created);
    case 'flow':
      return commandCause(lastCommand(asked, created, ({ type }) => type === 'load'));
    case 'too-few':
    case 'too-many':
      return commandCause(
        lastCommand(
          asked,
          created,
          (command) =>
            (command.type === 'config-set' && command.name === 'replication.max-replicas') ||
            (command.type === 'admin' && command.region === created.event.operator.regionId) ||
            (command.type === 'pd' && command.request.type.endsWith('rules')),
        ),
      );
    case 'small':
      return commandCause(
        lastCommand(
          asked,
          created,
          (command) => command.type === 'config-set' && command.name.includes('merge'),
        ),
      );
    case 'joint':
    case 'learner':
      return whyOrdered(asked, created.event.operator.regionId, created);
  }
}

/** Why PD had evicted a store before that record. */
export function whySlow(asked: Asked, store: StoreId, before: JournalRecord): Cause[] {
  const found = last(asked, 'pd/slow-store-evicted', before, ({ event }) => event.store === store);
  if (found === null) return [];
  const node = storeNode(store);
  const sentence = `${nodeName(node)} reported a slow score of 100, because its writes kept taking too long`;
  const fault = () =>
    lastCommand(asked, found, (given) => given.type === 'disk' && given.node === node);
  return [fact(found, sentence, () => commandCause(fault()))];
}

/** Why PD got no heartbeats from a store. */
export function unheardByPd(
  asked: Asked,
  store: StoreId,
  { at }: Pick<JournalRecord, 'at'>,
): Cause[] {
  const node = storeNode(store);
  const span = { from: at, to: at };
  return [
    ...outages(asked, node, span),
    ...linkTroubles(asked, { from: node, to: pdNode(asked.world) }, span),
  ];
}

/** A store has less than its share if it is new, if it was away, or if splits have made new Regions elsewhere. */
function whyUneven(asked: Asked, store: StoreId, created: JournalRecord): Cause[] {
  const node = storeNode(store);
  const joined = lastCommand(
    asked,
    created,
    (command) => command.type === 'join' && command.node === node,
  );
  const split = last(asked, 'raftstore/region-split', created, () => true);
  const away = last(
    asked,
    'pd/store-changed',
    created,
    ({ event }) => event.store.id === store && event.store.state !== 'Up',
  );
  const stopped = outages(asked, node, { from: split?.at ?? 0, to: created.at });
  const absence =
    stopped.length > 0 || away === null || latest([split, away]) === split
      ? stopped
      : unheardByPd(asked, store, away);
  const record = latest(absence.map((cause) => cause.record));
  const reasons = [
    ...commandCause(joined),
    ...(record === null ? [] : [fact(record, `${nodeName(node)} had been away`, () => absence)]),
  ];
  return reasons.length > 0 || split === null ? reasons : whySplit(asked, split);
}

export function whySplit(asked: Asked, split: RecordOf<'raftstore/region-split'>): Cause[] {
  const { region } = split.event;
  const wanted = last(
    asked,
    'raftstore/split-asked',
    split,
    ({ event }) => event.region === region,
  );
  if (wanted === null) return [];
  const { why, size, count } = wanted.event;
  if (why === 'command' || why === 'half') return whyOrdered(asked, region, wanted);
  const grown = why === 'size' ? `${commas(size)} bytes` : plural(count, 'key');
  const load = lastCommand(asked, wanted, ({ type }) => type === 'load');
  const ended = last(asked, 'client/load-ended', wanted, ({ n }) => n > (load?.n ?? -1));
  const write = lastCommand(
    asked,
    wanted,
    (command) => command.type === 'request' && !/get|scan|read/.test(command.request.type),
  );
  const cause =
    write !== null && (load === null || (ended !== null && write.n > ended.n)) ? write : load;
  return [
    fact(
      wanted,
      `Region ${region} had grown to ${grown}, so ${nodeName(wanted.id.node)} asked to split it`,
      () => commandCause(cause),
    ),
  ];
}
