// Lets tests run a sample of their combinations, or all of them with LOOM_MATRIX=all. (testing.md#samples)

export const isWholeMatrix: boolean = process.env['LOOM_MATRIX'] === 'all';

export const sampled = <T>(few: T, all: T): T => (isWholeMatrix ? all : few);

/** Returns every nth item, starting with the first, or all items if LOOM_MATRIX=all. */
export const everyNth = <T>(n: number, all: readonly T[]): T[] =>
  all.filter((_, i) => isWholeMatrix || i % n === 0);
