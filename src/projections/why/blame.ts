// Chooses the root among the causes of something: a disturbance, else a setting, PD's own plan, a request, or chance.

import { t } from '../../language/translate.ts';

import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { nameIn } from '../state/format.ts';
import { withoutStop } from '../wording/line.ts';
import { stepOf } from './brief-steps.ts';
import { reasonOf, type BriefStep, type Reason } from './brief.ts';
import type { Cause, CauseKind } from './cause.ts';
import { effectAlong } from './effects.ts';
import { switchedOff } from './rule-causes.ts';
import type { Asked } from '../journal/search.ts';
import { longTimeout, settingAt, settingClause, settingRoot, timeoutClause } from './settings.ts';
import {
  besides,
  commandOf,
  commandRoot,
  disturbances,
  isWork,
  nodesNamed,
  suspectsIn,
  type Suspect,
} from './suspects.ts';

export interface Blame {
  readonly reason: Reason;
  readonly suspect: Suspect;
  /** The root's own step. */
  readonly step: BriefStep | null;
  /** The other roots. */
  readonly others: readonly Cause[];
  /** The root is a whole explanation by itself. */
  readonly isWhole: boolean;
}

/** Null if the causes end in nothing that can be named. */
export function blameAmong(
  asked: Asked,
  causes: readonly Cause[],
  region: RegionId | null,
): Blame | null {
  const all = suspectsIn(causes);
  const first = (...kinds: CauseKind[]): Suspect | undefined =>
    all.find(({ cause }) => kinds.includes(cause.kind));
  const faults = disturbances(all);
  const suspect =
    faults.find(({ path }) => !path.some(isSmallRegion)) ??
    first('grown') ??
    all.find(({ cause }) => cause.kind === 'operator') ??
    all.find(({ cause }) => cause.record.event.type === 'node/panicked') ??
    all.find(({ cause }) => isWork(commandOf(cause))) ??
    first('split-vote') ??
    first('timeout-drawn', 'first-pd-election', 'messages-lost');
  return suspect === undefined ? null : blameOn(asked, suspect, besides(suspect, faults), region);
}

const isSmallRegion = ({ act }: Cause): boolean =>
  act?.type === 'operator' && act.plan.reason.type === 'small';

export function blameOn(
  asked: Asked,
  suspect: Suspect,
  others: readonly Suspect[],
  region: RegionId | null,
): Blame {
  const { cause, path } = suspect;
  const base = { suspect, step: stepOf(asked, cause), others: others.map((each) => each.cause) };
  const effect = effectAlong(asked, path);
  if (cause.kind === 'action') {
    const because = aggravation(asked, suspect);
    const root = commandRoot(asked, cause, region);
    const killed = killedWith(cause, base.others);
    const reason =
      root.kind === 'command' && killed.length > 1
        ? { root: { ...root, killed }, effect, because, more: others.length + 1 - killed.length }
        : { root, effect, because, more: others.length };
    return { ...base, reason, isWhole: false };
  }
  const whole = wholeReason(asked, cause);
  if (whole !== null) return { ...base, reason: whole, others: [], isWhole: true };
  const equal = cause.kind === 'split-vote' && switchedOff(asked, cause.record.at, 'mut:D3');
  if (equal)
    return {
      ...base,
      reason: reasonOf(equal.root, effect),
      step: equal.steps[0] ?? null,
      isWhole: false,
    };
  const clause = chanceWords(asked, cause);
  return {
    ...base,
    reason: reasonOf({ kind: 'chance', clause }, effect),
    others: [],
    isWhole: false,
  };
}

/** Kills at one instant are one deed to the reader, so they are named together. */
function killedWith(cause: Cause, others: readonly Cause[]): NodeId[] {
  const kills = [cause, ...others]
    .filter((each) => commandOf(each)?.type === 'kill' && each.record.at === cause.record.at)
    .toSorted((a, b) => a.record.n - b.record.n);
  return kills.includes(cause) ? kills.flatMap((kill) => nodesNamed(commandOf(kill))) : [];
}

function chanceWords({ world }: Asked, { kind, record, sentence }: Cause): string {
  const node = nameIn(world, record.id.node);
  if (kind === 'timeout-drawn')
    return t('By chance, {node}’s election timer ran out first', { node });
  if (kind === 'first-pd-election')
    return t('By chance, {node} won the first election of PD’s members', { node });
  return kind === 'split-vote' ? t('By chance, the vote was split') : withoutStop(sentence);
}

/** A split by size, PD's own plan and a crash each explain themselves. */
function wholeReason(asked: Asked, cause: Cause): Reason | null {
  const { act, record } = cause;
  const { event, at } = record;
  if (event.type === 'raftstore/split-asked') {
    const name =
      event.why === 'size' ? 'coprocessor.region-max-size' : 'coprocessor.region-max-keys';
    const effect = t('Region {region} split at that size', { region: event.region });
    return reasonOf(settingRoot(asked, name, at), effect);
  }
  if (event.type === 'node/panicked')
    return reasonOf({ kind: 'none', clause: withoutStop(cause.sentence) });
  if (act?.type !== 'operator') return null;
  if (!isSmallRegion(cause)) return reasonOf({ kind: 'operator', plan: act.plan, at });
  const root = settingRoot(asked, 'schedule.max-merge-region-keys', at);
  return reasonOf(
    root,
    t('Region {region} was small enough for PD to merge it', { region: act.plan.regionId }),
  );
}

/** A setting that let a fault start an election which it otherwise would not have. */
function aggravation(asked: Asked, { cause, path }: Suspect): string | null {
  const campaign = path.findLast(({ kind }) => kind === 'campaign');
  const { at } = cause.record;
  const isOwn =
    campaign !== undefined && nodesNamed(commandOf(cause))[0] === campaign.record.id.node;
  return isOwn && commandOf(cause)?.type === 'isolate' && !settingAt(asked, 'raftstore.prevote', at)
    ? settingClause(asked, 'raftstore.prevote', at)
    : null;
}

/** The reason with this effect. A root that brings its own effect keeps it, and this one follows from that. */
export function withEffect({ reason, isWhole }: Blame, effect: string | null): Reason {
  const own = isWhole ? reason.effect : null;
  if (own === null || effect === null) return { ...reason, effect: effect ?? own };
  return { ...reason, effect: t('{own}, so {effect}', { own, effect }) };
}

/** Adds a long election timeout to the reason for a time without a leader. It replaces chance as the root. */
export function withLongTimeout(asked: Asked, reason: Reason, at: number): Reason {
  const name = longTimeout(asked, at);
  if (name === null) return reason;
  return reason.root.kind === 'chance' || reason.root.kind === 'none'
    ? { ...reason, root: settingRoot(asked, name, at) }
    : { ...reason, because: timeoutClause(asked) };
}
