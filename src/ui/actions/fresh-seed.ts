// A random seed that is short enough to read out and type.

export const freshSeed = (): number => Math.floor(Math.random() * 10_000);
