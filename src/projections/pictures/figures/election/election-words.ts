// Produces the text of the Election figure: its summary line, its labels for rounds and votes, and its text-only version.

import { rich, t, type TextPart } from '../../../../language/translate.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import { roleLabel } from '../../../topics/raft/replica-words.ts';
import { duration, nodeName, nodeNames, series, shown } from '../../../state/format.ts';
import { asFault, asSuccess, verdict, type FigureVerdict } from '../kit/figure.ts';
import { dataVerdict } from '../kit/store-data.ts';
import type { ElectionFacts, ElectionStore } from './election-facts.ts';
import { ballotsOf, showsDeadlines, showsMajority } from './election-visibility.ts';
import { decidersOf, electionOutcomeOf } from './election-outcome.ts';
import {
  isOpen,
  SIMULTANEOUS_WITHIN,
  winnersOf,
  type VoteRound,
  type Vote,
} from './vote-rounds.ts';

const asElection = (parts: TextPart[]): FigureVerdict => verdict(parts, 'election');

export function electionVerdict(facts: ElectionFacts): FigureVerdict {
  if (facts.data !== null) return dataVerdict(facts.data);
  const outcome = electionOutcomeOf(facts);
  const stores = 'stores' in outcome ? nodeNames(outcome.stores) : '';
  const store = 'store' in outcome ? nodeName(outcome.store) : '';
  const time = 'time' in outcome ? duration(outcome.time) : '';
  const deciders = decidersOf(facts);
  if (deciders.length > 0 && (outcome.kind === 'elected' || outcome.kind === 'tie-broken')) {
    const voters = nodeNames(deciders);
    return asElection(
      rich('<strong>{store} leads.</strong> Its request reached {voters} first.', {
        store,
        voters,
      }),
    );
  }
  switch (outcome.kind) {
    case 'empty':
      return verdict(rich('No store holds a replica yet.'));
    case 'rivals':
      return asFault(rich('<strong>{stores} were elected in the same term.</strong>', { stores }));
    case 'no-majority':
      return asFault(rich('<strong>Too few stores</strong> can take part in an election.'));
    case 'waiting':
      return asFault(rich('<strong>Nobody leads</strong>, so nobody can read or write.'));
    case 'asking':
      return asElection(
        rich(
          'Nobody leads, and <strong>{stores} {count, plural, one {is} other {are}} asking</strong>.',
          { stores, count: outcome.stores.length },
        ),
      );
    case 'counting':
    case 'elected': {
      const { votes, voters } = outcome;
      if (outcome.kind === 'counting')
        return asElection(
          rich('{store} has <strong>{votes} of {voters} votes</strong> so far.', {
            store,
            votes,
            voters,
          }),
        );
      return asElection(
        rich('<strong>{store} leads.</strong> It won with {votes} of {voters} votes.', {
          store,
          votes,
          voters,
        }),
      );
    }
    case 'deposed':
      return asFault(
        rich('<strong>{store} has stepped down</strong>, so nobody leads.', { store }),
      );
    case 'tied':
      return asFault(rich('<strong>The vote is split</strong>, so nobody leads.'));
    case 'refused':
      return asFault(
        rich('<strong>{store} did not get enough votes</strong>, so nobody leads.', { store }),
      );
    case 'tie-broken':
      return asElection(rich('The tie cost <strong>{time}</strong> and no data.', { time }));
    case 'replaced': {
      const parts = rich(
        '<strong>{store} leads</strong>, after <strong>{time}</strong> without a leader.',
        { store, time },
      );
      return verdict(parts, 'election', 'fault');
    }
    case 'replaced-cut-off': {
      const parts = rich(
        '<strong>{store} leads</strong>, <strong>{time}</strong> after {former} was cut off.',
        { store, time, former: nodeName(outcome.former) },
      );
      return verdict(parts, 'election', 'fault');
    }
    case 'outrun':
      return asElection(
        rich(
          '{store} still leads in term {term}, but <strong>{other} is in term {higher}</strong>.',
          { store, term: outcome.term, other: nodeName(outcome.other), higher: outcome.higher },
        ),
      );
    case 'undisturbed':
      return asSuccess(
        facts.isFirstLeader
          ? rich('<strong>{store} has led the whole time.</strong>', { store })
          : rich('<strong>{store} has led since its election in term {term}.</strong>', {
              store,
              term: facts.leaders[0]?.term ?? 0,
            }),
      );
  }
}

/** Returns alternative titles for a round, from longest to shortest. The round's result is in bold. */
export function roundTitles(round: VoteRound, facts: ElectionFacts): TextPart[][] {
  const { isPre, term, candidacies } = round;
  const winners = winnersOf(round);
  const named = winners.length > 0 ? winners : candidacies.map(({ store }) => store).toSorted();
  const stores = nodeNames(named);
  const count = named.length;
  const short = rich('{isPre, select, true {Pre-vote} other {Term {term}}}', { isPre, term });
  const isUnnamed = facts.show.includes(isPre ? 'plain' : 'no-terms');
  const asks = t('{count, plural, one {{stores} asks} other {# stores ask}}', {
    stores: nodeNames(candidacies.map(({ store }) => store)),
    count: candidacies.length,
  });
  const won = isPre
    ? t('{stores} could win', { stores })
    : t('{stores} {count, plural, one {wins} other {win}}', { stores, count });
  const lost = t('{count, plural, one {{stores} loses} other {nobody wins}}', { stores, count });
  const result = isOpen(round) ? asks : winners.length > 0 ? won : lost;
  if (isUnnamed) return [rich('<strong>{result}</strong>', { result })];
  const long = rich(
    '{isPre, select, true {Pre-vote} other {Term {term}}}: <strong>{result}</strong>',
    { isPre, term, result },
  );
  return [long, short];
}

/** Says which stores asked for votes in a round. */
export function roundCaption({ candidacies, from }: VoteRound, { stores }: ElectionFacts): string {
  const count = candidacies.length;
  if (count === 1) return t('{store} alone', { store: nodeName(candidacies[0]?.store ?? '') });
  if (candidacies.some(({ at }) => at - from > SIMULTANEOUS_WITHIN))
    return nodeNames(candidacies.map(({ store }) => store).toSorted());
  return count === stores.length ? t('all at once') : t('{count} at once', { count });
}

function refusalWords(voter: string, { refusal }: Vote): string[] {
  const no = t('{voter}: no', { voter });
  switch (refusal?.kind) {
    case 'old-log': {
      const older = [
        t('{voter}: your log is older', { voter }),
        t('{voter}: old log', { voter }),
        no,
      ];
      if (refusal.key === null) return older;
      return [t('{voter}: you lack {key}', { voter, key: shown(refusal.key) }), ...older];
    }
    case 'has-voted':
      return [t('{voter}: I have voted', { voter }), no];
    case 'ignored':
      return [
        refusal.isLeader
          ? t('{voter} leads, and ignores it', { voter })
          : t('{voter} has a leader, and ignores it', { voter }),
        t('{voter} ignores it', { voter }),
        no,
      ];
    case 'has-leader':
      return [t('{voter}: I have a leader', { voter }), no];
    default:
      return [no];
  }
}

/** Returns alternative labels for a ballot, from longest to shortest. */
export function ballotWords(vote: Vote, round: VoteRound): string[] {
  const voter = nodeName(vote.voter);
  switch (vote.state) {
    case 'counted':
      return [round.isPre ? t('{voter}: yes', { voter }) : t('{voter}’s vote', { voter }), voter];
    case 'on-its-way':
      return [t('{voter}’s, on its way', { voter }), voter];
    case 'uncounted':
      return winnersOf(round).length > 0
        ? [t('{voter}’s, not needed', { voter }), voter]
        : [t('{voter}’s, not counted', { voter }), voter];
    case 'refused':
      return [...refusalWords(voter, vote), voter];
    case 'asked':
      return [t('request to {voter}', { voter }), t('{voter}?', { voter })];
    case 'silent':
      return [t('{voter}: no answer', { voter }), t('{voter}?', { voter })];
  }
}

export const majorityWords = (needed: number): string[] => [
  t('{needed, plural, one {# vote} other {# votes}} to win', { needed }),
  t('{needed} to win', { needed }),
];

export function statusWord(
  { status, knowsLeader }: ElectionStore,
  { show }: ElectionFacts,
): string {
  if (status === 'pre-candidate') return t('asking');
  const isIdle = status === 'follower' && !knowsLeader && show.includes('plain');
  return isIdle ? t('waiting') : roleLabel(status);
}

/** Says how often a store's timer ran out. Timeouts of the same length share a sentence. */
function timeoutLines({ store: id, spans }: ElectionStore): string[] {
  const store = nodeName(id);
  const times = spans.flatMap((span) =>
    span.kind === 'wait' && span.end === 'ran-out' ? duration(span.length) : [],
  );
  return [...new Set(times)].map((time) => {
    const count = times.filter((each) => each === time).length;
    return count === 1
      ? t('{store}’s timer ran out after {time}.', { store, time })
      : t('{store}’s timer ran out {count, number} times, each after {time}.', {
          store,
          count,
          time,
        });
  });
}

function storeLines(elector: ElectionStore, facts: ElectionFacts, isSecret: boolean): string[] {
  const store = nodeName(elector.store);
  const status = statusWord(elector, facts);
  const last = elector.spans.at(-1);
  const isRunning = last?.kind === 'wait' && last.end === 'running';
  return [
    facts.show.includes('store-terms')
      ? t('{store}: {status}, in term {term}.', { store, status, term: elector.term })
      : t('{store}: {status}.', { store, status }),
    ...facts.cuts
      .filter((cut) => cut.store === elector.store)
      .map(({ from, to }) =>
        to === null
          ? t('{store} is cut off.', { store })
          : t('{store} was cut off for {time}.', { store, time: duration(to - from) }),
      ),
    ...timeoutLines(elector),
    ...(isRunning && showsDeadlines(facts, isSecret)
      ? [t('{store}’s timer is set to {time}.', { store, time: duration(last.length) })]
      : []),
  ];
}

function roundLines(round: VoteRound, facts: ElectionFacts, isSecret: boolean): string[] {
  const [title = []] = roundTitles(round, facts);
  const { needed } = round;
  return [
    t('{title}.', { title: title.map(({ text }) => text).join('') }),
    ...round.candidacies.map((candidacy) =>
      t('For {store}: {ballots}.', {
        store: nodeName(candidacy.store),
        ballots: series(
          ballotsOf(facts, round, candidacy).map((vote) =>
            t('“{ballot}”', { ballot: ballotWords(vote, round)[0] ?? '' }),
          ),
        ),
      }),
    ),
    ...(needed !== null && showsMajority(facts, round, isSecret)
      ? [t('It takes {needed, plural, one {# vote} other {# votes}} to win.', { needed })]
      : []),
  ];
}

export function electionText(facts: ElectionFacts, isSecret: boolean): string[] {
  const { stores, roundsWithBallots, client } = facts;
  const requests = (client?.requests ?? []).map(({ request, from, to, state }) =>
    t(
      '{state, select, waiting {{client} has waited {time} to {request}.} ok {{client} took {time} to {request}.} other {{client} gave up after {time} of trying to {request}.}}',
      {
        state,
        client: client?.node ?? '',
        time: duration(to - from),
        request: requestWords(request),
      },
    ),
  );
  return [
    ...stores.flatMap((elector) => storeLines(elector, facts, isSecret)),
    ...roundsWithBallots.flatMap((round) => roundLines(round, facts, isSecret)),
    ...requests,
  ];
}
