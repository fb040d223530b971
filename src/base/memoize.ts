// Memoization for pure functions of a string.

const CACHE_SIZE = 256;

/** Memoizes a pure function, clearing the cache when it is full. Results are shared, so callers must not modify them. */
export function memoizeByText<T>(work: (text: string) => T): (text: string) => T {
  const answers = new Map<string, T>();
  return (text) => {
    const known = answers.get(text);
    if (known !== undefined) return known;
    if (answers.size === CACHE_SIZE) answers.clear();
    const answer = work(text);
    answers.set(text, answer);
    return answer;
  };
}

/** Using a string as a property key interns it, so comparing it with a literal is just a pointer comparison. */
export const interned = memoizeByText((text) => Object.keys({ [text]: 0 })[0] ?? text);
