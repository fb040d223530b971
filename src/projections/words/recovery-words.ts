// Unsafe recovery in words: what it will cost, and what PD's stages do.

import type { Bytes } from '../../base/bytes.ts';
import { storeNode, type RegionId } from '../../tikv/ids.ts';
import type { RecoveryStage, StorePlan } from '../../tikv/pd/recovery-plan.ts';
import type { LostWrite, RecoveryForecast, RegionForecast } from '../facts/recovery-forecast.ts';
import { clock, counted, listed, nodeName, plural, shown } from '../state/format.ts';
import type { StageMark } from '../state/recovery.ts';
import type { World } from '../state/world.ts';
import { rangeWords } from './operator-words.ts';

/** `ann = 60`, or `the deletion of ann` */
export const writeWords = (key: Bytes, value: Bytes | null): string =>
  value === null ? `the deletion of ${shown(key)}` : `${shown(key)} = ${shown(value)}`;

/** `Recovery will lose two confirmed writes.` */
export function forecastHeadline({ regions }: RecoveryForecast): string {
  if (regions.length === 0)
    return 'Every Region still has a majority, so recovery will change nothing.';
  const count = regions.flatMap(({ lost }) => lost).length;
  const hasMore = regions.some((region) => region.hasMore);
  if (count === 0)
    return hasMore
      ? 'Recovery will lose writes that Loom can no longer name.'
      : 'Recovery will lose nothing this time.';
  return `Recovery will lose ${hasMore ? 'at least ' : ''}${counted(count)} confirmed ${count === 1 ? 'write' : 'writes'}.`;
}

/** Writes that the text lists for one Region. The rest are counted. */
const WRITES_LISTED = 20;

const lostLine = ({ key, value, client, confirmedAt, txn }: LostWrite): string =>
  `  ${writeWords(key, value)} will be lost. It was confirmed to ${client} at ${clock(confirmedAt)} s${txn === null ? '' : `, in transaction ${txn}`}.`;

function regionLines({ region, survivor, lost, appearing, hasMore }: RegionForecast): string[] {
  const keys = region.startKey + region.endKey === '' ? 'all keys' : rangeWords(region);
  const more = lost.length - WRITES_LISTED;
  return [
    survivor === null
      ? `No replica is left for ${keys}, so PD will create an empty Region.`
      : `Region ${region.id} (${keys}) will go on from ${nodeName(survivor)}${lost.length > 0 || hasMore ? '' : ', which has every confirmed write'}.`,
    ...lost.slice(0, WRITES_LISTED).map(lostLine),
    ...(more > 0 ? [`  So will ${plural(more, 'more write')}.`] : []),
    ...(hasMore ? ['  It also lacks writes that Loom can no longer name.'] : []),
    ...appearing
      .slice(0, WRITES_LISTED)
      .map(
        ([key, value]) =>
          `  ${writeWords(key, value)} will take effect, though it was never confirmed.`,
      ),
  ];
}

export function forecastText(forecast: RecoveryForecast): string {
  const torn = forecast.torn.map(
    ({ name, kept, lost }) =>
      `Part of transaction ${name} will be lost: it stays on ${listed(kept.map(shown))}, but not on ${listed(lost.map(shown))}.`,
  );
  return [forecastHeadline(forecast), ...forecast.regions.flatMap(regionLines), ...torn].join('\n');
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
