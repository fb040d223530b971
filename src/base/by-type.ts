// A table with an entry for each member of a union. A member without an entry does not compile.

type Typed = { readonly type: string };

export type ByType<Union extends Typed, Result, Rest extends readonly unknown[] = []> = {
  readonly [Type in Union['type']]: (
    of: Extract<Union, { readonly type: Type }>,
    ...rest: Rest
  ) => Result;
};

/** Calls the entry for the value's type. The cast is needed because the compiler cannot match the two. */
export const byType = <Union extends Typed, Result, Rest extends readonly unknown[]>(
  table: ByType<Union, Result, Rest>,
  of: Union,
  ...rest: Rest
): Result =>
  (table as Readonly<Record<string, unknown>> as Record<string, (...all: unknown[]) => Result>)[
    of.type
  ]!(of, ...rest);
