// Defines the errors (refusals) that the lab returns. `kind` is a stable code for programs, while `reason` is for
// people and may be reworded.

import type { JournalKind } from '../../projections/topics/journal/journal-sentences.ts';
import type { CommandRefusal } from '../../sim/commands/refusal.ts';

export type RefusalKind =
  /** The cluster's state or the command's arguments do not allow the command. */
  | CommandRefusal['kind']
  /** PD received the command and refused it. `detail` says why. */
  | 'pd-refused'
  /** The client has no paused commit for `continue` to resume. */
  | 'no-held-commit'
  // The input could not be parsed.
  | 'bad-line'
  | 'bad-command'
  | 'bad-input'
  | 'not-a-link'
  | 'link-cut-off'
  | 'link-damaged'
  | 'link-format'
  // A size or count limit was exceeded.
  | 'key-too-long'
  | 'value-too-large'
  | 'too-many-regions'
  | 'recording-full'
  | 'time-limit'
  | 'link-too-long'
  | 'too-many-histories'
  | 'storage-full'
  // Virtual time could not be advanced as requested.
  | 'timed-out'
  | 'canceled'
  | 'not-paced'
  | 'nothing-runs'
  // An undo, comparison, one-click action or history operation is not possible.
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
  // The current state of the page or the playground does not allow the request.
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

/** Builds an error that applies to a whole line or command. `at` is the virtual time in milliseconds. */
export const lineRefused = (
  { kind, reason }: Pick<Refused, 'kind' | 'reason'>,
  at: number,
): LineRefused => ({ ok: false, kind, reason, from: null, to: null, at });

/** Removes the position and time from a refusal, for a caller that did not pass a line. */
export const withoutPlace = ({ from: _from, to: _to, at: _at, ...refused }: LineRefused): Refused =>
  refused;
