// Computes the data for the Election figure: the newest leader change or attempt at one, and the timers that led to it.

import type { ClientRequest } from '../../../../tikv/client/request.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { leadersOf, replicasOf } from '../../../topics/cluster/selectors.ts';
import { detailedStatusOf, type DetailedStatus } from '../../../topics/raft/replica-status.ts';
import { linkKey, type World } from '../../../state/world.ts';
import { regionStatus } from '../../../topics/status/region-status.ts';
import type { FigureOptions } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { dataOf, type StoreData } from '../kit/store-data.ts';
import { cutOffs, type CutOff } from './cut-offs.ts';
import { timerSpans, type TimerSpan, type TimerWait } from './timer-spans.ts';
import { isOpen, voteRounds, winnersOf, type VoteRound } from './vote-rounds.ts';
import { putIn } from '../kit/entry-put.ts';

export interface ElectionStore {
  readonly store: NodeId;
  readonly status: DetailedStatus;
  readonly knowsLeader: boolean;
  readonly term: number;
  readonly spans: readonly TimerSpan[];
  /** The time at which a follower's timer would expire if its leader fell silent now. */
  readonly deadline: Micros | null;
}

export interface RequestBar {
  readonly op: number;
  readonly request: ClientRequest;
  readonly from: Micros;
  readonly to: Micros;
  readonly state: 'waiting' | 'ok' | 'failed';
}

export interface ElectionFacts {
  readonly now: Micros;
  /** The time range to draw. It ends soon after the last change, even if the simulation has continued. */
  readonly from: Micros;
  readonly to: Micros;
  readonly stores: readonly ElectionStore[];
  /** The periods in which a store was cut off from all the others. */
  readonly cuts: readonly CutOff[];
  /** The rounds since the previous leader was elected. */
  readonly rounds: readonly VoteRound[];
  /** The one or two rounds whose ballots are drawn. */
  readonly roundsWithBallots: readonly VoteRound[];
  /** The timers whose expiry started the newest round. */
  readonly expiredTimers: readonly TimerWait[];
  /** The running stores that believe they lead, newest term first. */
  readonly leaders: readonly { readonly store: NodeId; readonly term: number }[];
  /** The leader before these rounds, if it has stopped leading. */
  readonly former: { readonly store: NodeId; readonly until: Micros } | null;
  /** Whether the Region has had just one election. If not, the figure may begin after a change of leader. */
  readonly isFirstLeader: boolean;
  readonly hasMajority: boolean;
  readonly hasPreVote: boolean;
  readonly client: { readonly node: NodeId; readonly requests: readonly RequestBar[] } | null;
  /** Each store's value of the last written key, or null unless the `only-stores` option is on. */
  readonly data: StoreData | null;
  readonly show: readonly string[];
  readonly highlight: readonly string[];
}

/** The figure shows at most this many rounds of the newest change of leader. */
const MAX_ROUNDS = 8;
/** The figure begins `LEAD_IN` before a leader was lost, and ends `TAIL` after the last change. */
const LEAD_IN: Micros = 300_000;
const TAIL: Micros = 3_000_000;

const isElection = (round: VoteRound): boolean => !round.isPre && winnersOf(round).length > 0;

/**
 * Decides whether to draw a round's ballots. Lessons that have not introduced pre-vote show one only if it failed,
 * because otherwise it looks like the start of the election.
 */
const isNotable = (round: VoteRound, isPlain: boolean): boolean =>
  !round.isPre ||
  !isPlain ||
  (winnersOf(round).length === 0 &&
    (!isOpen(round) ||
      round.candidacies.some(({ votes }) => votes.some(({ state }) => state === 'refused'))));

function roundsWithBallotsOf(rounds: readonly VoteRound[], isPlain: boolean): VoteRound[] {
  const notable = rounds.filter((round) => isNotable(round, isPlain));
  // Skip a successful pre-vote unless it is the last round, because an earlier failed round is more informative.
  const informative = notable.filter(
    (round) => !round.isPre || winnersOf(round).length === 0 || round === notable.at(-1),
  );
  return (informative.length >= 2 ? informative : notable).slice(-2);
}

const waitsOf = (spans: readonly TimerSpan[]): TimerWait[] =>
  spans.filter((span) => span.kind === 'wait');

/** Finds the timer that expired just before each candidate's campaign, or before its preceding pre-vote. */
function timersOf(
  round: VoteRound | undefined,
  spans: ReadonlyMap<NodeId, TimerSpan[]>,
): TimerWait[] {
  return (round?.candidacies ?? []).flatMap(({ store, at }) => {
    const [before, current] = waitsOf(spans.get(store) ?? [])
      .filter(({ from }) => from <= at)
      .slice(-2);
    return before?.end === 'ran-out' && before.to === current?.from ? [before] : [];
  });
}

function clientOf(world: World, { from, to }: { from: Micros; to: Micros }) {
  const [client] = Object.values(world.clients);
  if (client === undefined) return null;
  const requests = [...client.ended, ...client.open]
    .filter(({ startedAt, endedAt }) => startedAt <= to && (endedAt ?? to) >= from)
    .toSorted((a, b) => a.op - b.op)
    .map(({ op, request, startedAt, endedAt, outcome }): RequestBar => {
      const state = endedAt === null ? 'waiting' : outcome?.status === 'ok' ? 'ok' : 'failed';
      return { op, request, from: startedAt, to: endedAt ?? to, state };
    });
  return { node: client.node, requests };
}

/** Whether a round is a hopeless pre-vote by stores that missed the election `won` and have followed no leader since. */
const isLeftOver = (round: VoteRound, won: VoteRound, spans: Map<NodeId, TimerSpan[]>): boolean =>
  round.isPre &&
  winnersOf(round).length === 0 &&
  round.candidacies.every(({ store, at }) =>
    (spans.get(store) ?? []).every(
      ({ kind, from, to }) => kind !== 'follows' || to < won.to || from >= at,
    ),
  );

/**
 * Selects the rounds after the last election, and finds when its winner stopped leading or was cut off. If nothing new
 * has happened since that election, it selects the rounds that led up to it.
 */
function relevantRounds(
  all: readonly VoteRound[],
  spans: Map<NodeId, TimerSpan[]>,
  cuts: readonly CutOff[],
) {
  const aftermath = (won: VoteRound | undefined) => {
    const [store = ''] = won === undefined ? [] : winnersOf(won);
    const lane = spans.get(store) ?? [];
    const led = lane.findLastIndex((span) => span.kind === 'leads' && span.term === won?.term);
    const stopped = lane.slice(led + 1).find(({ kind }) => kind !== 'asleep' && kind !== 'leads');
    const former = led < 0 || stopped === undefined ? null : { store, until: stopped.from };
    const cut = cuts.find(({ from }) => won !== undefined && from >= won.to);
    const troubleTimes = [former?.until, cut?.from].filter((at) => at !== undefined);
    const rounds = all.slice(won === undefined ? 0 : all.indexOf(won) + 1);
    return { rounds, former, problems: troubleTimes, since: won?.to ?? 0 };
  };
  const elections = all.filter(isElection);
  const newest = elections.at(-1);
  const latest = aftermath(newest);
  const isQuiet =
    newest !== undefined &&
    latest.problems.length === 0 &&
    latest.rounds.every((round) => isLeftOver(round, newest, spans));
  if (!isQuiet) return latest;
  const earlier = aftermath(elections.at(-2));
  return { ...earlier, rounds: earlier.rounds.filter((round) => !latest.rounds.includes(round)) };
}

export function electionFacts(run: FigureRun, options: FigureOptions): ElectionFacts {
  const { world, records, now } = run;
  const { region, show, highlight } = options;
  const replicas = replicasOf(world, region);
  const leaders = leadersOf(world, region).map(({ store, term }) => ({ store, term }));
  const spans = timerSpans(run, region, (store) =>
    leaders.some((leader) => world.links[linkKey(leader.store, store)]?.cut === false),
  );
  const stores = replicas.map(({ store }) => store);
  const cuts = cutOffs(records, stores);
  const allRounds = voteRounds(run, region);
  const episode = relevantRounds(allRounds, spans, cuts);
  const rounds = episode.rounds.slice(-MAX_ROUNDS);
  const troubleTimes = rounds.length === episode.rounds.length ? episode.problems : [];
  const runningTimers = waitsOf([...spans.values()].flatMap((each) => each.slice(-1)));
  const waits = rounds.length === 0 ? runningTimers : timersOf(rounds[0], spans);
  const starts = [
    ...waits.map((wait) => wait.from),
    ...troubleTimes.map((at) => at - LEAD_IN),
    ...rounds.map((round) => round.from - LEAD_IN),
  ];
  const from = Math.max(episode.since, starts.length === 0 ? now - TAIL : Math.min(...starts));
  const changes = [...rounds.map((round) => round.to), ...troubleTimes, from];
  const heals = cuts.map((cut) => cut.to ?? from);
  const to = Math.min(now, Math.max(...changes, ...heals) + TAIL);
  const newestPut = world.recovery.applied.findLast(
    (each) => each.region.id === region && putIn(each.content) !== null,
  );
  const showsData = show.includes('only-stores') && newestPut !== undefined;
  return {
    now,
    from,
    to,
    stores: replicas.map((replica) => ({
      store: replica.store,
      status: detailedStatusOf(world, replica),
      knowsLeader: (spans.get(replica.store) ?? []).some(({ kind }) => kind === 'follows'),
      term: replica.term,
      spans: (spans.get(replica.store) ?? []).filter((span) => span.to >= from && span.from <= to),
      deadline: replica.role === 'follower' ? (replica.timer?.endsAt ?? null) : null,
    })),
    cuts: cuts.filter((cut) => cut.from <= to && (cut.to ?? now) >= from),
    rounds,
    roundsWithBallots: show.includes('no-ballots')
      ? []
      : roundsWithBallotsOf(rounds, show.includes('plain')),
    expiredTimers: timersOf(rounds.at(-1), spans),
    leaders,
    former: episode.former,
    isFirstLeader: allRounds.filter(isElection).length === 1,
    hasMajority: regionStatus(world, region).kind !== 'no-majority',
    hasPreVote: world.settings['raftstore.prevote'],
    client: show.includes('client') ? clientOf(world, { from, to }) : null,
    data: showsData ? dataOf(world, replicas, putIn(newestPut.content)) : null,
    show,
    highlight,
  };
}
