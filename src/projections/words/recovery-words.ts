// Unsafe recovery in words: what it will cost, and what PD's stages do.

import type { Bytes } from '../../base/bytes.ts';
import { storeNode, type RegionId } from '../../tikv/ids.ts';
import type { RecoveryStage, StorePlan } from '../../tikv/pd/recovery-plan.ts';
import {
  lostWritesOf,
  transactionsHarmedIn,
  type LostWrite,
  type RecoveryForecast,
  type RegionForecast,
} from '../facts/recovery-forecast.ts';
import { capital, clock, counted, listed, nodeName, plural, shown } from '../state/format.ts';
import type { StageMark } from '../state/recovery.ts';
import type { World } from '../state/world.ts';
import { rangeWords } from './operator-words.ts';
import { harmHeadline, harmWords } from './recovery-txn-words.ts';

/** `ann = 60`, or `the deletion of ann` */
export const writeWords = (key: Bytes, value: Bytes | null): string =>
  value === null ? `the deletion of ${shown(key)}` : `${shown(key)} = ${shown(value)}`;

/** Whether more confirmed writes may be lost than the forecast lists. */
export const mayLoseMore = ({ regions, transactions }: RecoveryForecast): boolean =>
  regions.some(({ hasMore }) => hasMore) ||
  transactions.some(({ standing, undecided }) => standing === 'confirmed' && undecided.length > 0);

/** `Recovery will lose two confirmed writes.` */
export function forecastHeadline(forecast: RecoveryForecast): string {
  const { regions, transactions } = forecast;
  if (regions.length === 0)
    return 'Every Region still has a majority, so recovery will change nothing.';
  const count = lostWritesOf(forecast).length;
  if (count > 0)
    return `Recovery will lose ${mayLoseMore(forecast) ? 'at least ' : ''}${counted(count)} confirmed ${count === 1 ? 'write' : 'writes'}.`;
  if (regions.some(({ hasMore }) => hasMore))
    return 'Recovery will lose writes that Loom can no longer name.';
  if (transactions.length > 0) return harmHeadline(transactions);
  const unconfirmed = regions.flatMap((region) => region.unconfirmed).length;
  if (unconfirmed === 0) return 'Recovery will lose nothing this time.';
  return `Recovery will lose ${counted(unconfirmed)} unconfirmed ${unconfirmed === 1 ? 'write' : 'writes'}.`;
}

/** Writes that the text lists for one Region. The rest are counted. */
const WRITES_LISTED = 20;

const lostLine = ({ key, value, client, confirmedAt, txn }: LostWrite): string =>
  `  ${writeWords(key, value)} will be lost. It was confirmed to ${client} at ${clock(confirmedAt)} s${txn === null ? '' : `, in transaction ${txn}`}.`;

function lostLines(lost: readonly LostWrite[]): string[] {
  const more = lost.length - WRITES_LISTED;
  return [
    ...lost.slice(0, WRITES_LISTED).map(lostLine),
    ...(more > 0 ? [`  So will ${plural(more, 'more write')}.`] : []),
  ];
}

function regionLine(forecast: RecoveryForecast, own: RegionForecast): string {
  const { region, survivor, mergesInto, lost, unconfirmed, hasMore } = own;
  const isEverything = region.startKey + region.endKey === '';
  const keys = isEverything ? 'all keys' : rangeWords(region);
  if (survivor === null && isEverything)
    return 'No replica is left at all, so PD will create an empty Region.';
  if (survivor === null)
    return `No replica is left for ${keys}, so PD will create an empty Region.`;
  if (own.isSalvaged)
    return `${capital(keys)} will get a new Region from ${nodeName(survivor)}’s outdated replica of Region ${region.id}.`;
  const harms = lost.length + unconfirmed.length + transactionsHarmedIn(forecast, region).length;
  const future = mergesInto === null ? 'go on from' : `be merged into Region ${mergesInto} on`;
  return `Region ${region.id} (${keys}) will ${future} ${nodeName(survivor)}${harms > 0 || hasMore ? '' : ', which has every confirmed write'}.`;
}

function regionLines(forecast: RecoveryForecast, own: RegionForecast): string[] {
  const { lost, unconfirmed, appearing, hasMore } = own;
  return [
    regionLine(forecast, own),
    ...lostLines(lost),
    ...(hasMore ? ['  It also lacks writes that Loom can no longer name.'] : []),
    ...unconfirmed
      .slice(0, WRITES_LISTED)
      .map(
        ([key, value]) =>
          `  ${writeWords(key, value)} will be lost. It took effect, but its client has no confirmation so far.`,
      ),
    ...appearing
      .slice(0, WRITES_LISTED)
      .map(
        ([key, value]) =>
          `  ${writeWords(key, value)} will take effect, though it was never confirmed.`,
      ),
  ];
}

export function forecastText(forecast: RecoveryForecast): string {
  const { regions, lostElsewhere, transactions } = forecast;
  return [
    forecastHeadline(forecast),
    ...regions.flatMap((region) => regionLines(forecast, region)),
    ...(lostElsewhere.length === 0
      ? []
      : ['Other Regions keep their majority, but will roll back locks whose commit is lost.']),
    ...lostLines(lostElsewhere),
    ...transactions.flatMap((txn) => harmWords(txn)?.join(' ') ?? []),
  ].join('\n');
}

const STAGES: Readonly<Record<RecoveryStage, string>> = {
  CollectReport: 'PD asks the surviving stores what they have',
  SalvageKeys: 'PD saves the keys that only outdated replicas hold',
  ForceLeaderForCommitMerge: 'PD first forces leaders in the Regions that have to finish a merge',
  ForceLeader: 'PD forces the survivor with the longest log to lead',
  DemoteFailedVoter: 'The forced leaders take the votes away from the failed stores',
  CreateEmptyRegion: 'PD creates empty Regions for keys of which no replica is left',
  ExitForceLeader: 'PD tells the forced leaders to step down',
  Finished: 'Unsafe recovery is finished',
  Failed: 'Unsafe recovery failed',
};

/** `PD asks the surviving stores what they have` */
export const stageWords = ({ stage, error }: Pick<StageMark, 'stage' | 'error'>): string =>
  `${STAGES[stage]}${error === null ? '' : `, because ${error}`}`;

const regionsWords = (ids: readonly RegionId[]): string =>
  `${ids.length === 1 ? 'Region' : 'Regions'} ${listed(ids.map(String))}`;

/** What one store is told: `leads Regions 1 and 1001 by force`. */
export function planActions({
  force = [],
  demote = [],
  salvage = [],
  bury = [],
  create = [],
}: StorePlan): string[] {
  return [
    ...(force.length > 0 ? [`leads ${regionsWords(force)} by force`] : []),
    ...(demote.length > 0 ? [`demotes the failed voters of ${regionsWords(demote)}`] : []),
    ...salvage.map(
      ({ from, regions }) =>
        `makes ${regionsWords(regions.map(({ id }) => id))} from its outdated replica of Region ${from.id}`,
    ),
    ...(bury.length > 0 ? [`destroys its outdated replica of ${regionsWords(bury)}`] : []),
    ...(create.length > 0 ? [`creates ${regionsWords(create.map(({ id }) => id))}`] : []),
  ];
}

export const FORGOTTEN =
  'PD restarted or changed its leader, and has forgotten this recovery. Give the command again.';

/** The answer to `unsafe remove-failed-stores show`. */
export function recoveryText({ recovery: { run } }: World): string {
  if (run === null) return 'No unsafe recovery has been started.';
  const lines = run.stages.flatMap((mark) => [
    `${clock(mark.at)} s  ${mark.stage}: ${stageWords(mark)}.`,
    ...mark.plans.flatMap((plan) =>
      planActions(plan).map((action) => `  ${nodeName(storeNode(plan.store))} ${action}.`),
    ),
  ]);
  return [...lines, ...(run.isForgotten ? [FORGOTTEN] : [])].join('\n');
}
