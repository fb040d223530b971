// Describes what blocks PD from moving a Region (its filters, limits and schedulers), with the commands and faults
// behind each blocker.

import { t } from '../../../../language/translate.ts';
import type { SettingName } from '../../../../tikv/config.ts';
import { storeNode, type StoreId } from '../../../../tikv/ids.ts';
import type { Bar } from '../../../../tikv/pd/bar.ts';
import { overlap, type PlacementRule } from '../../../../tikv/pd/placement-rules.ts';
import type { SchedulerName } from '../../../../tikv/pd/schedulers.ts';
import { isMember } from '../../../../tikv/pd/stores.ts';
import type { LimitedKind } from '../../../../tikv/pd/view.ts';
import { having, last, present } from '../../../topics/journal/search.ts';
import { ruleGroupWords } from '../../../topics/pd/rule-group-words.ts';
import { nodeNames } from '../../../state/format.ts';
import type { Cause } from '../answer/cause.ts';
import { diskFaults, whySilent, SLOW_DISK } from '../causes/obstacles.ts';
import type { PdProbe } from './view.ts';
import {
  whyNoHeartbeats,
  whyConfigured,
  whyLabeled,
  whySet,
  whySlow,
} from '../causes/scheduling.ts';

/** A condition that blocks PD, as a complete clause with its causes. */
export interface PdBlocker {
  readonly clause: string;
  readonly causes: readonly Cause[];
}

export const blocker = (clause: string, causes: readonly Cause[] = []): PdBlocker => ({
  clause,
  causes,
});

/** The result of PD's filters for one store. `bar` is why the store was rejected, or null if it passed. */
export interface FilterVerdict {
  readonly store: StoreId;
  readonly bar: Bar | null;
}

export const storeNames = (stores: readonly StoreId[]): string => nodeNames(stores.map(storeNode));

/** Returns one blocker for each reason that PD's filters rejected a store under these placement rules. */
export function blockersOf(
  probe: PdProbe,
  verdicts: readonly FilterVerdict[],
  rules: readonly PlacementRule[] = probe.view.rulesOf(probe.known),
): PdBlocker[] {
  const byKind = new Map<BlockerKind, Set<StoreId>>();
  for (const { store, bar } of verdicts) {
    const kind = bar === null ? null : kindOf(probe, bar, store);
    if (kind !== null) byKind.set(kind, (byKind.get(kind) ?? new Set()).add(store));
  }
  return [...byKind].map(([kind, set]) => {
    const stores = [...set].toSorted((a, b) => a - b);
    const storeCauses = stores.flatMap((store) => causesOf(probe, kind, store));
    const groupRules =
      kind === 'labels' || kind === 'nearer' ? rules.filter((rule) => groupOf(probe, rule)) : [];
    const causes = [...groupRules.flatMap((rule) => namedRule(probe, rule).causes), ...storeCauses];
    return blocker(CLAUSES[kind](storeNames(stores), stores.length), causes);
  });
}

/** The reason that a store was rejected. `deleted` is a special case of `absent`, and `slow` of `evicted`. */
type BlockerKind = Bar | 'deleted' | 'slow';

function kindOf({ view }: PdProbe, bar: Bar, id: StoreId): BlockerKind {
  const store = view.stores.get(id);
  if (bar === 'absent' && store !== undefined && !isMember(store)) return 'deleted';
  return bar === 'evicted' && view.isSlow(id) ? 'slow' : bar;
}

const CLAUSES: Readonly<Record<BlockerKind, (stores: string, count: number) => string>> = {
  absent: (stores) => t('PD gets no heartbeats from {stores}', { stores }),
  deleted: (stores, count) =>
    t('{stores} {count, plural, one {is} other {are}} deleted', { stores, count }),
  unmeasured: (stores) => t('PD has no figures from {stores} yet', { stores }),
  full: (stores, count) =>
    t('{stores} {count, plural, one {is} other {are}} short of disk space', { stores, count }),
  limit: (stores) => t('the store limit of {stores} is used up', { stores }),
  copying: (stores) => t('too many snapshots are under way on {stores}', { stores }),
  backlog: (stores) => t('too many replicas on {stores} lag behind', { stores }),
  evicted: (stores) => t('evict-leader-scheduler keeps leaders off {stores}', { stores }),
  slow: (stores) => t('PD has evicted {stores} as slow', { stores }),
  granted: (stores) => t('grant-leader-scheduler keeps leaders on {stores}', { stores }),
  holds: (stores, count) =>
    t('{stores} already {count, plural, one {has} other {have}} a replica', { stores, count }),
  learner: (stores, count) =>
    t('{stores} {count, plural, one {has} other {have}} only a learner', { stores, count }),
  unwell: (stores, count) =>
    t(
      '{count, plural, one {the replica on {stores} lags or does not answer} other {the replicas on {stores} lag or do not answer}}',
      { count, stores },
    ),
  labels: (stores) => t('the labels of {stores} do not meet the placement rule', { stores }),
  isolation: (stores) => t('the isolation level rules out {stores}', { stores }),
  nearer: (stores, count) =>
    t(
      'the placement rules bar {stores}, which {count, plural, one {is} other {are}} nearer to the other replicas',
      { stores, count },
    ),
  'second-best': (stores) =>
    t('PD waits for a store that is farther from the other replicas than {stores}', { stores }),
  misplaced: () => t('the Region’s replicas do not match its placement rules'),
  hot: () => t('the Region is hot, so only balance-hot-region-scheduler balances it'),
  pinned: () => t('the Region’s keys are pinned'),
};

function causesOf({ query, view, known }: PdProbe, kind: BlockerKind, store: StoreId): Cause[] {
  const { at, pd } = query.world;
  const node = storeNode(store);
  const now = present(query);
  const labeled = view.stores.get(store)?.labels.length ? whyLabeled(query, at, store) : [];
  const added = (name: SchedulerName): Cause[] =>
    whyConfigured(query, at, { type: 'add-scheduler', name, store });
  switch (kind) {
    case 'absent':
      return whyNoHeartbeats(query, store, { at });
    case 'deleted':
      return whyConfigured(query, at, { type: 'delete-store', store });
    case 'full': {
      // Search for disk faults since the store's last report, because PD relies on that possibly outdated report.
      const reportedAt = last(query, 'pd/store-measured', at, having({ store }))?.at ?? at;
      const filled = diskFaults(query, node, { from: reportedAt, to: at }, ['full', 'almost-full']);
      return filled.length > 0 ? filled : whySet(query, at, 'raftstore.capacity');
    }
    case 'evicted':
      return added('evict-leader-scheduler');
    case 'granted':
      return added('grant-leader-scheduler');
    case 'slow':
      return whySlow(query, store, at);
    case 'unwell':
      return [
        ...whySilent(query, storeNode(known.leader?.storeId ?? store), node, now),
        ...diskFaults(query, node, now, SLOW_DISK),
      ];
    case 'isolation':
      return [...whyConfigured(query, at, { type: 'isolation-level' }), ...labeled];
    case 'labels':
    case 'nearer':
    case 'second-best':
      return labeled;
    case 'pinned':
      return pd.pinned
        .filter((range) => overlap(range, known.region))
        .flatMap(({ id }) => whyConfigured(query, at, { type: 'pin-regions', id }));
    default:
      return [];
  }
}

/** Returns the ID of the rule's group, or undefined for the default rule, which has no group. */
const groupOf = ({ query }: PdProbe, rule: PlacementRule): string | undefined =>
  query.world.pd.rules.find(({ rules }) => rules.includes(rule))?.id;

/** Returns a noun phrase for a placement rule, and the command that set the rule. */
export function namedRule(probe: PdProbe, rule: PlacementRule): { name: string; causes: Cause[] } {
  const { query, view } = probe;
  const group = groupOf(probe, rule);
  if (group === undefined) {
    const name = t('the default rule ({rule})', { rule: `max-replicas=${rule.count}` });
    return { name, causes: whySet(query, view.now, 'replication.max-replicas') };
  }
  const name = t('the placement rule {group} ({rule})', {
    group,
    rule: ruleGroupWords({ rules: [rule] }),
  });
  return { name, causes: whyConfigured(query, view.now, { type: 'set-rules', group }) };
}

export const settingBlocker = ({ query, view }: PdProbe, name: SettingName): PdBlocker => ({
  clause: t('{name} is {value}', { name, value: String(view.settings[name]) }),
  causes: whySet(query, view.now, name),
});

/** Returns a blocker if the schedule limit for this kind of operator has been reached. */
export function slotBlocker(probe: PdProbe, kind: LimitedKind): PdBlocker[] {
  const setting = `schedule.${kind}-schedule-limit` as const;
  const limit = probe.view.settings[setting];
  if (probe.view.hasSlot(kind)) return [];
  const taken = t('other operators take up all of {setting}, which is {limit}', { setting, limit });
  return [limit === 0 ? settingBlocker(probe, setting) : blocker(taken)];
}

/**
 * Returns a blocker if the scheduler is paused or removed. The pause's end time needs no check, because PD reports when
 * a pause ends.
 */
export function schedulerBlocker({ query }: PdProbe, name: SchedulerName): PdBlocker[] {
  const { pd, at } = query.world;
  const scheduler = pd.schedulers.find((each) => each.name === name);
  if (scheduler?.pausedUntil === null) return [];
  const [type, clause] = scheduler
    ? (['pause-scheduler', t('{scheduler} is paused', { scheduler: name })] as const)
    : (['remove-scheduler', t('{scheduler} is removed', { scheduler: name })] as const);
  return [blocker(clause, whyConfigured(query, at, { type, name }))];
}
