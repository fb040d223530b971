// Explains why a Region changed: who ordered the change, the reasons behind PD's plan, and the steps of a split or a
// merge.

import { t } from '../../../../language/translate.ts';
import { sameId } from '../../../../sim/record-id.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { SettingName } from '../../../../tikv/config.ts';
import { storeNode, type Micros, type RegionId, type StoreId } from '../../../../tikv/ids.ts';
import type { PdCommand } from '../../../../tikv/pd/command.ts';
import type { OperatorPlan } from '../../../../tikv/pd/operator-types.ts';
import { overlap, type PlacementRule } from '../../../../tikv/pd/placement-rules.ts';
import type { Proposal } from '../../../../tikv/pd/proposal.ts';
import { schedulerNamed } from '../../../../tikv/pd/schedulers.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import {
  during,
  having,
  instantAt,
  isOf,
  last,
  lastCommand,
  latest,
  newest,
  withId,
  type Query,
  type Limit,
  type RecordOf,
} from '../../../topics/journal/search.ts';
import { nodeName } from '../../../state/format.ts';
import { actionCause, cause, effectCause, withDecision, type Cause } from '../answer/cause.ts';
import {
  commandBehind,
  commandCause,
  diskFaults,
  linkFaults,
  outages,
  SLOW_DISK,
} from './obstacles.ts';
import { lastPlanFor, stageCause } from './recovery.ts';
import { changeOf, settingAt } from '../../../topics/cluster/past-settings.ts';
import { ruleStatus } from '../../../topics/rules/decisions.ts';

/** Finds the newest command that PD accepted and that matches `wanted`. Omitted fields match any value. */
export function whyConfigured(
  query: Query,
  limit: Limit,
  wanted: { readonly type: PdCommand['type']; readonly [field: string]: string | number },
): Cause[] {
  const issued = last(query, 'command/given', limit, ({ id, at, event: { command } }) => {
    if (command.type !== 'pd') return false;
    const { request } = command;
    const name = 'name' in request ? schedulerNamed(request.name) : null;
    const fields: Record<string, unknown> = { ...request, name };
    const refusals = during(query, 'pd/command-refused', instantAt(at));
    return (
      Object.entries(wanted).every(([field, value]) => (fields[field] ?? value) === value) &&
      !refusals.some(({ cause: trigger }) => trigger !== null && sameId(trigger, id))
    );
  });
  return commandCause(issued);
}

export const whySet = (query: Query, at: Limit, name: SettingName): Cause[] =>
  commandCause(changeOf(query, name, at));

const joinOf = (query: Query, limit: Limit, store: StoreId): RecordOf<'command/given'> | null =>
  lastCommand(query, limit, (each) => each.type === 'join' && each.node === storeNode(store));

/** Finds the command that gave a store its labels: the last one that set them, or else the one that added the store. */
export function whyLabeled(query: Query, limit: Limit, store: StoreId): Cause[] {
  const set = whyConfigured(query, limit, { type: 'label-store', store });
  return set.length > 0 ? set : commandCause(joinOf(query, limit, store));
}

/** Finds what ordered the Region change behind `record`: a PD operator, an unsafe recovery or a user's command. */
export function whyOrdered(query: Query, region: RegionId, record: JournalRecord | null): Cause[] {
  if (record === null) return [];
  const { event } = record;
  const planned = (test: (plan: OperatorPlan) => boolean): Cause[] => {
    const matches = ({ event: { operator } }: RecordOf<'pd/operator-created'>): boolean =>
      operator.regionId === region && test(operator);
    const created = last(query, 'pd/operator-created', record, matches);
    return created === null ? [] : [operatorCause(query, created)];
  };
  if (event.type.startsWith('pd/operator-') && 'operator' in event)
    return planned((plan) => plan.id === event.operator);
  // Blame the Region's newest operator for an instruction from PD, because a Region has only one operator at a time.
  if (event.type === 'network/sent')
    return event.message.type === 'pd-order' && event.message.regionId === region
      ? planned(() => true)
      : [];
  if (event.type === 'raftstore/region-changed' || event.type === 'raftstore/region-split') {
    const isEntry = having({ region, index: event.index });
    return whyOrdered(query, region, last(query, 'raftstore/admin-proposed', record, isEntry));
  }
  if (event.type === 'raftstore/admin-proposed' && event.command === 'batch-split')
    return whyAskedToSplit(query, region, record);
  if (event.type === 'raftstore/admin-proposed' && event.command.endsWith('-merge'))
    return planned(({ kinds }) => kinds.includes('merge'));

  const issued = withId(query, 'command/given', record, record.cause);
  if (issued?.at === record.at) return commandCause(issued);
  const sent = withId(query, 'network/sent', record, record.cause);
  if (sent?.event.message.type === 'pd-order') return whyOrdered(query, region, sent);
  const stage = lastPlanFor(query, region, record);
  const isCurrent = stage !== null && stage === last(query, 'pd/recovery-stage', record);
  return isCurrent ? [stageCause(query, stage)] : [];
}

export function operatorCause(query: Query, created: RecordOf<'pd/operator-created'>): Cause {
  const plan = created.event.operator;
  const planned = actionCause(created, { type: 'operator', plan }, () =>
    plan.reason.type === 'asked'
      ? commandBehind(query, created)
      : whyPlanned(query, plan, created.at),
  );
  return plan.reason.type === 'store-down'
    ? { ...planned, decision: ruleStatus(query, 'pd/store-down', created) }
    : planned;
}

/** Finds the causes behind PD's stated reason for a plan. Some reasons, such as `flow`, are self-explanatory. */
export function whyPlanned(query: Query, plan: Proposal, at: Micros): Cause[] {
  const { regionId: region, reason, desc: name } = plan;
  const changes = (): RecordOf<'raftstore/region-changed'>[] =>
    during(query, 'raftstore/region-changed', { from: 0, to: at }, having({ region }));
  const reports = (): RecordOf<'pd/region-learned'>['event']['region'][] =>
    during(query, 'pd/region-learned', { from: 0, to: at })
      .map(({ event }) => event.region)
      .filter(({ id }) => id === region);
  const ruleCommands = (test: (rule: PlacementRule) => boolean): Cause[] => {
    const keys = reports().at(-1);
    return (last(query, 'pd/config-changed', at)?.event.rules ?? query.world.pd.rules)
      .filter((group) => keys !== undefined && overlap(group, keys) && group.rules.some(test))
      .flatMap(({ id }) => whyConfigured(query, at, { type: 'set-rules', group: id }));
  };
  switch (reason.type) {
    case 'asked':
    case 'flow':
    case 'learner':
      return [];
    case 'store-down':
      return whyNoHeartbeats(query, reason.store, { at });
    case 'store-offline': {
      // Check for an unsafe recovery first, because it removes failed stores without a `delete-store` command.
      const stage = lastPlanFor(query, region, at);
      if (stage?.event.failed.includes(reason.store)) return [stageCause(query, stage)];
      return whyConfigured(query, at, { type: 'delete-store', store: reason.store });
    }
    case 'evict-leader':
    case 'grant-leader':
      return whyConfigured(query, at, { type: 'add-scheduler', name, store: reason.store });
    case 'slow-store':
      return whySlow(query, reason.store, at);
    case 'role':
      return ruleCommands(({ role }) => role === reason.role);
    case 'rule-bounds':
      return reason.groups.flatMap((id) =>
        name === 'rule-split-region'
          ? whyConfigured(query, at, { type: 'set-rules', group: id })
          : whyConfigured(query, at, { type: 'pin-regions', id }),
      );
    case 'location':
      return [reason.from, reason.to].flatMap((store) => whyLabeled(query, at, store));
    case 'leaders':
    case 'size':
      return whyUneven(query, region, reason, at);
    case 'too-few':
    case 'too-many': {
      // Either the configured replica count changed, or a membership change left the Region with a different count.
      // Blame whichever came later.
      const isDefault = ruleCommands(({ role }) => role !== 'learner').length === 0;
      const settingChange = isDefault ? whySet(query, at, 'replication.max-replicas') : [];
      const configChanges = [...ruleCommands(() => true), ...settingChange];
      const healthy = reports().findLast(({ peers }) => peers.length === reason.want);
      const change =
        healthy && changes().find(({ event }) => event.to.epoch.confVer > healthy.epoch.confVer);
      const isLater =
        change !== undefined && configChanges.every(({ record }) => record.n < change.n);
      return isLater ? whyOrdered(query, region, change) : configChanges;
    }
    case 'small':
      return whyMergeable(query, reason, at);
    case 'joint':
      return whyOrdered(query, region, changes().at(-1) ?? null);
  }
}

/** Blames a new Region size only if the Region was too large to merge before. */
function whyMergeable(
  query: Query,
  { keys, size }: Extract<Proposal['reason'], { type: 'small' }>,
  at: Micros,
): Cause[] {
  const change = changeOf(query, 'schedule.max-merge-region-keys', at);
  const wasSmall =
    change?.event.command.type === 'tune' &&
    keys <= settingAt(query, 'schedule.max-merge-region-keys', change) &&
    size <= settingAt(query, 'schedule.max-merge-region-size', change);
  return wasSmall ? [] : commandCause(change);
}

/**
 * Explains why PD evicted the leaders from a slow store. The disk may have recovered by the time PD acts, so this looks
 * for disk faults at the moment when the store sent its report.
 */
export function whySlow(query: Query, store: StoreId, limit: Limit): Cause[] {
  const found = last(query, 'pd/slow-store-evicted', limit, having({ store }));
  if (found === null) return [];
  const node = storeNode(store);
  const effect = t('{store} reported a slow score of 100', { store: nodeName(node) });
  const reported = instantAt(withId(query, 'network/sent', found, found.cause)?.at ?? found.at);
  return [effectCause('fact', found, effect, () => diskFaults(query, node, reported, SLOW_DISK))];
}

/** Explains why PD got no heartbeats from a store. */
export function whyNoHeartbeats(query: Query, store: StoreId, { at }: { at: Micros }): Cause[] {
  const direction = { from: storeNode(store), to: pdNode(query.world) };
  return [
    ...outages(query, direction.from, instantAt(at)),
    ...linkFaults(query, direction, instantAt(at)),
  ];
}

/**
 * Explains what caused an imbalance that PD is correcting: the target store joining, or a split of this Region. Neither
 * is blamed if the target's leader or Region count has dropped since then.
 */
function whyUneven(
  query: Query,
  region: RegionId,
  { type, to: store }: Extract<Proposal['reason'], { type: 'leaders' | 'size' }>,
  at: Micros,
): Cause[] {
  const reports = during(query, 'pd/store-measured', { from: 0, to: at }, having({ store }));
  const counts = reports.map(({ event: { stats } }) =>
    type === 'leaders' ? stats.leaderCount : stats.regionCount,
  );
  const lastDrop = reports[counts.findLastIndex((count, i) => count < (counts[i - 1] ?? 0))];
  const split = last(query, 'raftstore/region-split', at, ({ event }) =>
    event.regions.some(({ id }) => id === region),
  );
  const joined = lastDrop === undefined ? joinOf(query, at, store) : null;
  if (joined !== null && (!counts.at(-1) || joined.n > (split?.n ?? -1)))
    return commandCause(joined);
  return split !== null && split.n > (lastDrop?.n ?? -1)
    ? whyOrdered(query, split.event.region, split)
    : [];
}

/**
 * Traces a split proposal back to the request to split. That request makes the store ask PD for new ids, and PD's
 * answer triggers the proposal, so the search goes back through those two messages.
 */
function whyAskedToSplit(query: Query, region: RegionId, proposed: JournalRecord): Cause[] {
  const { node } = proposed.id;
  const answer = withId(query, 'network/sent', proposed, proposed.cause);
  const call = answer && withId(query, 'network/sent', answer, answer.cause);
  const limit = call?.id.node === node ? call : proposed;
  const splitRequest = last(query, 'raftstore/split-asked', limit, isOf({ store: node, region }));
  return splitRequest === null ? [] : whySplitRequested(query, splitRequest);
}

export function whySplitRequested(
  query: Query,
  request: RecordOf<'raftstore/split-asked'>,
): Cause[] {
  const { node } = request.id;
  const { region, why, size, count, qps = 0 } = request.event;
  if (why === 'command' || why === 'half') return whyOrdered(query, region, request);
  const sentence =
    why === 'load'
      ? t(
          '{store} had served at least {qps, plural, one {# read} other {# reads}} a second in Region {region} for ten seconds, so it asked to split the Region where the reads divide evenly.',
          { store: nodeName(node), qps, region },
        )
      : t(
          'Region {region} had grown to {why, select, size {{size, plural, one {# byte} other {# bytes}}} other {{count, plural, one {# row} other {# rows}}}}, so {store} asked to split it.',
          { region, why, size, count, store: nodeName(node) },
        );
  return [withDecision(query, cause('grown', request, sentence))];
}

/** Explains why the source Region of a merge froze: its last PrepareMerge before `before`, and who ordered it. */
export function whyFrozen(query: Query, source: RegionId, before: JournalRecord): Cause[] {
  const matches = having({ region: source, command: 'prepare-merge' });
  const proposed = last(query, 'raftstore/admin-proposed', before, matches);
  if (proposed === null) return [];
  const sentence = t(
    '{store} proposed PrepareMerge as entry {index}, which freezes Region {source}.',
    { store: nodeName(proposed.id.node), index: proposed.event.index, source },
  );
  return [cause('fact', proposed, sentence, () => whyOrdered(query, source, proposed))];
}

/** Explains a merge by citing the CommitMerge that absorbed `source` and the PrepareMerge that preceded it. */
export function whyMerged(query: Query, source: RegionId, before: JournalRecord): Cause[] {
  const matches = having({ command: 'commit-merge', detail: `r${source}` });
  const proposed = last(query, 'raftstore/admin-proposed', before, matches);
  if (proposed === null) return whyFrozen(query, source, before);
  const { id, event } = proposed;
  const sentence = t(
    '{store} found Region {source} frozen, and proposed CommitMerge as entry {index} of Region {target}.',
    { store: nodeName(id.node), source, index: event.index, target: event.region },
  );
  return [cause('fact', proposed, sentence, () => whyFrozen(query, source, proposed))];
}

/** Explains the rollback of a merge, which happens when the target Region changed after the source froze. */
export function whyRolledBack(query: Query, source: RegionId, before: JournalRecord): Cause[] {
  const mismatch = last(query, 'raftstore/merge-doubted', before, having({ region: source }));
  if (mismatch === null) return [];
  const { target } = mismatch.event;
  const effect = t('{store} saw that Region {target} had changed since Region {source} froze', {
    store: nodeName(mismatch.id.node),
    target,
    source,
  });
  const decision = ruleStatus(query, 'raftstore/merge-target-unchanged', mismatch);
  const because = (): Cause[] => whyChanged(query, target, mismatch);
  return [{ ...effectCause('fact', mismatch, effect, because), decision }];
}

/** Explains the last change to a Region before `before`: a split, a membership change, or a step of a merge. */
export function whyChanged(query: Query, region: RegionId, before: JournalRecord): Cause[] {
  const matches = having({ region });
  const split = last(query, 'raftstore/region-split', before, matches);
  const changed = last(query, 'raftstore/region-changed', before, matches);
  const frozen = last(query, 'raftstore/merge-prepared', before, matches);
  const thawed = last(query, 'raftstore/merge-rolled-back', before, matches);
  const merged = last(query, 'raftstore/region-merged', before, ({ event }) =>
    [event.region, event.source.id].includes(region),
  );
  const found = latest([split, changed, frozen, thawed, merged]);
  if (found === null) return [];
  if (found === merged) return [mergeCause(query, firstOf(query, merged))];
  if (found === frozen) return [frozenCause(query, frozen)];
  const change = firstOf(query, found);
  const effect =
    found === thawed
      ? t('a merge of Region {region} had been rolled back', { region })
      : found === split
        ? t('Region {region} had split', { region })
        : t('the replicas of Region {region} had changed', { region });
  const because = found === thawed ? whyRolledBack : whyOrdered;
  return [effectCause('region-changed', change, effect, () => because(query, region, change))];
}

type AppliedChange = JournalRecord & { readonly event: { region: RegionId; index: number } };

/** Finds the first replica's record of a change. Every replica reports it, but the first shows when it happened. */
function firstOf<Change extends AppliedChange>(query: Query, record: Change) {
  const { type, region, index } = record.event;
  const changes = query.records.ofType(type) as readonly Change[];
  return changes.find(having({ region, index })) ?? record;
}

function frozenCause(query: Query, frozen: RecordOf<'raftstore/merge-prepared'>): Cause {
  const { region } = frozen.event;
  const effect = t('Region {region} was frozen for a merge', { region });
  const decision = ruleStatus(query, 'raftstore/merge-freezes-source', frozen);
  const because = (): Cause[] => whyFrozen(query, region, frozen);
  return { ...effectCause('frozen', firstOf(query, frozen), effect, because), decision };
}

/** Explains why a Region is currently frozen for a merge. */
export function freezeOf(query: Query, region: RegionId): Cause[] {
  const frozen = newest(query, 'raftstore/merge-prepared', having({ region }));
  return frozen === null ? [] : [frozenCause(query, frozen)];
}

/** The records of stores merging this Region into another one, oldest first. */
export const mergesOf = (query: Query, source: RegionId, to: Micros) =>
  during(query, 'raftstore/region-merged', { from: 0, to }).filter(
    ({ event }) => event.source.id === source,
  );

export function mergeCause(query: Query, merged: RecordOf<'raftstore/region-merged'>): Cause {
  const source = merged.event.source.id;
  const target = merged.event.region;
  const effect = t('Region {source} was merged into Region {target}', { source, target });
  return effectCause('region-changed', merged, effect, () => whyMerged(query, source, merged));
}
