// Memoization for pure functions of a string.

const CACHE_SIZE = 256;

/** Memoizes a pure function, clearing the cache when it is full. Results are shared, so callers must not modify them. */
export function memoizeByText<T>(compute: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    const cached = cache.get(text);
    if (cached !== undefined) return cached;
    if (cache.size === CACHE_SIZE) cache.clear();
    const result = compute(text);
    cache.set(text, result);
    return result;
  };
}

/** Using a string as a property key interns it, so comparing it with a literal is just a pointer comparison. */
export const interned = memoizeByText((text) => Object.keys({ [text]: 0 })[0] ?? text);
