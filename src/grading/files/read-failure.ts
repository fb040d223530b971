// Describes why a submitted file or link contained no work to grade.

import type { Read } from '../../lab/recording/recording-format.ts';

export interface ReadFailure {
  readonly ok: false;
  /**
   * `nothing` means that the file is intact but contains no readable work. `assignment` means that the student sent back
   * the assignment instead of their work.
   */
  readonly kind: 'cut' | 'damaged' | 'picture' | 'nothing' | 'assignment';
  /** Returns the message. It is a function because the page shows it in the user's language, while exports use English. */
  readonly reason: () => string;
}

export type SubmissionRead<T> = ({ readonly ok: true } & T) | ReadFailure;

export const readFailure = (kind: ReadFailure['kind'], reason: () => string): ReadFailure => ({
  ok: false,
  kind,
  reason,
});

/** Runs a link or recording parser. Its errors come already translated, so `reason` reparses to get the current language. */
export function tryRead<T>(reader: () => Read<T>): SubmissionRead<T> {
  const read = reader();
  if (read.ok) return read;
  return readFailure(read.kind === 'link-cut-off' ? 'cut' : 'damaged', () => {
    const again = reader();
    return again.ok ? '' : again.reason;
  });
}
