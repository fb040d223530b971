// "Now": the most important fact about the whole cluster, why it matters, and the fact that comes next.

import { isPdGroup, pdLeader } from '../facts/pd-group.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import { PD_NODE, type Micros, type RegionId } from '../../tikv/ids.ts';
import { shortfallsOf, type Availability } from '../facts/availability.ts';
import { leaderOf, openOperations, termSpans } from '../facts/questions.ts';
import { mapRegions, reachesMajority } from '../facts/region-map.ts';
import { transactionsInSight } from '../facts/transaction.ts';
import { capital, clock, commas, counted } from '../state/format.ts';
import type { HistoryItem } from '../state/history.ts';
import { untilChange } from '../state/until-change.ts';
import type { World } from '../state/world.ts';
import { brokenWords } from '../words/broken-words.ts';
import { electionWords, unsettledWords } from '../words/election-words.ts';
import { explanationOf, itemText, type BrokenRule } from '../words/history-words.ts';
import { planWords, reasonWords } from '../words/operator-words.ts';
import { missingVoters, repairWords, troubleWords } from '../words/outage-words.ts';
import { canElect, noPdLeader, vacancyWords } from '../words/pd-group-words.ts';
import { callErrorWords } from '../words/failure-words.ts';
import { loadWords, requestWords } from '../words/request-words.ts';
import { transactionsSentence } from '../words/txn-sentence.ts';

interface News {
  readonly what: string;
  /** Why it is so, or what follows; null where there is nothing to add. */
  readonly then: string | null;
}

export interface Narration extends News {
  /** What goes on meanwhile, while a lasting problem has the headline. */
  readonly aside: string | null;
}

type Source = (world: World, at: Micros) => News | null;

/** `broken`: the safety rules that were found broken, at any time. */
export function narrate(world: World, at: Micros, broken: readonly BrokenRule[] = []): Narration {
  if (mapRegions(world).length === 0) return { ...starting(world), aside: null };
  const rule = broken.findLast((each) => each.at <= at);
  const sources = [stopped, noSpare, elections, pdOut, reduced, moves, splits, requests, newest];
  const found: News[] = rule === undefined ? [] : [brokenRule(rule)];
  let isLasting = rule !== undefined;
  for (const source of sources) {
    // Only the worst lasting problem is told, except that stopped Regions matter even after a rule has broken.
    if (found.length > 0 && LASTING.has(source) && source !== stopped) continue;
    const news = source(world, at);
    if (news === null) continue;
    found.push(news);
    isLasting ||= LASTING.has(source);
    if (found.length === 2 || !isLasting) break;
  }
  const [first = QUIET, second] = found;
  return { ...first, aside: second === undefined ? null : asideWords(world, second, at) };
}

const QUIET: News = { what: 'Every Region has a leader.', then: null };

/** The history is right below, so its newest item is not repeated. An election is worth following step by step. */
function asideWords(world: World, news: News, at: Micros): string | null {
  if (news.what === newest(world, at)?.what) return null;
  return news.what === elections(world, at)?.what ? news.then : news.what;
}

function starting(world: World): News {
  const hasBooted = (world.nodes[PD_NODE]?.incarnation ?? 0) > 0;
  return hasBooted && !canElect(world)
    ? {
        what: 'The cluster can’t start without PD.',
        then: 'Each store has to register with PD first.',
      }
    : {
        what: 'The cluster is starting.',
        then: 'Each store reads its disk and registers with PD.',
      };
}

const brokenRule = ({ name, at }: BrokenRule): News => ({
  what: `${brokenWords(name)}.`,
  then: `That broke a safety rule at ${clock(at)}\u00a0s. The list of rules shows the evidence.`,
});

/** `Region 5 has`, `Four Regions have`. */
function subject(regions: readonly RegionId[], one: string, many: string): string {
  return regions.length === 1
    ? `Region ${regions[0]} ${one}`
    : `${capital(counted(regions.length))} Regions ${many}`;
}

const idsOf = (regions: readonly Availability[]): RegionId[] =>
  regions.map(({ region }) => region.id);

const stopped: Source = (world) => {
  const regions = shortfallsOf(world).stopped;
  if (regions.length === 0) return null;
  const trouble = troubleWords(world, missingVoters(world, regions));
  const [has, its] =
    regions.length === 1 ? ['the Region has', 'its'] : ['these Regions have', 'their'];
  return {
    what: `${subject(idsOf(regions), 'has', 'have')} stopped.`,
    then: `${trouble}, so ${has} no majority. No write to ${its} keys can be committed.`,
  };
};

const noSpare: Source = (world, at) => {
  const regions = shortfallsOf(world).noSpare;
  if (regions.length === 0) return null;
  const trouble = troubleWords(world, missingVoters(world, regions));
  const [left, ...other] = new Set(
    regions.map(({ working, voters }) => `${working.length} of ${voters.length}`),
  );
  const effect =
    other.length > 0
      ? 'one more failure could stop them'
      : `${regions.length === 1 ? 'the Region' : 'each'} is left with ${left}`;
  const ids = idsOf(regions);
  const electing = leaderless(world).filter((id) => ids.includes(id));
  const next =
    electing.length === 0
      ? repairWords(world, regions, at)
      : `${ids.length === 1 ? 'It needs' : subject(electing, 'needs', 'need')} a new leader.`;
  return {
    what: `${subject(ids, 'has', 'have')} no replica to spare.`,
    then: `${trouble}, so ${effect}.${next === null ? '' : ` ${next}`}`,
  };
};

/** Regions that have a majority, but no leader that reaches it. One that a split has just made is not missing a leader yet. */
const leaderless = untilChange((world): RegionId[] => {
  const without = new Set(idsOf(shortfallsOf(world).stopped));
  const made = new Set(world.timeline.splits.map((split) => split.made));
  const isNew = (id: RegionId) =>
    made.has(id) && termSpans(world, id).every(({ leader }) => leader === null);
  const isLed = (id: RegionId) => {
    const store = leaderOf(world, id)?.store;
    if (store === undefined) return false;
    return world.nodes[store]?.status === 'up' && reachesMajority(world, id, store);
  };
  return mapRegions(world)
    .map(({ id }) => id)
    .filter((id) => !without.has(id) && !isLed(id) && !isNew(id));
});

const elections: Source = (world, at) => {
  const regions = leaderless(world);
  const [only] = regions;
  if (only === undefined) return null;
  const what = `${subject(regions, 'needs', 'need')} a leader.`;
  if (regions.length > 1)
    return { what, then: 'Each Region holds its own election. Its writes wait until then.' };
  const words = [electionWords(world, only, at), unsettledWords(world, only)];
  return { what, then: words.filter((each) => each !== null).join(' ') };
};

const pdOut: Source = (world) =>
  pdLeader(world) !== null
    ? null
    : isPdGroup(world)
      ? { what: noPdLeader(), then: vacancyWords(world) }
      : {
          what: `${troubleWords(world, [PD_NODE])}.`,
          then: 'Regions work without PD, but no transaction can begin, and clients can’t look up a Region.',
        };

const reduced: Source = (world) => {
  const regions = shortfallsOf(world).reduced;
  if (regions.length === 0) return null;
  return {
    what: `${troubleWords(world, missingVoters(world, regions))}.`,
    then: 'Every Region still has a majority, and a replica to spare.',
  };
};

const LASTING: ReadonlySet<Source> = new Set([stopped, noSpare, pdOut, reduced]);

/** Moves and splits take milliseconds, so they stay in the news for this long, or until the user does something. */
const STILL_NEWS: Micros = 3_000_000;

function recent(world: World, at: Micros, types: readonly HistoryItem['type'][]): News | null {
  const item = world.history.findLast(({ type }) => type === 'single' || types.includes(type));
  if (item === undefined || item.type === 'single' || at - item.at > STILL_NEWS) return null;
  const isAskedSince = ownRequests(world).some(({ startedAt }) => startedAt >= item.at);
  return isAskedSince ? null : { what: itemText(item), then: explanationOf(world, item) };
}

const moves: Source = (world, at) => {
  const operators = pdLeader(world) !== null ? Object.values(world.pd.operators) : [];
  const [first] = operators;
  if (first === undefined) return recent(world, at, ['replica-moves', 'leader-moves']);
  const { regionId, steps, reason } = first.plan;
  const changed = new Set(operators.map(({ plan }) => plan.regionId)).size;
  return {
    what: `PD is changing ${changed === 1 ? `Region ${regionId}` : `${commas(changed)} Regions`}.`,
    then: `It wants to ${planWords(regionId, steps)}, because ${reasonWords(reason)}.`,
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
    const { client, request, waiting } = asked;
    const retry = waiting && `It will try again soon, because ${callErrorWords(waiting.error)}.`;
    return {
      what: `${client} is waiting to ${requestWords(request)}.`,
      then: retry ?? transactions(world, at),
    };
  }
  const { node, load } = Object.values(world.clients).find((each) => each.load !== null) ?? {};
  return load
    ? { what: `${node} is running a load.`, then: `It sends ${loadWords(load.load)}.` }
    : null;
};

const newest: Source = (world, at) => {
  const item = world.history.at(-1);
  if (item === undefined) return null;
  return { what: itemText(item), then: explanationOf(world, item) ?? transactions(world, at) };
};
