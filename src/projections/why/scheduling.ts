// Why PD changed a Region, and why a Region split.

import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { storeNode, type NodeId, type RegionId, type StoreId } from '../../tikv/ids.ts';
import type { OperatorPlan } from '../../tikv/pd/operator-types.ts';
import { overlap, type RuleGroup } from '../../tikv/pd/placement-rules.ts';
import type { Proposal } from '../../tikv/pd/proposal.ts';
import type { WantedChange } from '../../tikv/raftstore/admin-command.ts';
import { pdNode } from '../cluster/pd-group.ts';
import {
  during,
  last,
  lastCommand,
  withId,
  type Asked,
  type Limit,
  type RecordOf,
} from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import { acted, cause, type Cause } from './cause.ts';
import {
  commandBehind,
  commandCause,
  diskTroubles,
  linkTroubles,
  outages,
  SLOW_DISK,
} from './obstacles.ts';
import {
  whyDeleted,
  whyLabeled,
  whyPinned,
  whyRuled,
  whyScheduler,
  whySet,
} from './pd-commands.ts';
import { lastPlanFor, stageCause } from './recovery.ts';

const timeOf = (limit: Limit): number => (typeof limit === 'number' ? limit : limit.at);

const isMerge = ({ kinds }: OperatorPlan): boolean => kinds.includes('merge');

/** Who ordered the change that a record is part of: PD's operator or recovery, or a person's command to the store. */
export function whyOrdered(asked: Asked, region: RegionId, record: JournalRecord): Cause[] {
  const { event, id } = record;
  const planned = (test: (plan: OperatorPlan) => boolean): Cause[] => {
    const created = last(
      asked,
      'pd/operator-created',
      record,
      ({ event: { operator: plan } }) => plan.regionId === region && test(plan),
    );
    return created === null ? [] : [operator(asked, created)];
  };
  const from = (earlier: JournalRecord | null): Cause[] =>
    earlier === null ? [] : whyOrdered(asked, region, earlier);

  if (event.type.startsWith('pd/operator-') && 'operator' in event)
    return planned((plan) => plan.id === event.operator);
  // A Region has one operator at a time, and only that one sends orders.
  if (event.type === 'network/sent')
    return event.message.type === 'pd-order' ? planned(() => true) : [];
  if (event.type === 'raftstore/region-changed')
    return from(
      last(
        asked,
        'raftstore/admin-proposed',
        record,
        (each) => each.event.region === region && each.event.index === event.index,
      ),
    );
  if (event.type === 'raftstore/peer-created' || event.type === 'raftstore/peer-destroyed') {
    if ('reason' in event && event.reason === 'merged') return planned(isMerge);
    const type = event.type === 'raftstore/peer-created' ? 'AddLearner' : 'RemovePeer';
    const own = planned(({ steps }) =>
      steps.some((step) => step.type === type && step.peerId === event.peer),
    );
    const isOurs = ({ do: what, store }: WantedChange): boolean =>
      storeNode(store) === id.node &&
      (type === 'RemovePeer' ? what === 'remove-peer' : /^(join|add-)/.test(what));
    const given = lastCommand(
      asked,
      record,
      (each) =>
        each.type === 'admin' &&
        each.region === region &&
        each.request.type === 'change-peer' &&
        each.request.changes.some(isOurs),
    );
    return own.length > 0 ? own : commandCause(given);
  }
  if (event.type === 'raftstore/admin-proposed' && event.command === 'batch-split')
    return whyAskedToSplit(asked, region, record, id.node);
  if (event.type === 'raftstore/admin-proposed' && event.command.endsWith('-merge'))
    return planned(isMerge);

  const given = withId(asked, 'command/given', record, record.cause);
  if (given?.at === record.at) return commandCause(given);
  const sent = withId(asked, 'network/sent', record, record.cause);
  if (sent?.event.message.type === 'pd-order')
    return from(sent.event.message.regionId === region ? sent : null);
  const stage = last(asked, 'pd/recovery-stage', record, () => true);
  return stage !== null && stage === lastPlanFor(asked, region, record)
    ? [stageCause(asked, stage)]
    : [];
}

export function operator(asked: Asked, created: RecordOf<'pd/operator-created'>): Cause {
  const plan = created.event.operator;
  return acted(created, { type: 'operator', plan }, () =>
    plan.reason.type === 'asked'
      ? commandBehind(asked, created)
      : [...whyPlanned(asked, plan, created), ...afterRecovery(asked, created)],
  );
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

/** What lies behind the reason that PD gives for a plan. */
export function whyPlanned(
  asked: Asked,
  { regionId, reason, desc }: Proposal,
  limit: Limit,
): Cause[] {
  const changes = (): RecordOf<'raftstore/region-changed'>[] =>
    during(
      asked,
      'raftstore/region-changed',
      { from: 0, to: timeOf(limit) },
      ({ event }) => event.region === regionId,
    );
  const ordered = (change?: JournalRecord): Cause[] =>
    change === undefined ? [] : whyOrdered(asked, regionId, change);
  const ruled = (test: (rule: RuleGroup['rules'][number]) => boolean): Cause[] => {
    const region = last(
      asked,
      'pd/region-learned',
      limit,
      ({ event }) => event.region.id === regionId,
    )?.event.region;
    return (
      last(asked, 'pd/config-changed', limit, () => true)?.event.rules ?? asked.world.pd.rules
    )
      .filter((group) => region !== undefined && overlap(group, region) && group.rules.some(test))
      .flatMap(({ id }) => whyRuled(asked, limit, id));
  };
  switch (reason.type) {
    case 'asked':
      return [];
    case 'store-down':
      return unheardByPd(asked, reason.store, { at: timeOf(limit) });
    case 'store-offline':
      return whyDeleted(asked, limit, reason.store);
    case 'evict-leader':
    case 'grant-leader':
      return whyScheduler(asked, limit, { type: 'add-scheduler', name: desc, store: reason.store });
    case 'slow-store':
      return [
        ...whySlow(asked, reason.store, limit),
        ...whyScheduler(asked, limit, { type: 'add-scheduler', name: desc }),
      ];
    case 'role':
      return ruled(({ role }) => role === reason.role);
    case 'rule-bounds':
      return reason.groups.flatMap((id) =>
        (desc === 'rule-split-region' ? whyRuled : whyPinned)(asked, limit, id),
      );
    case 'location':
      return [reason.from, reason.to].flatMap((store) => whyLabeled(asked, limit, store));
    case 'leaders':
    case 'size':
      return whyUneven(asked, regionId, reason, limit);
    case 'flow': {
      const routed = last(
        asked,
        'client/routed',
        limit,
        ({ event }) => event.regionId === regionId,
      );
      return routed === null ? [] : workBehind(asked, routed);
    }
    case 'too-few':
    case 'too-many': {
      // Either the wanted number changed, or a later change left the Region without it.
      const isDefault = ruled(({ role }) => role !== 'learner').length === 0;
      const wanted = [
        ...ruled(() => true),
        ...(isDefault ? whySet(asked, limit, 'replication.max-replicas') : []),
      ];
      const well = last(
        asked,
        'pd/region-learned',
        limit,
        ({ event: { region } }) => region.id === regionId && region.peers.length === reason.want,
      );
      const turn = changes().find(
        ({ event }) => event.to.epoch.confVer > (well?.event.region.epoch.confVer ?? Infinity),
      );
      return wanted.every(({ record }) => record.n < (turn?.n ?? -1)) ? ordered(turn) : wanted;
    }
    case 'small':
      return whySet(asked, limit, 'schedule.max-merge-region-keys');
    case 'joint':
      return ordered(changes().at(-1));
    case 'learner': {
      const isLearner = ({ event }: RecordOf<'raftstore/region-changed'>): boolean =>
        event.to.peers.some(({ storeId, role }) => storeId === reason.store && role === 'Learner');
      const all = changes().toSorted((a, b) => a.event.index - b.event.index);
      return ordered(all[all.findLastIndex((each) => !isLearner(each)) + 1]);
    }
  }
}

/** Why PD had evicted a store by then. The score lags behind the disk by up to a heartbeat. */
export function whySlow(asked: Asked, store: StoreId, limit: Limit): Cause[] {
  const found = last(asked, 'pd/slow-store-evicted', limit, ({ event }) => event.store === store);
  if (found === null) return [];
  const node = storeNode(store);
  const sentence = t(
    '{store} reported a slow score of 100, because its writes kept taking too long.',
    { store: nodeName(node) },
  );
  const reported = withId(asked, 'network/sent', found, found.cause)?.at ?? found.at;
  const instant = { from: reported, to: reported };
  return [
    cause('slow-store', found, sentence, () => diskTroubles(asked, node, instant, SLOW_DISK)),
  ];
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

/** The last thing that set the two stores apart: `to` joined, it lost its share while it was away, or this Region split off. */
function whyUneven(
  asked: Asked,
  region: RegionId,
  { type, from, to }: Extract<Proposal['reason'], { type: 'leaders' | 'size' }>,
  limit: Limit,
): Cause[] {
  const node = storeNode(to);
  const count = type === 'leaders' ? 'leaderCount' : 'regionCount';
  const reports = during(
    asked,
    'pd/store-measured',
    { from: 0, to: timeOf(limit) },
    ({ event }) => event.store === to,
  );
  const drop = reports.findLastIndex(
    ({ event }, i) => event.stats[count] < (reports[i - 1]?.event.stats[count] ?? 0),
  );
  const split = last(
    asked,
    'raftstore/region-split',
    limit,
    ({ id }) => id.node === storeNode(from),
  );
  const joined = lastCommand(
    asked,
    limit,
    (command) => command.type === 'join' && command.node === node,
  );
  const before = reports[drop - 1];
  const after = reports[drop];
  const isEmpty = (reports.at(-1)?.event.stats[count] ?? 0) === 0;
  if (after === undefined && joined !== null && (isEmpty || joined.n > (split?.n ?? -1)))
    return commandCause(joined);
  if (before !== undefined && after !== undefined && after.n > (split?.n ?? -1)) {
    const span = { from: before.at, to: after.at };
    const stopped = outages(asked, node, span);
    const away = last(
      asked,
      'pd/store-changed',
      after,
      ({ n, event }) => n > before.n && event.store.id === to && event.store.state !== 'Up',
    );
    const absence = stopped.length > 0 || away === null ? stopped : unheardByPd(asked, to, away);
    const sentence = t('{store} had been away.', { store: nodeName(node) });
    return absence
      .slice(-1)
      .map(({ record }) => cause(['away', node], record, sentence, () => absence));
  }
  const own = last(asked, 'raftstore/region-split', limit, ({ event }) =>
    event.regions.some(({ id }) => id === region),
  );
  return own !== null && own.n > (after?.n ?? -1) ? whySplit(asked, own) : [];
}

export function whySplit(asked: Asked, split: RecordOf<'raftstore/region-split'>): Cause[] {
  const { region, index } = split.event;
  const proposed = last(
    asked,
    'raftstore/admin-proposed',
    split,
    ({ event }) => event.region === region && event.index === index,
  );
  return proposed === null ? [] : whyOrdered(asked, region, proposed);
}

/** A split is proposed when PD answers the store's call for ids, and that call has the same cause as the wish to split. */
function whyAskedToSplit(
  asked: Asked,
  region: RegionId,
  proposed: JournalRecord,
  node: NodeId,
): Cause[] {
  const answer = withId(asked, 'network/sent', proposed, proposed.cause);
  const call = answer && withId(asked, 'network/sent', answer, answer.cause);
  const wanted = last(
    asked,
    'raftstore/split-asked',
    call?.id.node === node ? call : proposed,
    ({ id, event }) => id.node === node && event.region === region,
  );
  if (wanted === null) return [];
  const { why, size, count } = wanted.event;
  if (why === 'command' || why === 'half') return whyOrdered(asked, region, wanted);
  const store = nodeName(node);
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
  return [
    cause('grown', wanted, sentence, () => {
      const write = last(
        asked,
        'raftstore/proposed',
        wanted,
        ({ event }) => event.region === region,
      );
      const sent = write && withId(asked, 'network/sent', write, write.cause);
      const routed =
        write &&
        last(
          asked,
          'client/routed',
          sent ?? write,
          ({ id, event }) => id.node === write.event.client && event.regionId === region,
        );
      return routed === null ? [] : workBehind(asked, routed);
    }),
  ];
}

/** The request that an operation came from, or else the load that its client was running. */
function workBehind(asked: Asked, routed: RecordOf<'client/routed'>): Cause[] {
  const given = last(asked, 'command/given', routed, ({ event }) => event.op === routed.event.op);
  return commandCause(
    given ??
      lastCommand(asked, routed, (each) => each.type === 'load' && each.client === routed.id.node),
  );
}
