// Why PD changed a Region, and why a Region split.

import { t } from '../../language/translate.ts';
import { sameId } from '../../sim/record-id.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { SettingName } from '../../tikv/config.ts';
import { storeNode, type Micros, type RegionId, type StoreId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import type { OperatorPlan } from '../../tikv/pd/operator-types.ts';
import { overlap, type PlacementRule } from '../../tikv/pd/placement-rules.ts';
import type { Proposal } from '../../tikv/pd/proposal.ts';
import { schedulerNamed } from '../../tikv/pd/schedulers.ts';
import { pdNode } from '../cluster/pd-group.ts';
import {
  during,
  having,
  instantAt,
  isOf,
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
import { lastPlanFor, stageCause } from './recovery.ts';

/** The newest command that PD carried out and that has these fields. One that leaves a field open, such as the store, counts too. */
export function whyConfigured(
  asked: Asked,
  limit: Limit,
  wanted: { readonly type: PdCommand['type']; readonly [field: string]: string | number },
): Cause[] {
  const given = last(asked, 'command/given', limit, ({ id, at, event: { command } }) => {
    if (command.type !== 'pd') return false;
    const { request } = command;
    const name = 'name' in request ? schedulerNamed(request.name) : null;
    const fields: Record<string, unknown> = { ...request, name };
    const refusals = during(asked, 'pd/command-refused', instantAt(at));
    return (
      Object.entries(wanted).every(([field, value]) => (fields[field] ?? value) === value) &&
      !refusals.some(({ cause: trigger }) => trigger !== null && sameId(trigger, id))
    );
  });
  return commandCause(given);
}

export const whySet = (asked: Asked, limit: Limit, name: SettingName): Cause[] =>
  commandCause(
    lastCommand(asked, limit, (each) => each.type === 'config-set' && each.name === name),
  );

const joinOf = (asked: Asked, limit: Limit, store: StoreId): RecordOf<'command/given'> | null =>
  lastCommand(asked, limit, (each) => each.type === 'join' && each.node === storeNode(store));

/** A store has its labels from the last command that set them, or else from its start. */
export function whyLabeled(asked: Asked, limit: Limit, store: StoreId): Cause[] {
  const set = whyConfigured(asked, limit, { type: 'label-store', store });
  return set.length > 0 ? set : commandCause(joinOf(asked, limit, store));
}

/** Who ordered the change that a record is part of: PD's operator or recovery, or a person's command to the store. */
export function whyOrdered(asked: Asked, region: RegionId, record: JournalRecord | null): Cause[] {
  if (record === null) return [];
  const { event } = record;
  const planned = (test: (plan: OperatorPlan) => boolean): Cause[] => {
    const isOurs = (plan: OperatorPlan): boolean => plan.regionId === region && test(plan);
    const created = last(asked, 'pd/operator-created', record, (each) =>
      isOurs(each.event.operator),
    );
    return created === null ? [] : [operator(asked, created)];
  };
  if (event.type.startsWith('pd/operator-') && 'operator' in event)
    return planned((plan) => plan.id === event.operator);
  // A Region has one operator at a time, and only that one sends orders.
  if (event.type === 'network/sent')
    return event.message.type === 'pd-order' && event.message.regionId === region
      ? planned(() => true)
      : [];
  if (event.type === 'raftstore/region-changed' || event.type === 'raftstore/region-split') {
    const isEntry = having({ region, index: event.index });
    return whyOrdered(asked, region, last(asked, 'raftstore/admin-proposed', record, isEntry));
  }
  if (event.type === 'raftstore/admin-proposed' && event.command === 'batch-split')
    return whyAskedToSplit(asked, region, record);
  if (event.type === 'raftstore/admin-proposed' && event.command.endsWith('-merge'))
    return planned(({ kinds }) => kinds.includes('merge'));

  const given = withId(asked, 'command/given', record, record.cause);
  if (given?.at === record.at) return commandCause(given);
  const sent = withId(asked, 'network/sent', record, record.cause);
  if (sent?.event.message.type === 'pd-order') return whyOrdered(asked, region, sent);
  const stage = lastPlanFor(asked, region, record);
  const isCurrent = stage !== null && stage === last(asked, 'pd/recovery-stage', record);
  return isCurrent ? [stageCause(asked, stage)] : [];
}

export function operator(asked: Asked, created: RecordOf<'pd/operator-created'>): Cause {
  const plan = created.event.operator;
  return acted(created, { type: 'operator', plan }, () =>
    plan.reason.type === 'asked'
      ? commandBehind(asked, created)
      : [...whyPlanned(asked, plan, created.at), ...afterRecovery(asked, created)],
  );
}

/** A recovery leaves a Region short of voters, and with learners on the stores that it gave up. */
function afterRecovery(asked: Asked, created: RecordOf<'pd/operator-created'>): Cause[] {
  const { regionId: region, reason } = created.event.operator;
  const plan = lastPlanFor(asked, region, created);
  const isOfFailed = 'store' in reason && plan?.event.failed.includes(reason.store) === true;
  if (plan === null || (reason.type !== 'too-few' && !isOfFailed)) return [];
  const sentence = t(
    'An unsafe recovery had left Region {region} with only its surviving replicas.',
    { region },
  );
  return [cause(['recovery-effect', region], plan, sentence, () => [stageCause(asked, plan)])];
}

/** What lies behind the reason that PD gives for a plan. A load or a size is a reason by itself. */
export function whyPlanned(asked: Asked, plan: Proposal, at: Micros): Cause[] {
  const { regionId: region, reason, desc: name } = plan;
  const changes = (): RecordOf<'raftstore/region-changed'>[] =>
    during(asked, 'raftstore/region-changed', { from: 0, to: at }, having({ region }));
  const reports = (): RecordOf<'pd/region-learned'>['event']['region'][] =>
    during(asked, 'pd/region-learned', { from: 0, to: at })
      .map(({ event }) => event.region)
      .filter(({ id }) => id === region);
  const ruled = (test: (rule: PlacementRule) => boolean): Cause[] => {
    const keys = reports().at(-1);
    return (last(asked, 'pd/config-changed', at)?.event.rules ?? asked.world.pd.rules)
      .filter((group) => keys !== undefined && overlap(group, keys) && group.rules.some(test))
      .flatMap(({ id }) => whyConfigured(asked, at, { type: 'set-rules', group: id }));
  };
  switch (reason.type) {
    case 'asked':
    case 'flow':
      return [];
    case 'store-down':
      return unheardByPd(asked, reason.store, { at });
    case 'store-offline':
      return whyConfigured(asked, at, { type: 'delete-store', store: reason.store });
    case 'evict-leader':
    case 'grant-leader':
      return whyConfigured(asked, at, { type: 'add-scheduler', name, store: reason.store });
    case 'slow-store':
      return whySlow(asked, reason.store, at);
    case 'role':
      return ruled(({ role }) => role === reason.role);
    case 'rule-bounds':
      return reason.groups.flatMap((id) =>
        name === 'rule-split-region'
          ? whyConfigured(asked, at, { type: 'set-rules', group: id })
          : whyConfigured(asked, at, { type: 'pin-regions', id }),
      );
    case 'location':
      return [reason.from, reason.to].flatMap((store) => whyLabeled(asked, at, store));
    case 'leaders':
    case 'size':
      return whyUneven(asked, region, reason, at);
    case 'too-few':
    case 'too-many': {
      // Either the wanted number changed, or a later change left the Region without it.
      const isDefault = ruled(({ role }) => role !== 'learner').length === 0;
      const set = isDefault ? whySet(asked, at, 'replication.max-replicas') : [];
      const wanted = [...ruled(() => true), ...set];
      const well = reports().findLast(({ peers }) => peers.length === reason.want);
      const turn =
        well && changes().find(({ event }) => event.to.epoch.confVer > well.epoch.confVer);
      const isTurn = turn !== undefined && wanted.every(({ record }) => record.n < turn.n);
      return isTurn ? whyOrdered(asked, region, turn) : wanted;
    }
    case 'small':
      return whySet(asked, at, 'schedule.max-merge-region-keys');
    case 'joint':
      return whyOrdered(asked, region, changes().at(-1) ?? null);
    case 'learner': {
      const isLearner = ({ event }: RecordOf<'raftstore/region-changed'>): boolean =>
        event.to.peers.some(({ storeId, role }) => storeId === reason.store && role === 'Learner');
      const all = changes().toSorted((a, b) => a.event.index - b.event.index);
      return whyOrdered(
        asked,
        region,
        all[all.findLastIndex((each) => !isLearner(each)) + 1] ?? null,
      );
    }
  }
}

/** Why PD had evicted a store by then. The score lags behind the disk by up to a heartbeat. */
export function whySlow(asked: Asked, store: StoreId, limit: Limit): Cause[] {
  const found = last(asked, 'pd/slow-store-evicted', limit, having({ store }));
  if (found === null) return [];
  const node = storeNode(store);
  const sentence = t(
    '{store} reported a slow score of 100, because its writes kept taking too long.',
    { store: nodeName(node) },
  );
  const reported = instantAt(withId(asked, 'network/sent', found, found.cause)?.at ?? found.at);
  const slow = cause('fact', found, sentence, () => diskTroubles(asked, node, reported, SLOW_DISK));
  return [{ ...slow, gist: { effect: t('PD evicted the store as slow') } }];
}

/** Why PD got no heartbeats from a store. */
export function unheardByPd(asked: Asked, store: StoreId, { at }: { at: Micros }): Cause[] {
  const way = { from: storeNode(store), to: pdNode(asked.world) };
  return [...outages(asked, way.from, instantAt(at)), ...linkTroubles(asked, way, instantAt(at))];
}

/** The last thing that set the two stores apart: `to` lost its share while it was stopped, it joined, or this Region split off. */
function whyUneven(
  asked: Asked,
  region: RegionId,
  { type, to: store }: Extract<Proposal['reason'], { type: 'leaders' | 'size' }>,
  at: Micros,
): Cause[] {
  const reports = during(asked, 'pd/store-measured', { from: 0, to: at }, having({ store }));
  const shares = reports.map(({ event: { stats } }) =>
    type === 'leaders' ? stats.leaderCount : stats.regionCount,
  );
  const drop = shares.findLastIndex((share, i) => share < (shares[i - 1] ?? 0));
  const [before, after] = [reports[drop - 1], reports[drop]];
  const split = last(asked, 'raftstore/region-split', at, ({ event }) =>
    event.regions.some(({ id }) => id === region),
  );
  if (before !== undefined && after !== undefined && after.n > (split?.n ?? -1))
    return outages(asked, storeNode(store), { from: before.at, to: after.at });
  const joined = after === undefined ? joinOf(asked, at, store) : null;
  if (joined !== null && (!shares.at(-1) || joined.n > (split?.n ?? -1)))
    return commandCause(joined);
  return split === null ? [] : whySplit(asked, split);
}

export const whySplit = (asked: Asked, split: RecordOf<'raftstore/region-split'>): Cause[] =>
  whyOrdered(asked, split.event.region, split);

/** A split is proposed when PD answers the store's call for ids, and that call has the same cause as the wish to split. */
function whyAskedToSplit(asked: Asked, region: RegionId, proposed: JournalRecord): Cause[] {
  const { node } = proposed.id;
  const answer = withId(asked, 'network/sent', proposed, proposed.cause);
  const call = answer && withId(asked, 'network/sent', answer, answer.cause);
  const limit = call?.id.node === node ? call : proposed;
  const wanted = last(asked, 'raftstore/split-asked', limit, isOf({ store: node, region }));
  if (wanted === null) return [];
  const { why, size, count } = wanted.event;
  if (why === 'command' || why === 'half') return whyOrdered(asked, region, wanted);
  const sentence = t(
    'Region {region} had grown to {why, select, size {{size, plural, one {# byte} other {# bytes}}} other {{count, plural, one {# key} other {# keys}}}}, so {store} asked to split it.',
    { region, why, size, count, store: nodeName(node) },
  );
  return [cause('grown', wanted, sentence)];
}
