// Answers why a store voted as it did, the last time that it was asked.

import { t } from '../../language/translate.ts';
import { peerName } from '../cluster/region.ts';
import {
  isOf,
  latest,
  newest,
  withId,
  type Asked,
  type Member,
  type RecordOf,
} from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import { answer, decided, decisive, explained, isWhole, unexplained, type Root } from './cause.ts';
import { message } from './events.ts';
import type { Explanation } from './explanation.ts';
import { explain } from './topic-brief.ts';

export function whyVote(asked: Asked, member: Member): Explanation {
  const { region } = member;
  const store = nodeName(member.store);
  const record = latest<RecordOf<'raft/voted' | 'raft/vote-ignored'>>([
    newest(asked, 'raft/voted', isOf(member)),
    newest(asked, 'raft/vote-ignored', isOf(member)),
  ]);
  if (record === null) {
    const never = t('{store} has not answered any request for its vote in Region {region}.', {
      store,
      region,
    });
    return explain(asked, {
      question: t('Why has {store} not voted?', { store }),
      answer: isWhole(asked) ? answer(null, never) : unexplained(asked, null),
    });
  }
  const { event, at } = record;
  const { term } = event;
  const candidate = peerName(asked.world, region, event.candidate);
  const isGranted = event.type === 'raft/voted' && event.granted;
  const ignored = t('{store} ignored {candidate}’s vote request for term {term}', {
    store,
    candidate,
    term,
  });
  const verdict =
    event.type === 'raft/voted'
      ? voteAnswer(asked, { ...record, event })
      : decided(record, ignored, event.verdict);
  // A vote answers a request, so its causes are the candidate's.
  const request = withId(asked, 'network/sent', record, record.cause);
  return explain(asked, {
    question: isGranted
      ? t('Why did {store} vote for {candidate}?', { store, candidate })
      : t('Why did {store} not vote for {candidate}?', { store, candidate }),
    effect: isGranted
      ? t('{store} voted for {candidate}', { store, candidate })
      : t('{store} did not vote for {candidate}', { store, candidate }),
    answer: explained(verdict, () => (request === null ? [] : message(asked, request))),
    isDecided: true,
    region,
    claims: [
      {
        type: 'voted',
        region,
        store: member.store,
        candidate: event.candidate,
        term,
        isGranted,
        at,
      },
    ],
  });
}

export function voteAnswer({ world }: Asked, voted: RecordOf<'raft/voted'>): Root {
  const { region, term, pre: isPre, granted, verdicts } = voted.event;
  const store = nodeName(voted.id.node);
  const candidate = peerName(world, region, voted.event.candidate);
  const statement = granted
    ? t(
        '{isPre, select, true {{store} granted a pre-vote to {candidate} in term {term}} other {{store} voted for {candidate} in term {term}}}',
        { isPre, store, candidate, term },
      )
    : t(
        '{isPre, select, true {{store} refused {candidate} a pre-vote in term {term}} other {{store} refused to vote for {candidate} in term {term}}}',
        { isPre, store, candidate, term },
      );
  return decided(voted, statement, decisive(verdicts, granted));
}
