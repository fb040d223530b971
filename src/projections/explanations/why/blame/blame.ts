// Chooses the root cause that a “Why?” answer blames. In order of preference, that is a command that disturbed the
// cluster, a split threshold, PD's own plan, a crash, a client's request, and finally chance.

import { t } from '../../../../language/translate.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import { planWords } from '../../../topics/pd/operator-words.ts';
import { nameIn, nodeName, shown } from '../../../state/format.ts';
import { withoutPeriod } from '../../../topics/wording/line.ts';
import { stepOf } from './summary-steps.ts';
import { reasonOf, type SummaryStep, type SummaryReason } from '../answer/summary.ts';
import { CHANCE_KINDS, type Cause, type CauseKind, withClaims } from '../answer/cause.ts';
import { switchedOff } from './rule-causes.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { longTimeout, settingClause, settingRoot, timeoutClause } from './settings.ts';
import {
  otherSuspects,
  commandOfCause,
  commandRoot,
  disturbances,
  isWork,
  nodesNamed,
  type Suspect,
} from './suspects.ts';
import { treeOf } from '../answer/chain.ts';
import { ledClaim } from '../answer/claims.ts';
import { settingAt } from '../../../topics/cluster/past-settings.ts';
import { faultOf } from '../../../../sim/commands/all.ts';
import { soleTargetOf } from '../../../../sim/commands/fault.ts';

export interface Blame {
  readonly reason: SummaryReason;
  readonly suspect: Suspect;
  /** The step that shows the root cause in the summary. */
  readonly step: SummaryStep | null;
  /** The other root causes that share the blame. */
  readonly others: readonly Cause[];
  /** Whether the root cause is a complete explanation by itself. See `completeReason`. */
  readonly isComplete: boolean;
}

const isOperator = ({ kind }: Cause): boolean => kind === 'operator';

/** Picks the root cause from a tree of causes. Returns null if the tree has nothing to blame. */
export function blameAmong(
  query: Query,
  causes: readonly Cause[],
  region: RegionId | null,
): Blame | null {
  const all = treeOf(causes);
  const first = (...kinds: CauseKind[]): Suspect | undefined =>
    all.find(({ cause }) => kinds.includes(cause.kind));
  const faults = disturbances(all);
  const suspect =
    faults[0] ??
    // A split may have left the stores uneven, but PD plans for a reason of its own, which is never the split's threshold.
    all.find(({ cause, path }) => cause.kind === 'grown' && !path.some(isOperator)) ??
    first('operator') ??
    all.find(({ cause }) => cause.record.event.type === 'node/panicked') ??
    all.find(({ cause }) => isWork(commandOfCause(cause))) ??
    first('split-vote') ??
    first(...CHANCE_KINDS);
  if (suspect === undefined) return null;
  const blame = blameOn(query, suspect, otherSuspects(suspect, faults), region);
  // Tight timing may be behind the root cause, or may be what has kept the Region from recovering from it.
  const isTight = [...suspect.path, ...causes].some(({ kind }) => kind === 'too-tight');
  if (!isTight) return blame;
  const because = t('answers came too late for the election timeout');
  return { ...blame, reason: { ...blame.reason, because } };
}

export function blameOn(
  query: Query,
  suspect: Suspect,
  others: readonly Suspect[],
  region: RegionId | null,
): Blame {
  const { cause, path } = suspect;
  const base = { suspect, step: stepOf(cause), others: [], isComplete: false };
  const effect = effectAlong(query, path);
  if (cause.kind === 'action') {
    const causes = others.map((each) => each.cause);
    const blamed = commandRoot(query, cause, region);
    const killed = killedWith(cause, causes);
    const root = blamed.kind === 'command' && killed.length > 1 ? { ...blamed, killed } : blamed;
    const more = others.length + 1 - Math.max(1, killed.length);
    const because = preVoteClause(query, suspect);
    const [store = ''] = nodesNamed(commandOfCause(cause));
    const isLeader = blamed.kind === 'command' && blamed.given.standing?.type === 'leader';
    const step =
      isLeader && region !== null
        ? withClaims(base.step, ledClaim({ store, region }, cause.record.at))
        : base.step;
    return { ...base, step, reason: { root, effect, because, more }, others: causes };
  }
  const complete = completeReason(query, cause);
  if (complete !== null) return { ...base, reason: complete, isComplete: true };
  const rule = cause.kind === 'split-vote' && switchedOff(query, cause.record.at, 'mut:D3');
  if (rule) return { ...base, reason: reasonOf(rule.root, effect), step: rule.steps[0] ?? null };
  const clause = chanceWords(query, cause);
  // The default effect of an election mentions the split vote, and so does `clause`. Avoid saying it twice.
  const won = cause.kind === 'split-vote' && path[0]?.kind === 'elected' ? path[0].record : null;
  const laterWin = won && t('{node} won a later election', { node: nodeName(won.id.node) });
  return { ...base, reason: reasonOf({ kind: 'chance', clause }, laterWin ?? effect) };
}

/** Returns all nodes killed at the same instant as `cause`, if it is a kill. The user sees them as one action. */
function killedWith(cause: Cause, others: readonly Cause[]): NodeId[] {
  const kills = [cause, ...others]
    .filter((each) => commandOfCause(each)?.type === 'kill' && each.record.at === cause.record.at)
    .toSorted((a, b) => a.record.n - b.record.n);
  return kills.includes(cause) ? kills.flatMap((kill) => nodesNamed(commandOfCause(kill))) : [];
}

function chanceWords({ world }: Query, { kind, record, sentence }: Cause): string {
  const node = nameIn(world, record.id.node);
  if (kind === 'timeout-drawn')
    return t('By chance, {node}’s election timer ran out first', { node });
  return kind === 'split-vote' ? t('By chance, the vote was split') : withoutPeriod(sentence);
}

/** Returns the reason for a cause that explains itself: a split by size or load, PD's own plan, or a crash. */
function completeReason(query: Query, cause: Cause): SummaryReason | null {
  const { act, record } = cause;
  const { event, at } = record;
  if (event.type === 'raftstore/split-asked' && event.why === 'load') {
    const effect = t('Region {region} split after ten seconds with that many reads or more', {
      region: event.region,
    });
    return reasonOf(settingRoot(query, 'split.qps-threshold', at), effect);
  }
  if (event.type === 'raftstore/split-asked') {
    const name =
      event.why === 'size' ? 'coprocessor.region-max-size' : 'coprocessor.region-max-keys';
    const effect = t('Region {region} had reached that size', { region: event.region });
    return reasonOf(settingRoot(query, name, at), effect);
  }
  if (event.type === 'node/panicked')
    return reasonOf({ kind: 'none', clause: withoutPeriod(cause.sentence) });
  return act?.type === 'operator' ? reasonOf({ kind: 'operator', plan: act.plan, at }) : null;
}

/** Names the pre-vote setting if an isolated store started an election while pre-vote was switched off. */
function preVoteClause(query: Query, { cause, path }: Suspect): string | null {
  const campaign = path.findLast(({ kind }) => kind === 'campaign');
  const { at } = cause.record;
  const command = commandOfCause(cause);
  const fault = command && faultOf(command);
  const isCutOff = fault?.kind === 'cut' && soleTargetOf(fault) === campaign?.record.id.node;
  return isCutOff && !settingAt(query, 'raftstore.prevote', at)
    ? settingClause(query, 'raftstore.prevote', at)
    : null;
}

/**
 * Returns the blame's reason with `effect`, the clause that says what the root cause led to. If the reason is already a
 * complete explanation with such a clause, the two clauses are joined with "so".
 */
export function withEffect({ reason, isComplete }: Blame, effect: string | null): SummaryReason {
  const own = isComplete ? reason.effect : null;
  if (own === null || effect === null) return { ...reason, effect: effect ?? own };
  return { ...reason, effect: t('{own}, so {effect}', { own, effect }) };
}

/**
 * Adds an unusually long election timeout to the reason that a Region had no leader. If the reason blames only chance
 * or nothing at all, the timeout setting becomes its root cause.
 */
export function withLongTimeout(query: Query, reason: SummaryReason, at: number): SummaryReason {
  const name = longTimeout(query, at);
  if (name === null) return reason;
  return reason.root.kind === 'chance' || reason.root.kind === 'none'
    ? { ...reason, root: settingRoot(query, name, at) }
    : { ...reason, because: timeoutClause(query, at) };
}

/** Returns a clause that says what the root cause led to: the first one on `path`, from the question downward. */
export function effectAlong({ world }: Query, path: readonly Cause[]): string | null {
  const has = (kind: CauseKind): boolean => path.some((each) => each.kind === kind);
  for (const [i, cause] of path.entries()) {
    const { kind, record } = cause;
    const node = nameIn(world, record.id.node);
    if (kind === 'elected' && has('recovery-stage'))
      return t('an unsafe recovery made {node} the leader', { node });
    // PD chose this leader only if its operator directly caused the campaign that won the election.
    const act = path[i + 2]?.act;
    if (kind === 'elected' && act?.type === 'operator' && act.plan.reason.type === 'leaders')
      return t('PD later moved the leadership to {node} for balance', { node });
    const effect = cause.effect ?? EFFECTS[kind]?.(cause, node);
    if (effect) return effect;
  }
  return null;
}

const storeIn = ({ details: [store] }: Cause, otherwise: string): string =>
  typeof store === 'string' ? nodeName(store) : otherwise;

/** Describes a cause as a clause, such as "S1 stepped down". `node` names the node that recorded the event. */
type Effect = (cause: Cause, node: string) => string | null;

/** The default clause for each kind of cause, used when the cause has no `effect`. */
const EFFECTS: Readonly<Partial<Record<CauseKind, Effect>>> = {
  'disk-wait': (cause, node) =>
    t('{store} had to wait for its disk', { store: storeIn(cause, node) }),
  campaign: ({ because }, store) =>
    because().some((each) => commandOfCause(each)?.type === 'campaign')
      ? null
      : t('{store} started an election', { store }),
  'stepped-down': (_, node) => t('{node} stepped down', { node }),
  'no-majority': (cause, node) =>
    cause.details.length === 1
      ? t('{store} had to wait for its own disk', { store: storeIn(cause, node) })
      : t('{store} had to wait for a majority', { store: storeIn(cause, node) }),
  behind: (cause, node) => t('{store} had to catch up', { store: storeIn(cause, node) }),
  waited: (_, client) => t('{client} had to wait', { client }),
  refused: (_, store) => t('{store} turned the request away', { store }),
  'no-route': () => t('PD could not say where the key was'),
  'earlier-failure': () => t('the transaction had already failed'),
  locked: ({ record: { event } }) =>
    'key' in event ? t('{key} was still locked', { key: shown(event.key) }) : null,
  'held-up': (_, client) => t('{client} could not finish its transaction', { client }),
  conflict: () => t('there was a deadlock'),
  operator: ({ act }) =>
    act?.type !== 'operator' || act.plan.reason.type === 'asked'
      ? null
      : t('PD planned to {operation}', { operation: planWords(act.plan.regionId, act.plan.steps) }),
  unreported: () => t('PD had to wait for a store’s report'),
  'recovery-effect': () => t('an unsafe recovery changed the Region'),
};
