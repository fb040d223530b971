// Describes the fields that a value in a condition can have, so that typos are found before the condition runs.

/** `0` has no fields (a number, a string or a list of those), null may have any fields, and `[shape]` is a list. */
export type Shape = 0 | null | readonly [Shape] | { readonly [field: string]: Shape };
