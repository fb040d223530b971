// Memoization for pure functions of a string.

const KEPT = 256;

/** A pure function that keeps its latest answers, and starts over when it has too many. Callers share an answer and never change it. */
export function remembering<T>(work: (text: string) => T): (text: string) => T {
  const answers = new Map<string, T>();
  return (text) => {
    const known = answers.get(text);
    if (known !== undefined) return known;
    if (answers.size === KEPT) answers.clear();
    const answer = work(text);
    answers.set(text, answer);
    return answer;
  };
}

/** A text that has been a key is the very one in the source code, so comparing the two reads no letters. */
export const interned = remembering((text) => Object.keys({ [text]: 0 })[0] ?? text);
