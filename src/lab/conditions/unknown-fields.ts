// Finds references to nonexistent fields and events in a condition. They evaluate to null, so a typo would silently flip
// the result. The check is static, so it also covers untaken branches and predicates over empty lists.
// A `Shape` lists a value's fields: `0` has none, null may have any, `[shape]` is a list, and an object is a record.

import { assertNever } from '../../base/assert.ts';
import { closestWord } from '../../base/closest-word.ts';
import type { ArgumentNode, Expression } from '../../base/expression.ts';
import { paragraph, t } from '../../language/translate.ts';
import { series, suggestion } from '../../projections/state/format.ts';
import { MATH_FUNCTIONS } from './math-functions.ts';
import type { Shape } from './shape.ts';
import { EVENT_SHAPES, FUNCTION_SHAPES } from './shapes.ts';

export type Scope = ReadonlyMap<string, Shape>;

/** Returns the condition's result shape and a message for each unknown name. `scope` holds the variables in scope. */
export function unknownFields(
  expression: Expression,
  text: string,
  scope: Scope,
): { readonly shape: Shape; readonly problems: readonly string[] } {
  const checker = new ShapeChecker(text);
  return { shape: checker.shape(expression, scope), problems: [...checker.problems] };
}

const isList = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape);
function itemOf(shape: Shape): Shape {
  if (isList(shape)) return shape[0];
  return shape === 0 ? 0 : null;
}

function union(a: Shape, b: Shape): Shape {
  if (a === null || b === null) return null;
  if (a === 0 || b === 0 || a === b) return a === 0 ? b : a;
  if (isList(a) || isList(b)) return isList(a) && isList(b) ? [union(a[0], b[0])] : null;
  const shared = Object.keys(a).filter((field) => Object.hasOwn(b, field));
  const merged = shared.map((field) => [field, union(a[field] ?? null, b[field] ?? null)] as const);
  return { ...a, ...b, ...Object.fromEntries(merged) };
}

const JOURNAL_FUNCTIONS: ReadonlySet<string> = new Set(['seen', 'count', 'first', 'last', 'ev']);
const WITHOUT_FIELDS: ReadonlySet<string> = new Set([
  'leader',
  'leaders',
  'quiet',
  'position',
  'broken',
  'ruleOff',
  ...Object.keys(MATH_FUNCTIONS),
]);

class ShapeChecker {
  readonly problems = new Set<string>();
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  shape(node: Expression, scope: Scope): Shape {
    const visit = (inner: Expression) => this.shape(inner, scope);
    switch (node.type) {
      case 'literal':
        return 0;
      case 'list':
        return [node.items.map(visit).reduce(union, 0)];
      case 'name':
        return scope.get(node.name) ?? (node.name === 'now' ? 0 : null);
      case 'member':
        return this.#member(node, visit(node.of));
      case 'unary':
        visit(node.operand);
        return 0;
      case 'binary': {
        const left = visit(node.left);
        const right = visit(node.right);
        return ['&&', '||', '??'].includes(node.operator) ? union(left, right) : 0;
      }
      case 'choice':
        visit(node.condition);
        return union(visit(node.then), visit(node.otherwise));
      case 'call':
        return this.#call(node, scope);
      case 'method':
        return this.#method(node, scope);
    }
    return assertNever(node);
  }

  /** `item` is the shape of a predicate's parameter. */
  #arguments(args: readonly ArgumentNode[], item: Shape, scope: Scope): Shape[] {
    return args.map((each) =>
      each.type === 'arrow'
        ? this.shape(each.body, new Map(scope).set(each.parameter, item))
        : this.shape(each, scope),
    );
  }

  #call({ name, args }: Expression & { type: 'call' }, scope: Scope): Shape {
    const event = JOURNAL_FUNCTIONS.has(name) ? this.#event(args[0]) : null;
    this.#arguments(args, event, scope);
    if (name === 'first' || name === 'last') return event;
    if (name === 'ev') return [event];
    if (JOURNAL_FUNCTIONS.has(name) || WITHOUT_FIELDS.has(name)) return 0;
    return FUNCTION_SHAPES[name] ?? null;
  }

  #event(type: ArgumentNode | undefined): Shape {
    if (type?.type !== 'literal' || typeof type.value !== 'string') return null;
    if (Object.hasOwn(EVENT_SHAPES, type.value))
      return union({ node: 0, n: 0, t: 0 }, EVENT_SHAPES[type.value] ?? null);
    const near = closestWord(type.value, Object.keys(EVENT_SHAPES));
    const remedy = near === null ? t('The manual lists all events.') : suggestion(near, []);
    this.problems.add(
      paragraph([t('There is no event `{event}`.', { event: type.value }), remedy]),
    );
    return null;
  }

  #method({ of, name, args }: Expression & { type: 'method' }, scope: Scope): Shape {
    const list = this.shape(of, scope);
    const [result = null] = this.#arguments(args, itemOf(list), scope);
    if (name === 'map') return [result];
    if (name === 'find' || name === 'at') return itemOf(list);
    return name === 'filter' || name === 'sort' || name === 'slice' ? list : 0;
  }

  #member({ of, field }: Expression & { type: 'member' }, shape: Shape): Shape {
    if (shape === null) return null;
    const missing = t('`{expression}` has no field `{field}`.', {
      expression: this.#text.slice(of.from, of.to).slice(0, 80),
      field,
    });
    if (shape === 0 || isList(shape)) {
      if (field === 'length') return 0;
      if (/^\d+$/.test(field)) return itemOf(shape);
      const remedy =
        shape === 0
          ? t('It is not a record.')
          : t('It is a list: use `.length`, `.at(0)` or `.some(…)`.');
      this.problems.add(paragraph([missing, remedy]));
      return null;
    }
    if (Object.hasOwn(shape, field)) return shape[field] ?? null;
    const near = closestWord(field, Object.keys(shape));
    const fields = t('Its fields are {fields}.', { fields: series(Object.keys(shape)) });
    this.problems.add(paragraph([missing, near && suggestion(near, []), fields]));
    return null;
  }
}
