// Finds the independent mistakes in a draft's fields. The reader stops at its first problem, so that field is renamed, moved
// or replaced by a stand-in, and the draft is read again. A problem that may come from a stand-in is not reported.

import { isCollection, isMap, isScalar, type Document, type Pair, YAMLMap } from 'yaml';
import { closestWord } from '../base/closest-word.ts';
import {
  fieldOf,
  problemWords,
  type FieldPath,
  type FieldProblem,
} from '../lab/syntax/field-path.ts';
import { unknownField } from '../lab/syntax/schema-problem.ts';
import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { CLIENTS_MAX, STORES_AT_START } from '../sim/cluster-config.ts';
import { fieldsUnder } from './scene-fields.ts';
import { SCENE_FORMAT, WITHHELD, type Scene } from './scene-format.ts';
import { adviceFor, readScene } from './scene-reader.ts';
import { offsetOf } from './yaml-text.ts';

const LARGEST = { stores: STORES_AT_START, clients: CLIENTS_MAX, pds: 5, accounts: ['ann'] };

/** A field without a stand-in is removed. If it is required, what contains it goes next. */
function standIn(path: FieldPath, id: string): unknown {
  const [list = '', key = ''] = ['', ...path].slice(-2);
  if (/^(?:id|title|say|question|text|label|task|solved)$/.test(String(key))) return id;
  const goal = { text: id, when: 'true' };
  const items = {
    script: { id, say: id },
    options: { id, text: id },
    do: 'heal',
    expect: 'true',
    highlight: 'pd',
    steer: { hold: { kind: 'all' } },
    goals: goal,
    never: goal,
    allow: 'heal',
    solution: [],
    wrong: [],
  };
  const fields = {
    ...LARGEST,
    format: SCENE_FORMAT,
    seed: 1,
    cluster: LARGEST,
    answer: WITHHELD,
    when: 'true',
    goals: [goal],
    allow: ['heal'],
    solution: [[]],
  };
  return typeof key === 'number' ? fieldOf(items, list) : fieldOf(fields, key);
}

/** These fields do not change what the cluster does in the script. */
const ONLY_SHOWN =
  /^(?:format|id|title|minutes|picture|show|challenge|say|highlight|expect|ask|action|try)$/;

/** Beginners guess these names, and no spelling leads from them to the right ones. */
const MEANT = new Map(
  Object.entries({ steps: 'script', wait: 'until', run: 'do', commands: 'do' }),
);

const UNNAMED = 'unnamed-by-loom-';

const isWithin = (path: FieldPath, outer: FieldPath): boolean =>
  outer.every((key, i) => path[i] === key);

const knownAt = (path: FieldPath): string[] =>
  Object.keys(fieldsUnder(path.findLast((key) => typeof key === 'string') ?? ''));

const nameOf = ({ key }: Pair): string => String(isScalar(key) ? key.value : key);

/** A field, with its name and value as one text. */
interface Written {
  readonly path: FieldPath;
  readonly text: string;
}

/** Whether a field may be refused only because another one was lost. */
function dependsOn({ path, text }: Written, lost: Written): boolean {
  const from = lost.path.join('.');
  const to = path.join('.');
  const isInStep = isWithin(path, lost.path.slice(0, 2));
  const gives = (name: string): boolean => lost.text.split(/\W+/).includes(name);
  const mayBind = !/\.(?:do|until|expect|say|title|highlight|ask|action)\b/.test(from);
  return (
    isWithin(path, lost.path) ||
    // A list whose items are all of the wrong kind is one mistake.
    (/(?:solution|wrong|options)\.\d+$/.test(to) &&
      path.length === lost.path.length &&
      isWithin(path, lost.path.slice(0, -1))) ||
    (from.endsWith('picture') && (/show|\.try$|\.on$/.test(to) || text.includes('mark:'))) ||
    (/^script\.\d+(?:\.id)?$/.test(from) && /\.(?:from|step)$/.test(to)) ||
    (isInStep && from.endsWith('.ask.rule') && to.endsWith('.decidedBy')) ||
    (isInStep && /\.options\.\d+(?:\.id)?$/.test(from) && to.endsWith('.answer')) ||
    (isInStep && from.endsWith('.ask') && to.endsWith('.try')) ||
    (isInStep && from.endsWith('.do') && to.endsWith('.action')) ||
    (mayBind && (text.match(/(?<=\$)\w+/g) ?? []).some(gives)) ||
    [...lost.text.matchAll(/(\w+) (s\d+)/g)].some(
      ([, verb = '', store = '']) => closestWord(verb, ['join']) !== null && text.includes(store),
    )
  );
}

interface Found {
  readonly offset: number;
  /** It names its field, because a line may have several, or lack the one that is meant. */
  readonly message: string;
  /** The message with the field's whole path. */
  readonly words: string;
}

export class DraftFields {
  readonly found: Found[] = [];
  readonly #document: Document.Parsed;
  readonly #lost: Written[] = [];

  constructor(document: Document.Parsed) {
    this.#document = document;
  }

  /** Returns the scene with its stand-ins, or null if so many readings do not lead to one. */
  read(most: number): Scene | null {
    for (let round = 0; round < most; round++) {
      const read = readScene(this.#document.toJS());
      if (read.ok) return read.scene;
      const path = this.#placeOf(read.problem.path);
      if (this.#nestFields(path.slice(0, -1)) || this.#moveField(path)) continue;
      this.report({ ...read.problem, path });
      if (!this.#replace(path)) break;
    }
    return null;
  }

  report(problem: FieldProblem): void {
    const { path, message } = problem;
    if (this.#lost.some((lost) => dependsOn(this.#written(path), lost))) return;
    // A field's name may be a line above its value.
    const key = this.#mapAt(path.slice(0, -1))?.items.find(
      (pair) => nameOf(pair) === path.at(-1),
    )?.key;
    const isAbove = isScalar(key) && isCollection(this.#document.getIn(path));
    const offset = (isAbove ? key.range?.[0] : offsetOf(this.#document, path)) ?? 0;
    const data: unknown = this.#document.toJS({
      reviver: (_, value) =>
        typeof value === 'string' && value.startsWith(UNNAMED) ? null : value,
    });
    const field = path.filter((each) => typeof each === 'string').slice(-1);
    this.found.push({
      offset,
      message: problemWords({ path: field, message }, null),
      words: problemWords(problem, data),
    });
  }

  /** The steps that play as their author meant them, without the questions that have lost a part. */
  intactSteps({ script }: Scene): Scene['script'] {
    const ends = this.#lost.map(({ path: [top, step, field] }) => {
      const name = String(top === 'script' ? field : top);
      if (ONLY_SHOWN.test(name) || adviceFor(name) !== null) return Infinity;
      return top === 'script' ? Number(step) : 0;
    });
    return script.slice(0, Math.min(...ends)).map((step, i) => {
      const hasLost = this.#lost.some(({ path }) => isWithin(path, ['script', i, 'ask']));
      return hasLost ? { ...step, ask: null } : step;
    });
  }

  /** The reader blames the file for a missing format, and the cluster for a setting. It takes a single line for a list. */
  #placeOf(path: FieldPath): FieldPath {
    if (path.length === 0) return ['format'];
    if (this.#document.hasIn([...path, 'config'])) return [...path, 'config'];
    const outer = path.slice(0, -1);
    return isCollection(this.#document.getIn(outer)) ? path : this.#placeOf(outer);
  }

  #written(path: FieldPath): Written {
    return { path, text: JSON.stringify([path.at(-1), this.#document.getIn(path)]) };
  }

  #mapAt(path: FieldPath): YAMLMap | null {
    const node = this.#document.getIn(path);
    return isMap(node) ? node : null;
  }

  /** The fields that are written here and belong elsewhere or nowhere. */
  #strangersAt(path: FieldPath): string[] {
    const known = knownAt(path);
    const names = known.length === 0 ? [] : (this.#mapAt(path)?.items.map(nameOf) ?? []);
    return names.filter((name) => ![...known, 'hi'].includes(name) && adviceFor(name) === null);
  }

  /** Fields that lack their heading, such as `question` and `options` without `ask`, are one mistake. */
  #nestFields(here: FieldPath): boolean {
    const field = here.length === 0 ? 'cluster' : 'ask';
    const path = [...here, field];
    const names = this.#strangersAt(here).filter((name) => knownAt(path).includes(name));
    const isFree = knownAt(here).includes(field) && !this.#document.getIn(path);
    if (!isFree || names[0] === undefined) return false;
    const message = t('is in the wrong place. Indent {names} under a line `{field}:`.', {
      names: series(names),
      field,
    });
    this.report({ path: [...here, names[0]], message });
    this.#document.setIn(path, new YAMLMap());
    for (const name of names) {
      this.#document.setIn([...path, name], this.#document.getIn([...here, name], true));
      this.#document.deleteIn([...here, name]);
    }
    return true;
  }

  /** A field with a wrong name or indent is one mistake, though it is both unknown here and missing there. */
  #moveField(path: FieldPath): boolean {
    const here = path.slice(0, -1);
    const name = String(path.at(-1));
    const isMissing = !this.#document.hasIn(path);
    const strangers = this.#strangersAt(here);
    const spelled = (typed: string) => closestWord(MEANT.get(typed) ?? typed, knownAt(here));
    const outer = here.slice(0, typeof here.at(-1) === 'number' ? -2 : -1);
    const misplaced = [outer, ...knownAt(here).map((field) => [...here, field])].some((other) => {
      const [from, to] = isMissing ? [other, here] : [here, other];
      const beside = this.#mapAt(to)?.items.map(nameOf)[0] ?? '';
      const says = t('is in the wrong place. Put it beside `{field}`.', { field: beside });
      return this.#move([...from, name], [...to, name], says);
    });
    if (misplaced) return true;
    if (!isMissing) {
      const meant = spelled(name) ?? '';
      return this.#move(path, [...here, meant], unknownField(meant));
    }
    // Among several unknown fields, the longest is the likeliest to hold a text or a list.
    const size = (typed: string): number => this.#written([...here, typed]).text.length;
    const [typed = ''] = strangers
      .filter((each) => (spelled(each) ?? name) === name)
      .toSorted((a, b) => size(b) - size(a));
    const says = t('is not a field here, and `{field}` is missing. Write that instead.', {
      field: name,
    });
    return this.#move([...here, typed], path, says);
  }

  /** Moves an unknown field to where such a field is known and absent, and returns whether it could. */
  #move(from: FieldPath, to: FieldPath, message: string): boolean {
    const name = String(to.at(-1));
    const target = this.#mapAt(to.slice(0, -1));
    const isFree = target?.has(name) === false && knownAt(to.slice(0, -1)).includes(name);
    const isStranger = this.#strangersAt(from.slice(0, -1)).includes(String(from.at(-1)));
    if (!isFree || !isStranger || this.#lost.some(({ path }) => isWithin(to, path))) return false;
    this.report({ path: from, message });
    target.set(name, this.#document.getIn(from, true));
    this.#document.deleteIn(from);
    // Between braces, a field without its colon is one long name without a value.
    return (target.get(name) ?? null) !== null || this.#replace(to);
  }

  #replace(path: FieldPath): boolean {
    if (path.length === 0) return false;
    const outer = path.slice(0, -1);
    const key = path.at(-1);
    const isItem = typeof key === 'number';
    const isKnown = isItem || knownAt(outer).includes(String(key));
    const value = isKnown ? standIn(path, UNNAMED + this.#lost.length) : undefined;
    // Removing an item would renumber those after it.
    if (this.#lost.some((lost) => isWithin(path, lost.path)) || (isItem && value === undefined))
      return this.#replace(outer);
    this.#lost.push(this.#written(path));
    if (value === undefined) this.#document.deleteIn(path);
    else this.#document.setIn(path, this.#document.createNode(value));
    return true;
  }
}
