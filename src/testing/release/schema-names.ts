// Lists the fields that a Valibot schema accepts, and their enumerated values.

/** Valibot's schemas and actions keep their nested schemas and their values in these members. */
interface SchemaNode {
  readonly type: string;
  readonly pipe?: readonly SchemaNode[];
  readonly entries?: Readonly<Record<string, SchemaNode>>;
  readonly wrapped?: SchemaNode;
  readonly item?: SchemaNode;
  readonly items?: readonly SchemaNode[];
  readonly value?: SchemaNode;
  readonly options?: readonly unknown[];
  readonly literal?: unknown;
  readonly getter?: (input: unknown) => SchemaNode;
}

/** A lazy schema depends on the shape of its input, so it is evaluated for each shape. */
const SHAPES: readonly unknown[] = ['', [], {}];

/** Returns paths such as `script.ask.rule` and `cluster.pds=3`. A `*` represents a key that the author chooses. */
export function schemaNames(schema: object, path = ''): string[] {
  const {
    type,
    pipe,
    entries = {},
    wrapped,
    item,
    items = [],
    value,
    options = [],
    literal,
    getter,
  } = schema as SchemaNode;
  if (pipe !== undefined) return pipe.flatMap((each) => schemaNames(each, path));
  if (type === 'literal') return [`${path}=${String(literal)}`];
  if (type === 'picklist') return options.map((option) => `${path}=${String(option)}`);
  if (type === 'record' && value !== undefined) return schemaNames(value, `${path}.*`);
  const nested = [wrapped, item, ...items, ...options, ...SHAPES.map((shape) => getter?.(shape))];
  return [
    ...nested.flatMap((each) => (each ? schemaNames(each, path) : [])),
    ...Object.entries(entries).flatMap(([name, entry]) => {
      const field = path === '' ? name : `${path}.${name}`;
      return [field, ...schemaNames(entry, field)];
    }),
  ];
}
