// Answers why a store voted as it did, the last time that it was asked.

import { t } from '../../language/translate.ts';
import { peerName } from '../cluster/region.ts';
import { isOf, newest, withId, type Asked, type Member } from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import { answer, decided, decisive, explained, isWhole, unexplained } from './cause.ts';
import { causesOf } from './event.ts';
import { explain, type Explanation } from './explanation.ts';

export function whyVote(asked: Asked, member: Member): Explanation {
  const { region } = member;
  const store = nodeName(member.store);
  const voted = newest(asked, 'raft/voted', isOf(member));
  const ignored = newest(asked, 'raft/vote-ignored', isOf(member));
  const record = (ignored?.n ?? -1) > (voted?.n ?? -1) ? ignored : voted;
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
  const result = isGranted ? 'granted' : 'refused';
  const deed = event.type !== 'raft/voted' ? 'ignored' : event.pre ? `pre${result}` : result;
  const statement = t(
    '{deed, select, ignored {{store} ignored {candidate}’s vote request for term {term}} granted {{store} voted for {candidate} in term {term}} refused {{store} refused to vote for {candidate} in term {term}} pregranted {{store} granted a pre-vote to {candidate} in term {term}} other {{store} refused {candidate} a pre-vote in term {term}}}',
    { store, deed, candidate, term },
  );
  const verdict = event.type === 'raft/voted' ? decisive(event.verdicts, isGranted) : event.verdict;
  const claim = { region, store: member.store, candidate: event.candidate, term, isGranted, at };
  // A vote answers a request, so its causes are the candidate's.
  const request = withId(asked, 'network/sent', record, record.cause);
  return explain(asked, {
    question: isGranted
      ? t('Why did {store} vote for {candidate}?', { store, candidate })
      : t('Why did {store} not vote for {candidate}?', { store, candidate }),
    effect: isGranted
      ? t('{store} voted for {candidate}', { store, candidate })
      : t('{store} did not vote for {candidate}', { store, candidate }),
    answer: explained(decided(record, statement, verdict), () =>
      request ? causesOf(asked, request) : [],
    ),
    isDecided: true,
    region,
    claims: [{ type: 'voted', ...claim }],
  });
}
