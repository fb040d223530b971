// Types for code that handles an object field by field, so that a newly added field causes a compile error instead of
// being silently dropped.

/** Unlike `keyof`, this includes the fields that only some members of a union have. */
type Field<T> = T extends unknown ? keyof T : never;

type Words<Text> = Text extends `${infer First} ${infer Rest}` ? First | Words<Rest> : Text;

type Unlisted<T, Names> = Exclude<Field<T>, Words<Names>>;

/** Evaluates to `T`, but compiles only if the space-separated `Names` lists every field of `T`. */
export type AllFields<
  T extends Record<Unlisted<T, Names>, 'handled here, and listed'>,
  Names extends string,
> = T;

/** `T` with every optional field required, at any depth. Code that builds one cannot forget a field. */
export type DeepRequired<T> = T extends object ? { [K in keyof T]-?: DeepRequired<T[K]> } : T;

/** The names of the fields that are not optional. */
export type RequiredField<T> = { [K in keyof T]-?: object extends Pick<T, K> ? never : K }[keyof T];
