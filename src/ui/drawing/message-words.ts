// The words beside a message: what it is, and when it arrives or why it never will.

import { t } from '../../language/translate.ts';
import type { Flight } from '../../projections/state/messages.ts';
import type { Micros } from '../../tikv/ids.ts';
import { doomWords } from '../../projections/network/loss-words.ts';
import { commas } from '../../projections/state/format.ts';
import { messageLabel } from '../../projections/network/message-label.ts';
import { stopwatch } from './words.ts';
import { remainsOf } from './message-path.ts';

/** A tombstone's answer is drawn like a rejected append, but it says something else. */
const isOfTombstone = (message: Flight['message']): boolean =>
  message.type === 'raft' && message.isTombstone === true;

/** First line where space is short: `42`, `36 to 39`, `has 42`; null where the mark alone says enough. */
export function shortLabel(flight: Flight): string | null {
  if (isOfTombstone(flight.message)) return messageLabel(flight.message);
  if (flight.message.type === 'raft') {
    const { message } = flight.message;
    const first = message.index + 1;
    if (flight.kind === 'append') {
      if (message.entries.length === 0)
        return t('commit {index, number}', { index: message.commit });
      const last = message.index + message.entries.length;
      return first === last ? commas(first) : `${commas(first)}–${commas(last)}`;
    }
    if (flight.kind === 'append-answer')
      return flight.sign === '−'
        ? t('rejects')
        : t('has {index, number}', { index: message.index });
  }
  if (flight.kind === 'pre-vote') return t('pre-vote');
  if (flight.kind === 'vote') return t('vote?');
  if (flight.kind === 'pre-vote-answer' || flight.kind === 'vote-answer')
    return flight.sign === '−' ? t('no (context: a vote)') : t('yes (context: a vote)');
  if (flight.kind === 'client' || flight.kind === 'client-answer')
    return messageLabel(flight.message);
  return null;
}

/** For somebody who knows nothing yet: `vote for me?`; null where the mark alone says enough. */
export function plainLabel({ kind, sign, message }: Flight): string | null {
  if (kind === 'client' || kind === 'client-answer' || isOfTombstone(message))
    return messageLabel(message);
  const no = sign === '−';
  if (kind === 'pre-vote') return t('would you vote for me?');
  if (kind === 'pre-vote-answer') return no ? t('no (context: a vote)') : t('I would');
  if (kind === 'vote') return t('vote for me');
  if (kind === 'vote-answer') return no ? t('no (context: a vote)') : t('my vote');
  if (kind === 'append') return t('copy this');
  if (kind === 'append-answer') return no ? t('I lack what comes before') : t('I have it');
  if (kind === 'snapshot') return t('take all data');
  return null;
}

/** Second line: `arrives in 19 ms`, or the reason of its doom. */
export function fateLine(flight: Flight, now: Micros): { text: string; doomed: boolean } {
  if (flight.heldAt !== null) return { text: t('held'), doomed: false };
  const doom = doomWords(flight);
  if (doom !== null) return { text: doom, doomed: true };
  const arrives = t('arrives in {time}', { time: stopwatch(remainsOf(flight, now)) });
  const decided = flight.twinOf === null ? flight.moved : 'duplicate';
  if (decided === null) return { text: arrives, doomed: false };
  const text = t(
    '{decided, select, delayed {delayed} hurried {hurried} released {released} other {duplicate}}: {arrives}',
    { decided, arrives },
  );
  return { text, doomed: false };
}
