// Dispatches on a union's `type` field through a table of handlers. A missing handler is a compile error.

type Typed = { readonly type: string };

export type ByType<Union extends Typed, Result, Rest extends readonly unknown[] = []> = {
  readonly [Type in Union['type']]: (
    value: Union & { readonly type: Type },
    ...rest: Rest
  ) => Result;
};

/** Calls the handler for the value's type. The cast is needed because TypeScript cannot correlate handler and value. */
export const byType = <Union extends Typed, Result, Rest extends readonly unknown[]>(
  table: ByType<Union, Result, Rest>,
  value: Union,
  ...rest: Rest
): Result =>
  (table as Readonly<Record<string, unknown>> as Record<string, (...all: unknown[]) => Result>)[
    value.type
  ]!(value, ...rest);
