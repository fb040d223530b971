// Describes an unsafe recovery: the data that it will lose, and what each of PD's stages does.

import type { Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { storeNode, type RegionId } from '../../../tikv/ids.ts';
import type { RecoveryStage, StorePlan } from '../../../tikv/pd/recovery-plan.ts';
import {
  isCertain,
  lostWritesOf,
  transactionsHarmedIn,
  type LostWrite,
  type RecoveryForecast,
  type RegionForecast,
} from './recovery-forecast.ts';
import { journalWords } from '../journal/journal-sentences.ts';
import { capital, clock, counted, listed, nodeName, shown } from '../../state/format.ts';
import type { StageMark } from '../../state/recovery.ts';
import type { World } from '../../state/world.ts';
import { encodedRangeWords } from '../pd/operator-words.ts';
import { harmHeadline, harmWords } from './recovery-txn-words.ts';

/** Returns `ann = 60` or `the deletion of ann`. */
export const writeWords = (key: Bytes, value: Bytes | null): string =>
  value === null
    ? t('the deletion of {key}', { key: shown(key) })
    : `${shown(key)} = ${shown(value)}`;

/** Whether more confirmed writes may be lost than the forecast lists. */
export const mayLoseMore = ({ regions, transactions }: RecoveryForecast): boolean =>
  regions.some(({ hasMore }) => hasMore) ||
  transactions.some(
    ({ standing: status, undecided }) => status === 'confirmed' && undecided.length > 0,
  );

/** Returns a headline such as `Recovery will lose two confirmed writes.` */
export function forecastHeadline(forecast: RecoveryForecast): string {
  const { regions, transactions } = forecast;
  if (regions.length === 0)
    return t('Every Region still has a majority, so recovery will change nothing.');
  if (!isCertain(forecast)) return t('What recovery will lose is not certain yet.');
  const count = lostWritesOf(forecast).length;
  if (count > 0)
    return mayLoseMore(forecast)
      ? t(
          'Recovery will lose at least {number} confirmed {count, plural, one {write} other {writes}}.',
          { number: counted(count), count },
        )
      : t('Recovery will lose {number} confirmed {count, plural, one {write} other {writes}}.', {
          number: counted(count),
          count,
        });
  if (regions.some(({ hasMore }) => hasMore))
    return t('Recovery will lose writes that Loom can no longer name.');
  if (transactions.length > 0) return harmHeadline(transactions);
  const unconfirmed = regions.flatMap((region) => region.unconfirmed).length;
  if (unconfirmed === 0) return t('Recovery will lose nothing this time.');
  return t('Recovery will lose {number} unconfirmed {count, plural, one {write} other {writes}}.', {
    number: counted(unconfirmed),
    count: unconfirmed,
  });
}

/** Returns the caveats that precede an uncertain forecast. */
export function riskSentences({ regions }: RecoveryForecast): string[] {
  const sentences = regions.flatMap(({ atRiskOn, region: { id } }) =>
    atRiskOn === null
      ? []
      : t(
          '{store} missed a change to Region {id}. If it hears of that now, it may delete the last copy of some keys.',
          { store: nodeName(atRiskOn), id },
        ),
  );
  if (regions.some(({ isCatchingUp }) => isCatchingUp))
    sentences.push(t('A survivor is still catching up, so less may be lost.'));
  return sentences.length === 0 ? [] : [...new Set(sentences), t('If nothing changes:')];
}

/** The maximum number of lost writes listed per Region. The rest are only counted. */
const WRITES_LISTED = 20;

const indented = (line: string): string => `  ${line}`;

function lostLine({ key, value, client, confirmedAt, txn }: LostWrite): string {
  const write = writeWords(key, value);
  const time = clock(confirmedAt);
  return txn === null
    ? t('{write} will be lost. It was confirmed to {client} at {time} s.', { write, client, time })
    : t('{write} will be lost. It was confirmed to {client} at {time} s, in transaction {txn}.', {
        write,
        client,
        time,
        txn,
      });
}

function lostLines(lost: readonly LostWrite[]): string[] {
  const more = lost.length - WRITES_LISTED;
  return [
    ...lost.slice(0, WRITES_LISTED).map(lostLine),
    ...(more > 0
      ? [t('So will {more, plural, one {# more write} other {# more writes}}.', { more })]
      : []),
  ];
}

function regionLine(forecast: RecoveryForecast, regionForecast: RegionForecast): string {
  const { region, survivor, mergesInto: target, lost, unconfirmed, hasMore } = regionForecast;
  const isEverything = region.startKey + region.endKey === '';
  const keys = isEverything ? t('all keys') : encodedRangeWords(region);
  if (survivor === null && isEverything)
    return t('No replica is left at all, so PD will create an empty Region.');
  if (survivor === null)
    return t('No replica is left for {keys}, so PD will create an empty Region.', { keys });
  const { id } = region;
  const store = nodeName(survivor);
  if (regionForecast.isSalvaged)
    return capital(
      t('{keys} will get a new Region from {store}’s outdated replica of Region {id}.', {
        keys,
        store,
        id,
      }),
    );
  const harms = lost.length + unconfirmed.length + transactionsHarmedIn(forecast, region).length;
  const isComplete = harms === 0 && !hasMore;
  if (target === null)
    return isComplete
      ? t('Region {id} ({keys}) will go on from {store}, which has every confirmed write.', {
          id,
          keys,
          store,
        })
      : t('Region {id} ({keys}) will go on from {store}.', { id, keys, store });
  return isComplete
    ? t(
        'Region {id} ({keys}) will be merged into Region {target} on {store}, which has every confirmed write.',
        { id, keys, target, store },
      )
    : t('Region {id} ({keys}) will be merged into Region {target} on {store}.', {
        id,
        keys,
        target,
        store,
      });
}

function regionLines(forecast: RecoveryForecast, regionForecast: RegionForecast): string[] {
  const { lost, unconfirmed, appearing, hasMore } = regionForecast;
  const details = [
    ...lostLines(lost),
    ...(hasMore ? [t('It also lacks writes that Loom can no longer name.')] : []),
    ...unconfirmed.slice(0, WRITES_LISTED).map(([key, value]) =>
      t('{write} will be lost. It took effect, but its client has no confirmation so far.', {
        write: writeWords(key, value),
      }),
    ),
    ...appearing.slice(0, WRITES_LISTED).map(([key, value]) =>
      t('{write} will take effect, though it was never confirmed.', {
        write: writeWords(key, value),
      }),
    ),
  ];
  return [regionLine(forecast, regionForecast), ...details.map(indented)];
}

export function forecastText(forecast: RecoveryForecast): string {
  const { regions, lostElsewhere, transactions } = forecast;
  return [
    forecastHeadline(forecast),
    ...riskSentences(forecast),
    ...regions.flatMap((region) => regionLines(forecast, region)),
    ...(lostElsewhere.length === 0
      ? []
      : [t('Other Regions keep their majority, but will roll back locks whose commit is lost.')]),
    ...lostLines(lostElsewhere).map(indented),
    ...transactions
      .map(harmWords)
      .filter((harm) => harm !== null)
      .map(paragraph),
  ].join('\n');
}

const STAGES: Readonly<Record<RecoveryStage, () => string>> = {
  CollectReport: () => t('PD asks the surviving stores what they have'),
  SalvageKeys: () => t('PD saves the keys that only outdated replicas hold'),
  ForceLeaderForCommitMerge: () =>
    t('PD first forces leaders in the Regions that have to finish a merge'),
  ForceLeader: () => t('PD forces the survivor with the newest log to lead'),
  DemoteFailedVoter: () => t('The forced leaders take the votes away from the failed stores'),
  CreateEmptyRegion: () => t('PD creates empty Regions for keys of which no replica is left'),
  ExitForceLeader: () => t('PD tells the forced leaders to step down'),
  Finished: () => t('Unsafe recovery is finished'),
  Failed: () => t('Unsafe recovery failed'),
};

/** Describes a stage, as in `PD asks the surviving stores what they have`. */
export const stageWords = ({ stage, error }: Pick<StageMark, 'stage' | 'error'>): string =>
  error === null
    ? STAGES[stage]()
    : t('{what}, because {reason}', { what: STAGES[stage](), reason: journalWords(error) });

const regionsWords = (ids: readonly RegionId[]): string =>
  t('{count, plural, one {Region} other {Regions}} {ids}', {
    count: ids.length,
    ids: listed(ids.map(String)),
  });

/** Describes PD's recovery plan for one store, such as the Regions for which it becomes the force leader. */
export function planSentences(plan: StorePlan): string[] {
  const { force = [], demote = [], salvage = [], bury = [], create = [] } = plan;
  const store = nodeName(storeNode(plan.store));
  const about = (ids: readonly RegionId[], sentence: (regions: string) => string): string[] =>
    ids.length === 0 ? [] : [sentence(regionsWords(ids))];
  return [
    ...about(force, (regions) => t('{store} leads {regions} by force.', { store, regions })),
    ...about(demote, (regions) =>
      t('{store} demotes the failed voters of {regions}.', { store, regions }),
    ),
    ...salvage.map(({ from, regions }) =>
      t('{store} makes {regions} from its outdated replica of Region {from}.', {
        store,
        regions: regionsWords(regions.map(({ id }) => id)),
        from: from.id,
      }),
    ),
    ...about(bury, (regions) =>
      t('{store} destroys its outdated replica of {regions}.', { store, regions }),
    ),
    ...about(
      create.map(({ id }) => id),
      (regions) => t('{store} creates {regions}.', { store, regions }),
    ),
  ];
}

export const forgottenWords = (): string =>
  t('PD restarted or changed its leader, and has forgotten this recovery. Give the command again.');

/** The output of `unsafe remove-failed-stores show`. */
export function recoveryText({ recovery: { run } }: World): string {
  if (run === null) return t('No unsafe recovery has been started.');
  const lines = run.stages.flatMap((mark) => [
    t('{time} s  {stage}: {what}.', {
      time: clock(mark.at),
      stage: mark.stage,
      what: stageWords(mark),
    }),
    ...mark.plans.flatMap(planSentences).map(indented),
  ]);
  return [...lines, ...(run.isForgotten ? [forgottenWords()] : [])].join('\n');
}
