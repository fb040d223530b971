// Explanations of TiKV's protocol fields, for the selection details in the side panel.

import { perLanguage, t } from '../../../language/translate.ts';
import { field, type Field, type FactCell } from './facts.ts';

const meanings = perLanguage((): Readonly<Record<string, string>> => ({
  term: t('The sender’s term. In a pre-vote, the term that it would start.'),
  log_term: t(
    'The term of the entry at index. The receiver’s entry there must have the same term.',
  ),
  index: t('The entry before the new ones, or the last entry that an answer is about.'),
  commit: t('The sender’s commit index.'),
  commit_term: t('The term of the entry at the commit index.'),
  reject_hint: t('The last index where both logs may still match.'),
  request_snapshot: t(
    'The follower asks for a snapshot up to this index. 0 means that it does not.',
  ),
  context: t('The answer returns it unchanged, so that the sender knows which read was confirmed.'),
  priority: t('A peer does not vote for one with a lower priority.'),
  chunk: t('Chunk 0 is the Raft message. The others carry the data.'),
  conf_ver: t('Grows with every membership change, so that stores recognize outdated messages.'),
  version: t(
    'Grows with every split or merge, so that stores reject requests for the old borders.',
  ),
  start_ts: t('The transaction reads the data as of this timestamp.'),
  commit_ts: t('Reads from this timestamp on see the writes.'),
  primary: t('The key that decides the whole transaction: it commits when this key does.'),
}));

/** Builds a field, with its explanation if it has one. `path` may be nested, as in `region_epoch.conf_ver`. */
export const protoField = (path: string, value: FactCell): Field =>
  field(path, value, meanings()[path.slice(path.lastIndexOf('.') + 1)]);
