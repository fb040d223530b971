// Why a file or a link gave no work to grade.

import type { Read } from '../../lab/recording/recording-format.ts';

export interface Unread {
  readonly ok: false;
  /** `nothing`: it is intact, but has no work in it that Loom reads. `assignment`: it is the assignment itself. */
  readonly kind: 'cut' | 'damaged' | 'picture' | 'nothing' | 'assignment';
  /** It is a function because the page shows it in the reader's language, and a saved table has it in English. */
  readonly reason: () => string;
}

export type Reading<T> = ({ readonly ok: true } & T) | Unread;

export const unread = (kind: Unread['kind'], reason: () => string): Unread => ({
  ok: false,
  kind,
  reason,
});

/** Runs a reader of links or recordings. Those word a failure at once, so its reason reads again. */
export function reading<T>(reader: () => Read<T>): Reading<T> {
  const read = reader();
  if (read.ok) return read;
  return unread(read.kind === 'link-cut-off' ? 'cut' : 'damaged', () => {
    const again = reader();
    return again.ok ? '' : again.reason;
  });
}
