// Returns a random seed that is short enough to read aloud and type.

export const freshSeed = (): number =>
  (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % 10_000;
