// Spaces and limits the saved copies of a cluster by their size. Taking one costs time in proportion to its size, so at
// a fixed spacing a large cluster would spend more time copying itself than running.

/** At this many bytes for each record in between, taking copies is about a fifth of the work. */
const BYTES_PER_RECORD = 80;

/** The number of records to leave after a copy of this size, which is at least `fewest`. */
export const spacingAfter = (bytes: number, fewest: number): number =>
  Math.max(fewest, bytes / BYTES_PER_RECORD);

/** Returns the newest copies whose sizes add up to at most `bytesMax`. The very newest stays even if it is larger. */
export function newestWithin<Copy>(
  copies: readonly Copy[],
  bytesMax: number,
  bytesOf: (copy: Copy) => number,
): Copy[] {
  let total = 0;
  const lastDropped = copies.findLastIndex((copy) => (total += bytesOf(copy)) > bytesMax);
  return copies.slice(Math.min(lastDropped + 1, copies.length - 1));
}
