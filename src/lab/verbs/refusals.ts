// Defines the errors (refusals) that the lab returns. `kind` is a stable code for programs, while `reason` is for people
// and may be reworded.

import type { JournalKind } from '../../projections/topics/journal/journal-sentences.ts';
import type { CommandRefusal } from '../../sim/commands/refusal.ts';

export type RefusalKind =
  /** The cluster's state or the command's arguments do not allow the command. */
  | CommandRefusal['kind']
  /** PD received the command and refused it. `detail` says why. */
  | 'pd-refused'
  /** The client has no commit that waits for `continue`. */
  | 'no-held-commit'
  // The input cannot be read.
  | 'bad-line'
  | 'bad-command'
  | 'bad-input'
  | 'not-a-link'
  | 'link-cut-off'
  | 'link-damaged'
  | 'link-format'
  // A limit is reached.
  | 'key-too-long'
  | 'value-too-large'
  | 'too-many-regions'
  | 'recording-full'
  | 'time-limit'
  | 'link-too-long'
  | 'too-many-histories'
  | 'storage-full'
  // Time did not move as far as it was asked to.
  | 'timed-out'
  | 'canceled'
  | 'not-paced'
  | 'nothing-runs'
  // The history cannot be changed or compared like that.
  | 'nothing-to-undo'
  | 'cannot-undo'
  | 'cannot-compare'
  | 'cannot-try'
  | 'no-such-history'
  | 'no-such-moment'
  | 'history-is-live'
  | 'other-cluster'
  | 'replay-differs'
  | 'damaged-data'
  // The page or the playground cannot do it.
  | 'challenge-forbids'
  | 'no-cluster'
  | 'open-elsewhere'
  | 'newer-data'
  | 'cannot-start'
  | 'nothing-damaged'
  | 'watch-only'
  | 'disconnected'
  | 'bug';

export interface Refused {
  readonly ok: false;
  readonly kind: RefusalKind;
  readonly reason: string;
  readonly detail?: JournalKind;
}

/** `from` and `to` mark the offending characters. They are null if the error concerns the whole line. */
export interface LineRefused extends Refused {
  readonly from: number | null;
  readonly to: number | null;
  readonly at: number;
}

/** Refuses a whole line or command at this time, in milliseconds. */
export const lineRefused = (
  { kind, reason }: Pick<Refused, 'kind' | 'reason'>,
  at: number,
): LineRefused => ({ ok: false, kind, reason, from: null, to: null, at });

/** Removes the position and time from a refusal, for a caller that did not pass a line. */
export const withoutPlace = ({ from: _from, to: _to, at: _at, ...refused }: LineRefused): Refused =>
  refused;
