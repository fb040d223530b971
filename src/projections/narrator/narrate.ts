// "Now": the most important fact about the whole cluster, why it matters, and the fact that comes next.

import { assertNever } from '../../base/assert.ts';
import { paragraph, t } from '../../language/translate.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import { PD_NODE, type Micros, type RegionId } from '../../tikv/ids.ts';
import { shortfallsOf, type Availability } from '../status/availability.ts';
import { operationStatus } from '../clients/operation-status.ts';
import { isPdGroup, pdLeader } from '../cluster/pd-group.ts';
import { openOperations } from '../cluster/questions.ts';
import { mapRegions } from '../cluster/region-map.ts';
import { lastLeadership, regionStatus } from '../status/region-status.ts';
import { transactionsInSight } from '../transactions/transaction.ts';
import { capital, commas, counted, shortClock } from '../state/format.ts';
import type { ActivityItem } from '../state/activity.ts';
import { untilChange } from '../state/until-change.ts';
import type { StableWorld, World } from '../state/world.ts';
import { brokenWords } from '../rules/broken-words.ts';
import { electionWords, type Vacancy } from '../status/election-words.ts';
import { explanationOf, type BrokenInvariant } from '../events/activity-words.ts';
import { headed, itemHeadline, type Told } from './headline.ts';
import { planWords, reasonWords } from '../pd/operator-words.ts';
import {
  forcedSentence,
  lacksSpareStore,
  missingVoters,
  repairWords,
  troubleSentence,
  troubleWords,
} from '../status/outage-words.ts';
import { canElect, vacancyWords } from '../pd/pd-group-words.ts';
import { callErrorWords } from '../clients/failure-words.ts';
import { loadWords, requestWords } from '../clients/request-words.ts';
import { transactionsSentence } from '../transactions/txn-sentence.ts';
import { OWN_VOICE, type VoiceAt } from '../wording/voice.ts';
import { asSentence } from '../wording/line.ts';

interface News extends Told {
  /** The item of the activity that it tells, if it tells one. */
  readonly item?: ActivityItem;
  /** What to say as an aside, if not `what`. */
  readonly brief?: string;
}

export interface Narration extends Told {
  /** What goes on meanwhile, while a lasting problem has the headline. */
  readonly aside: string | null;
  /** The tour rests at `calm`, `taken-over`, `written`, `split`, `locked` and `finished`. */
  readonly kind: string;
  readonly pace: 'watch' | 'wait' | 'rest';
  readonly claims: readonly never[];
}

type Source = (world: World, at: Micros, voiceAt: VoiceAt) => News | null;

/** `broken` lists the invariants that were violated, at any time. */
export function narrate(
  world: World,
  at: Micros,
  broken: readonly BrokenInvariant[] = [],
  voiceAt: VoiceAt = () => OWN_VOICE,
): Narration {
  if (mapRegions(world).length === 0)
    return { ...starting(world), aside: null, kind: 'starting', pace: 'wait', claims: [] };
  const invariant = broken.findLast((each) => each.at <= at);
  const sources = [
    stopped,
    forced,
    noSpare,
    elections,
    pdOut,
    reduced,
    moves,
    splits,
    requests,
    newest,
  ];
  const found: News[] = invariant === undefined ? [] : [brokenInvariant(invariant)];
  let isLasting = invariant !== undefined;
  for (const source of sources) {
    // Only the worst lasting problem is told, except that stopped Regions matter even after an invariant has broken.
    if (found.length > 0 && LASTING.has(source) && source !== stopped) continue;
    const news = source(world, at, voiceAt);
    if (news === null) continue;
    found.push(news);
    isLasting ||= LASTING.has(source);
    if (found.length === 2 || !isLasting) break;
  }
  const [{ what, then } = quiet(), second] = found;
  // The activity is right below, so its newest item is not repeated.
  const isRepeated = second?.item !== undefined && second.item === world.history.at(-1);
  const aside = second === undefined || isRepeated ? null : (second.brief ?? second.what);
  const pace =
    ownRequests(world).length > 0 ? 'watch' : troublesOf(world).vacant.length > 0 ? 'wait' : 'rest';
  return { what, then, aside, kind: 'news', pace, claims: [] };
}

const quiet = (): News => ({ what: t('Every Region has a leader.'), then: null });

function starting(world: World): News {
  const hasBooted = (world.nodes[PD_NODE]?.incarnation ?? 0) > 0;
  return hasBooted && !canElect(world)
    ? {
        what: t('The cluster can’t start without PD.'),
        then: t('Each store has to register with PD first.'),
      }
    : {
        what: t('The cluster is starting.'),
        then: t('Each store reads its disk and registers with PD.'),
      };
}

const brokenInvariant = ({ name, at }: BrokenInvariant): News => ({
  what: asSentence(brokenWords(name)),
  then: t('That broke a safety rule at {time}\u00a0s.', {
    time: shortClock(at),
  }),
});

interface Troubles {
  readonly stopped: Availability[];
  readonly forced: RegionId[];
  readonly vacant: { readonly id: RegionId; readonly status: Vacancy }[];
}

/** Sorts the Regions by what Now has to say about them. */
const troublesOf = untilChange((world): Troubles => {
  const troubles: Troubles = { stopped: [], forced: [], vacant: [] };
  for (const { id } of mapRegions(world)) {
    const status = regionStatus(world, id);
    switch (status.kind) {
      case 'no-majority':
        troubles.stopped.push(status.availability);
        break;
      case 'forced':
        troubles.forced.push(id);
        break;
      case 'electing':
      case 'leaderless':
        if (!isJustSplitOff(world, id)) troubles.vacant.push({ id, status });
        break;
      case 'impaired':
        // A leader with a bad disk is still heard, so no election timer runs out.
        if (status.impairment === 'paused' || status.impairment === 'cut-off')
          troubles.vacant.push({ id, status });
        break;
      case 'starting':
      case 'absent':
      case 'rivals':
      case 'led':
        break;
      default:
        assertNever(status);
    }
  }
  return troubles;
});

/** The first election of a Region that a split has made is part of the split, and no news of its own. */
const isJustSplitOff = (world: StableWorld, id: RegionId): boolean =>
  lastLeadership(world, id) === null && world.timeline.splits.some(({ made }) => made === id);

/** The subject of a sentence: `Region 5`, or `Four Regions`. */
const regionsName = ([region = 0, ...others]: readonly RegionId[]): string =>
  others.length === 0
    ? t('Region {region}', { region })
    : t('{number} Regions', { number: capital(counted(others.length + 1)) });

const idsOf = (regions: readonly Availability[]): RegionId[] =>
  regions.map(({ region }) => region.id);

const stopped: Source = (world) => {
  const regions = troublesOf(world).stopped;
  const count = regions.length;
  if (count === 0) return null;
  return {
    what: t('{regions} {count, plural, one {has} other {have}} stopped.', {
      regions: regionsName(idsOf(regions)),
      count,
    }),
    then: t(
      '{count, plural, one {{trouble}, so the Region has no majority. No write to its keys can be committed.} other {{trouble}, so these Regions have no majority. No write to their keys can be committed.}}',
      { trouble: troubleWords(world, missingVoters(world, regions)), count },
    ),
  };
};

const forced: Source = (world) => {
  const regions = troublesOf(world).forced;
  const count = regions.length;
  if (count === 0) return null;
  return {
    what: t('{regions} {count, plural, one {has a forced leader} other {have forced leaders}}.', {
      regions: regionsName(regions),
      count,
    }),
    then: count > 1 ? t('They serve no requests until the recovery ends.') : forcedSentence(),
  };
};

const noSpare: Source = (world, at) => {
  const regions = shortfallsOf(world).noSpare;
  const count = regions.length;
  if (count === 0) return null;
  const repair = lacksSpareStore(world, regions) ? null : repairWords(world, regions, at);
  return {
    what: noSpareHeadline(world, idsOf(regions)),
    then: paragraph([
      remainderSentence(world, regions),
      repair ??
        t(
          '{count, plural, one {One more failure stops it.} other {One more failure can stop them.}}',
          {
            count,
          },
        ),
    ]),
  };
};

function noSpareHeadline(world: World, ids: readonly RegionId[]): string {
  const vacant = troublesOf(world)
    .vacant.map(({ id }) => id)
    .filter((id) => ids.includes(id));
  if (vacant.length > 0)
    return t('{regions} {count, plural, one {needs} other {need}} a new leader.', {
      regions: regionsName(vacant),
      count: vacant.length,
    });
  const [only, ...others] = mapRegions(world);
  if (only !== undefined && others.length === 0 && regionStatus(world, only.id).kind === 'led')
    return t('It still works, with no replica to spare.');
  return t('{regions} {count, plural, one {has} other {have}} no replica to spare.', {
    regions: regionsName(ids),
    count: ids.length,
  });
}

function remainderSentence(world: World, regions: readonly Availability[]): string {
  const trouble = troubleWords(world, missingVoters(world, regions));
  const working = regions[0]?.working.length ?? 0;
  const voters = regions[0]?.voters.length ?? 0;
  if (regions.some((each) => each.working.length !== working || each.voters.length !== voters))
    return asSentence(trouble);
  return t(
    '{trouble}, so {count, plural, one {{regions} has {working} of its {voters} replicas} other {# Regions have {working} of their {voters} replicas}}.',
    { trouble, regions: regionsName(idsOf(regions)), count: regions.length, working, voters },
  );
}

const elections: Source = (world, at) => {
  const { vacant } = troublesOf(world);
  const [first] = vacant;
  if (first === undefined) return null;
  const count = vacant.length;
  const what = t('{regions} {count, plural, one {needs} other {need}} a leader.', {
    regions: regionsName(vacant.map(({ id }) => id)),
    count,
  });
  const then =
    count > 1
      ? t('Each Region holds its own election. Its writes wait until then.')
      : electionWords(world, first.id, first.status, at);
  // An election is worth following step by step, even as an aside.
  return { what, then, brief: then };
};

const pdOut: Source = (world) =>
  pdLeader(world) !== null
    ? null
    : isPdGroup(world)
      ? {
          what: t('PD has no leader.'),
          then: paragraph([t('It issues no timestamps or new orders.'), vacancyWords(world)]),
        }
      : {
          what: troubleSentence(world, [PD_NODE]),
          then: t(
            'Regions work without PD, but no transaction can begin, and clients can’t look up a Region.',
          ),
        };

const reduced: Source = (world) => {
  const regions = shortfallsOf(world).reduced;
  if (regions.length === 0) return null;
  return headed(
    troubleSentence(world, missingVoters(world, regions)),
    t('Several stores are out.'),
    t('Every Region still has a majority, and a replica to spare.'),
  );
};

const LASTING: ReadonlySet<Source> = new Set([stopped, forced, noSpare, pdOut, reduced]);

/** Moves and splits take milliseconds, so they stay in the news for this long, or until the user does something. */
const STILL_NEWS: Micros = 3_000_000;

function recent(world: World, at: Micros, types: readonly ActivityItem['type'][]): News | null {
  const item = world.history.findLast(({ type }) => type === 'single' || types.includes(type));
  if (item === undefined || item.type === 'single' || at - item.at > STILL_NEWS) return null;
  const isAskedSince = ownRequests(world).some(({ startedAt }) => startedAt >= item.at);
  return isAskedSince
    ? null
    : { ...itemHeadline(item, OWN_VOICE, explanationOf(world, item)), item };
}

const moves: Source = (world, at) => {
  const operators = pdLeader(world) !== null ? Object.values(world.pd.operators) : [];
  const [first] = operators;
  if (first === undefined) return recent(world, at, ['replica-moves', 'leader-moves']);
  const { regionId, steps, reason } = first.plan;
  const changed = new Set(operators.map(({ plan }) => plan.regionId)).size;
  return {
    what:
      changed > 1
        ? t('PD is changing {number} Regions.', { number: commas(changed) })
        : t('PD is changing Region {region}.', { region: regionId }),
    then: t('It wants to {plan}, because {reason}.', {
      plan: planWords(regionId, steps),
      reason: reasonWords(reason),
    }),
  };
};

const splits: Source = (world, at) => recent(world, at, ['splits']);

const ownRequests = (world: World) => openOperations(world).filter(({ op }) => !isLoadOp(op));

const transactions = (world: World, at: Micros): string | null =>
  transactionsSentence(world, transactionsInSight(world, at));

const requests: Source = (world, at) => {
  const asked = ownRequests(world)
    .toSorted((a, b) => a.startedAt - b.startedAt)
    .at(-1);
  if (asked !== undefined) {
    const status = operationStatus(asked);
    const { client, request } = asked;
    return headed(
      t('{client} is waiting to {operation}.', { client, operation: requestWords(request) }),
      t('{client} is waiting for an answer.', { client }),
      status.kind === 'retrying'
        ? t('It will try again soon, because {reason}.', {
            reason: callErrorWords(status.backoff.error),
          })
        : transactions(world, at),
    );
  }
  const loaded = Object.values(world.clients).find(({ load }) => load !== null);
  if (!loaded?.load) return null;
  return {
    what: t('{client} is running a load.', { client: loaded.node }),
    then: t('It sends {load}.', { load: loadWords(loaded.load.load) }),
  };
};

const newest: Source = (world, at, voiceAt) => {
  const item = world.history.at(-1);
  if (item === undefined) return null;
  const explanation =
    explanationOf(world, item) ?? transactions(world, at) ?? readWords(world, item);
  return { ...itemHeadline(item, voiceAt(item.at), explanation), item };
};

/** Only an ordinary read is sure to be answered by the leader, and only while every rule is followed. */
function readWords({ broken }: World, item: ActivityItem): string | null {
  if (item.type !== 'single' || item.single.type !== 'operation' || broken.length > 0) return null;
  const { request, outcome } = item.single.operation;
  return request.type === 'get' && request.read === undefined && outcome.status === 'ok'
    ? t('A read goes to the leader, which has every confirmed write.')
    : null;
}
