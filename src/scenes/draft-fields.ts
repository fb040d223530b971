// Finds all independent mistakes in the fields of a lesson draft. `readData` stops at the first problem, so each faulty
// field is renamed, moved or replaced with a placeholder, and the draft is read again. Replaced or removed fields are
// called "lost", and any follow-on errors from them are not reported.

import { isCollection, isMap, isScalar, isSeq, type Document, type Pair, YAMLMap } from 'yaml';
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
import { readData, migrated, type FileData } from './file-format.ts';
import { fieldsUnder } from './scene-fields.ts';
import { SCENE_FORMAT, WITHHELD, type Scene } from './scene-format.ts';
import { SCENE_FILE, adviceFor } from './scene-reader.ts';
import { offsetOf, offsetOfName } from './yaml-text.ts';

const LARGEST_CLUSTER = {
  stores: STORES_AT_START,
  clients: CLIENTS_MAX,
  pds: 5,
  accounts: ['ann'],
};

/**
 * Returns a valid placeholder for a faulty field, or undefined if the field should be removed. If a required field is
 * removed, the next pass replaces or removes its parent.
 */
function placeholderFor(path: FieldPath, id: string): unknown {
  const [list = '', key = ''] = ['', ...path].slice(-2);
  if (/^(?:id|title|say|question|text|label|task|solved)$/.test(String(key))) return id;
  const goal = { text: id, when: 'true' };
  const items = {
    script: { id, say: id },
    options: { id, text: id },
    setup: 'heal',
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
    ...LARGEST_CLUSTER,
    format: SCENE_FORMAT,
    seed: 1,
    cluster: LARGEST_CLUSTER,
    answer: WITHHELD,
    when: 'true',
    goals: [goal],
    allow: ['heal'],
    solution: [[]],
  };
  return typeof key === 'number' ? fieldOf(items, list) : fieldOf(fields, key);
}

/** Matches the fields that do not affect how the cluster behaves while the script plays. */
const DISPLAY_ONLY =
  /^(?:id|title|minutes|picture|show|challenge|say|highlight|expect|ask|action|try)$/;

/** The right names for fields that beginners often guess, where the two are too different for typo detection. */
const COMMON_GUESSES = new Map(
  Object.entries({ steps: 'script', wait: 'until', run: 'do', commands: 'do', text: 'say' }),
);

const PLACEHOLDER_PREFIX = 'unnamed-by-loom-';

const isWithin = (path: FieldPath, outer: FieldPath): boolean =>
  outer.every((key, i) => path[i] === key);

const knownAt = (path: FieldPath): string[] =>
  Object.keys(fieldsUnder(path.findLast((key) => typeof key === 'string') ?? ''));

const nameOf = ({ key }: Pair): string => String(isScalar(key) ? key.value : key);

/** A field's path, and its name and value as JSON. */
interface WrittenField {
  readonly path: FieldPath;
  readonly text: string;
}

/** Whether a problem with a field (at `to`) may just result from replacing or removing the field `lost` (at `from`). */
function dependsOn({ path, text }: WrittenField, lost: WrittenField): boolean {
  const from = lost.path.join('.');
  const to = path.join('.');
  const isInStep = isWithin(path, lost.path.slice(0, 2));
  const mentions = (name: string): boolean => lost.text.split(/\W+/).includes(name);
  const mayBind = !/\.(?:do|until|expect|say|title|highlight|ask|action)\b/.test(from);
  return (
    isWithin(path, lost.path) ||
    // Report a list whose items all have the wrong type as a single mistake.
    (/(?:solution|wrong|options)\.\d+$/.test(to) &&
      path.length === lost.path.length &&
      isWithin(path, lost.path.slice(0, -1))) ||
    // The next cases are fields that refer to the lost one: to its picture, step, rule, option, question or commands.
    (from.endsWith('picture') && (/show|\.try$|\.on$/.test(to) || text.includes('mark:'))) ||
    (/^script\.\d+(?:\.id)?$/.test(from) && /\.(?:from|step)$/.test(to)) ||
    (isInStep && from.endsWith('.ask.rule') && to.endsWith('.decidedBy')) ||
    (isInStep && /\.options\.\d+(?:\.id)?$/.test(from) && to.endsWith('.answer')) ||
    (isInStep && from.endsWith('.ask') && to.endsWith('.try')) ||
    (isInStep && from.endsWith('.do') && to.endsWith('.action')) ||
    // The field uses a `$variable` that the lost field may have defined, or a store that it may have added with `join`.
    (mayBind && (text.match(/(?<=\$)\w+/g) ?? []).some(mentions)) ||
    [...lost.text.matchAll(/(\w+) (s\d+)/g)].some(
      ([, verb = '', store = '']) => closestWord(verb, ['join']) !== null && text.includes(store),
    )
  );
}

interface FieldMistake {
  readonly offset: number;
  /**
   * The error message, prefixed with the field's name. A line number would not be enough, because a line can have
   * several fields, and a missing field has no line.
   */
  readonly message: string;
  /** The message, prefixed with the field's full path. */
  readonly words: string;
}

export class DraftFields {
  readonly found: FieldMistake[] = [];
  readonly #document: Document.Parsed;
  readonly #lost: WrittenField[] = [];
  /** The draft in today's shape, as of this pass. A field under an old name is not in it, and is no mistake. */
  #migrated: FileData = {};

  constructor(document: Document.Parsed) {
    this.#document = document;
  }

  /** Returns the scene with placeholders for its faulty fields, or null if it is still invalid after `maxPasses`. */
  read(maxPasses: number): Scene | null {
    for (let round = 0; round < maxPasses; round++) {
      const data = this.#document.toJS() as FileData;
      const read = readData(SCENE_FILE, data);
      if (read.ok) return read.scene;
      this.#migrated = migrated(SCENE_FILE, data);
      const path = this.#pathToFix(read.problem.path);
      if (this.#nestFields(path.slice(0, -1)) || this.#moveField(path)) continue;
      this.report({ ...read.problem, path });
      if (!this.#replace(path)) break;
    }
    return null;
  }

  report(problem: FieldProblem): void {
    const { path, message } = problem;
    if (this.#lost.some((lost) => dependsOn(this.#fieldAt(path), lost))) return;
    // A list or map may start on the line below its field's name, so report the problem at the name.
    const isAtName = problem.isInName ?? isCollection(this.#document.getIn(path));
    const offset =
      (isAtName ? offsetOfName(this.#document, path) : null) ?? offsetOf(this.#document, path) ?? 0;
    const data: unknown = this.#document.toJS({
      reviver: (_, value) =>
        typeof value === 'string' && value.startsWith(PLACEHOLDER_PREFIX) ? null : value,
    });
    const field = path.filter((each) => typeof each === 'string').slice(-1);
    this.found.push({
      offset,
      message: problemWords({ path: field, message }, null),
      words: problemWords(problem, data),
    });
  }

  /**
   * Returns the steps that still play as the author intended. The list ends before the first step that may behave
   * differently because `read` replaced or removed a faulty field. Questions with such a field are left out.
   */
  intactSteps({ script }: Scene): Scene['script'] {
    const firstAffectedSteps = this.#lost.map(({ path: [top, step, field] }) => {
      const name = String(top === 'script' ? field : top);
      if (DISPLAY_ONLY.test(name) || adviceFor(name) !== null) return Infinity;
      return top === 'script' ? Number(step) : 0;
    });
    return script.slice(0, Math.min(...firstAffectedSteps)).map((step, i) => {
      const hasLost = this.#lost.some(({ path }) => isWithin(path, ['script', i, 'ask']));
      return hasLost ? { ...step, ask: null } : step;
    });
  }

  /**
   * Maps the path of a problem to the field that must be fixed. `readData` reports a missing format at the top level,
   * and a bad setting at `cluster`. It also reads a single line as a list, so its path may end in an index that the
   * document does not have.
   */
  #pathToFix(path: FieldPath): FieldPath {
    if (path.length === 0) return ['format'];
    if (this.#document.hasIn([...path, 'config'])) return [...path, 'config'];
    const outer = path.slice(0, -1);
    return isCollection(this.#document.getIn(outer)) ? path : this.#pathToFix(outer);
  }

  #fieldAt(path: FieldPath): WrittenField {
    return { path, text: JSON.stringify([path.at(-1), this.#document.getIn(path)]) };
  }

  #mapAt(path: FieldPath): YAMLMap | null {
    const node = this.#document.getIn(path);
    return isMap(node) ? node : null;
  }

  /** Returns the names of the fields under `path` that are misplaced or unknown. */
  #unknownFieldsAt(path: FieldPath): string[] {
    const known = knownAt(path);
    const names = known.length === 0 ? [] : (this.#mapAt(path)?.items.map(nameOf) ?? []);
    const fields = path.reduce<unknown>(fieldOf, this.#migrated);
    return names.filter(
      (name) =>
        fieldOf(fields, name) !== undefined && !known.includes(name) && adviceFor(name) === null,
    );
  }

  /**
   * Moves fields under a parent that the author left out, such as `question` and `options` under `ask`, and reports this
   * as one mistake. Returns whether any were moved.
   */
  #nestFields(here: FieldPath): boolean {
    const field = here.length === 0 ? 'cluster' : 'ask';
    const path = [...here, field];
    const names = this.#unknownFieldsAt(here).filter((name) => knownAt(path).includes(name));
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

  /**
   * Fixes a misspelled or wrongly indented field, and returns whether it succeeded. This way the author sees one mistake,
   * rather than both an unknown field and a missing one.
   */
  #moveField(path: FieldPath): boolean {
    const here = path.slice(0, -1);
    const name = String(path.at(-1));
    const isMissing = !this.#document.hasIn(path);
    const unknownNames = this.#unknownFieldsAt(here);
    const corrected = (typed: string) =>
      closestWord(COMMON_GUESSES.get(typed) ?? typed, knownAt(here));
    const outer = here.slice(0, typeof here.at(-1) === 'number' ? -2 : -1);
    const wasMoved = [outer, ...knownAt(here).map((field) => [...here, field])].some((other) => {
      const [from, to] = isMissing ? [other, here] : [here, other];
      const beside = this.#mapAt(to)?.items.map(nameOf)[0] ?? '';
      const says = t('is in the wrong place. Put it beside `{field}`.', { field: beside });
      return this.#move([...from, name], [...to, name], says);
    });
    if (wasMoved) return true;
    if (!isMissing) {
      const meant = corrected(name) ?? '';
      return this.#move(path, [...here, meant], unknownField(meant));
    }
    // The missing field may have been written under a wrong name. If there are several candidates, pick the longest,
    // which is the most likely to hold a text or a list.
    const size = (typed: string): number => this.#fieldAt([...here, typed]).text.length;
    const [typed = ''] = unknownNames
      .filter((each) => (corrected(each) ?? name) === name)
      .toSorted((a, b) => size(b) - size(a));
    const says = t('is not a field here, and `{field}` is missing. Write that instead.', {
      field: name,
    });
    return this.#move([...here, typed], path, says);
  }

  /** Moves an unknown field to `to`, if that is a valid field that is not set yet. Returns whether it was moved. */
  #move(from: FieldPath, to: FieldPath, message: string): boolean {
    const name = String(to.at(-1));
    const target = this.#mapAt(to.slice(0, -1));
    const isFree = target?.has(name) === false && knownAt(to.slice(0, -1)).includes(name);
    const isUnknown = this.#unknownFieldsAt(from.slice(0, -1)).includes(String(from.at(-1)));
    if (!isFree || !isUnknown || this.#lost.some(({ path }) => isWithin(to, path))) return false;
    this.report({ path: from, message });
    target.set(name, this.#document.getIn(from, true));
    this.#document.deleteIn(from);
    // If the colon is missing inside braces, YAML reads name and value as one key, so the moved field has no value.
    return (target.get(name) ?? null) !== null || this.#replace(to);
  }

  #replace(path: FieldPath): boolean {
    if (path.length === 0) return false;
    const outer = path.slice(0, -1);
    const key = path.at(-1);
    const isItem = typeof key === 'number';
    // The schema takes a list for an object without fields, but no field can be put into it.
    if (!isItem && isSeq(this.#document.getIn(outer))) return this.#replace(outer);
    const isKnown = isItem || knownAt(outer).includes(String(key));
    const value = isKnown
      ? placeholderFor(path, PLACEHOLDER_PREFIX + this.#lost.length)
      : undefined;
    // Replace the parent instead if this field has already been replaced or removed, or if it is a list item without a
    // placeholder. Removing a list item would change the indexes of later items.
    if (this.#lost.some((lost) => isWithin(path, lost.path)) || (isItem && value === undefined))
      return this.#replace(outer);
    this.#lost.push(this.#fieldAt(path));
    if (value === undefined) this.#document.deleteIn(path);
    else this.#document.setIn(path, this.#document.createNode(value));
    return true;
  }
}
