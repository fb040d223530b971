// Why PD changed a Region, and why a Region split.

import { t } from '../../language/translate.ts';
import { pdNode } from '../cluster/pd-group.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { storeNode, type RegionId, type StoreId } from '../../tikv/ids.ts';
import type { OperatorReason } from '../../tikv/pd/operator-types.ts';
import { nodeName } from '../state/format.ts';
import { acted, cause, type Cause } from './cause.ts';
import { commandCause, linkTroubles, outages } from './obstacles.ts';
import { lastPlanFor, stageCause } from './recovery.ts';
import { last, lastCommand, latest, type Asked, type RecordOf } from '../journal/search.ts';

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
  return acted(created, { type: 'operator', plan }, () => [
    ...behindReason(asked, plan.reason, created),
    ...afterRecovery(asked, created),
  ]);
}

/** A recovery leaves a Region short of voters, and with learners on the stores that it gave up. */
function afterRecovery(asked: Asked, created: RecordOf<'pd/operator-created'>): Cause[] {
  const { regionId, reason } = created.event.operator;
  const plan = lastPlanFor(asked, regionId, created);
  if (plan === null) return [];
  const isRepair =
    reason.type === 'too-few' || ('store' in reason && plan.event.failed.includes(reason.store));
  const sentence = t(
    'An unsafe recovery had left Region {region} with only its surviving replicas.',
    { region: regionId },
  );
  return isRepair
    ? [cause(['recovery-effect', regionId], plan, sentence, () => [stageCause(asked, plan)])]
    : [];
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
  const sentence = t(
    '{store} reported a slow score of 100, because its writes kept taking too long.',
    { store: nodeName(node) },
  );
  const fault = () =>
    lastCommand(asked, found, (given) => given.type === 'disk' && given.node === node);
  return [cause('slow-store', found, sentence, () => commandCause(fault()))];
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
  const record = latest(absence.map((each) => each.record));
  const reasons = [
    ...commandCause(joined),
    ...(record === null
      ? []
      : [
          cause(
            ['away', node],
            record,
            t('{store} had been away.', { store: nodeName(node) }),
            () => absence,
          ),
        ]),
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
  const store = nodeName(wanted.id.node);
  const sentence =
    why === 'size'
      ? t(
          'Region {region} had grown to {size, plural, one {# byte} other {# bytes}}, so {store} asked to split it.',
          { region, size, store },
        )
      : t(
          'Region {region} had grown to {count, plural, one {# key} other {# keys}}, so {store} asked to split it.',
          { region, count, store },
        );
  const load = lastCommand(asked, wanted, ({ type }) => type === 'load');
  const ended = last(asked, 'client/load-ended', wanted, ({ n }) => n > (load?.n ?? -1));
  const write = lastCommand(
    asked,
    wanted,
    (command) => command.type === 'request' && !/get|scan|read/.test(command.request.type),
  );
  const given =
    write !== null && (load === null || (ended !== null && write.n > ended.n)) ? write : load;
  return [cause('grown', wanted, sentence, () => commandCause(given))];
}
