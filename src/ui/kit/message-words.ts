// The words beside a message: what it is, and when it arrives or why it never will.

import type { Flight } from '../../projections/state/messages.ts';
import type { Micros } from '../../tikv/ids.ts';
import { doomWords } from '../../projections/network/loss-words.ts';
import { commas } from '../../projections/state/format.ts';
import { messageLabel } from '../../projections/network/message-label.ts';
import { stopwatch } from './words.ts';
import { remainsOf } from './message-path.ts';

/** First line where space is short: `42`, `36 to 39`, `has 42`; null where the mark alone says enough. */
export function shortLabel(flight: Flight): string | null {
  if (flight.message.type === 'raft') {
    const { message } = flight.message;
    const first = message.index + 1;
    if (flight.kind === 'append') {
      if (message.entries.length === 0) return `commit ${commas(message.commit)}`;
      const last = message.index + message.entries.length;
      return first === last ? commas(first) : `${commas(first)}–${commas(last)}`;
    }
    if (flight.kind === 'append-answer')
      return flight.sign === '−' ? 'rejects' : `has ${commas(message.index)}`;
  }
  if (flight.kind === 'pre-vote') return 'pre-vote';
  if (flight.kind === 'vote') return 'vote?';
  if (flight.kind === 'pre-vote-answer' || flight.kind === 'vote-answer')
    return flight.sign === '−' ? 'no' : 'yes';
  if (flight.kind === 'client' || flight.kind === 'client-answer')
    return messageLabel(flight.message);
  return null;
}

/** For somebody who knows nothing yet: `vote for me?`; null where the mark alone says enough. */
export function plainLabel({ kind, sign, message }: Flight): string | null {
  if (kind === 'client' || kind === 'client-answer') return messageLabel(message);
  const no = sign === '−';
  if (kind === 'pre-vote') return 'would you vote for me?';
  if (kind === 'pre-vote-answer') return no ? 'no' : 'I would';
  if (kind === 'vote') return 'vote for me';
  if (kind === 'vote-answer') return no ? 'no' : 'my vote';
  if (kind === 'append') return 'copy this';
  if (kind === 'append-answer') return no ? 'I lack what comes before' : 'I have it';
  if (kind === 'snapshot') return 'take all data';
  return null;
}

/** Second line: `arrives in 19 ms`, or the reason of its doom. */
export function fateLine(flight: Flight, now: Micros): { text: string; doomed: boolean } {
  if (flight.heldAt !== null) return { text: 'held', doomed: false };
  const doom = doomWords(flight);
  if (doom !== null) return { text: doom, doomed: true };
  const arrives = `arrives in ${stopwatch(remainsOf(flight, now))}`;
  const decided = flight.twinOf === null ? flight.moved : 'duplicate';
  return { text: decided === null ? arrives : `${decided}: ${arrives}`, doomed: false };
}
