// What is known of a value before a condition runs.

/** `0`: it has no fields, like a number, a text or a list of them. Null: it may have any. `[shape]`: a list. */
export type Shape = 0 | null | readonly [Shape] | { readonly [field: string]: Shape };
