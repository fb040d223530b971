// Stores the user's course progress in this browser. Progress is never undone, so it is stored as a set of facts, one per
// key, which other tabs cannot overwrite. `loom.progress` summarizes them in a format that every release can read. Tabs
// can overwrite each other's summary, so a tab rewrites it whenever a fact is missing.

import { create } from 'zustand';
import { onLanguageChange, t } from '../../../language/translate.ts';
import { storedCollection } from '../../platform/stored-collection.ts';
import {
  removeLocal,
  storageFullWords,
  parseJson,
  readText,
  writeLocal,
  writeText,
  type UnreadableItem,
} from '../../platform/web-storage.ts';
import { showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { isRecord } from '../../../base/plain.ts';

export interface CourseProgress {
  /** For each started lesson, the ids of the answered steps (right or wrong), and whether it was finished. */
  readonly lessons: Readonly<Record<string, LessonStatus>>;
  /** For each challenge, the fewest actions that solved it. */
  readonly challenges: Readonly<Record<string, number>>;
  /** For each challenge's `ownedName`, the number of hints opened. */
  readonly hints?: Readonly<Record<string, number>>;
  /** For each lesson, the fewest wrong first answers in a run that answered every question. */
  readonly missed?: Readonly<Record<string, number>>;
  /** The lesson that was opened last. */
  readonly last: string | null;
}

export interface LessonStatus {
  readonly answered: readonly string[];
  readonly done: boolean;
}

/** One piece of progress, encoded as a dot-separated string. This works because ids never contain dots. */
type Fact =
  | `answered.${string}.${string}`
  | `${'begun' | 'done'}.${string}`
  | `${'solved' | 'hints' | 'missed'}.${string}.${number}`;

const KEY = 'progress';
const NOT_STARTED: LessonStatus = { answered: [], done: false };

/** Reads an id's entry, ignoring inherited properties such as `constructor`. */
const entryFor = <T>(entries: Readonly<Record<string, T>>, id: string): T | undefined =>
  Object.hasOwn(entries, id) ? entries[id] : undefined;

export function hintsOf({ hints }: Pick<CourseProgress, 'hints'>, id: string): number {
  const count = isRecord(hints) && Object.hasOwn(hints, id) ? hints[id] : 0;
  return typeof count === 'number' ? count : 0;
}

/** Returns the same object if the fact adds nothing. An unknown fact, which a later release may write, is skipped. */
function withFact(progress: CourseProgress, fact: string): CourseProgress {
  const [kind, id = '', detail = ''] = fact.split('.');
  const { lessons, challenges, hints, missed = {} } = progress;
  const lesson = entryFor(lessons, id) ?? NOT_STARTED;
  const changed = (change: Partial<LessonStatus>): CourseProgress => ({
    ...progress,
    lessons: { ...lessons, [id]: { ...lesson, ...change } },
  });
  if (kind === 'answered' && !lesson.answered.includes(detail))
    return changed({ answered: [...lesson.answered, detail] });
  if (kind === 'begun' && lesson === NOT_STARTED) return changed({});
  if (kind === 'done' && !lesson.done) return changed({ done: true });
  const count = Number(detail);
  if (kind === 'solved' && count < (entryFor(challenges, id) ?? Infinity))
    return { ...progress, challenges: { ...challenges, [id]: count } };
  if (kind === 'hints' && count > hintsOf(progress, id))
    return { ...progress, hints: { ...hints, [id]: count } };
  if (kind === 'missed' && count < (entryFor(missed, id) ?? Infinity))
    return { ...progress, missed: { ...missed, [id]: count } };
  return progress;
}

const isLesson = (data: unknown): data is LessonStatus =>
  isRecord(data) &&
  typeof data['done'] === 'boolean' &&
  Array.isArray(data['answered']) &&
  data['answered'].every((step) => typeof step === 'string');

const isCount = (data: unknown): data is number => typeof data === 'number';

/** Returns the readable parts of the summary. If any part is unreadable, `unreadable` holds the full text. */
function readSummary(): { summary: CourseProgress; unreadable: UnreadableItem | null } {
  const text = readText('localStorage', KEY) ?? '{}';
  const data = parseJson(text);
  const fields = isRecord(data) ? data : {};
  const problems = isRecord(data) ? [] : [t('It is not a JSON object.')];
  function entriesOf<T>(field: string, isValid: (value: unknown) => value is T): Record<string, T> {
    const found = fields[field] ?? {};
    if (!isRecord(found)) problems.push(t('Its field “{field}” has an unknown form.', { field }));
    const valid: [string, T][] = [];
    for (const [id, value] of Object.entries(isRecord(found) ? found : {}))
      if (isValid(value)) valid.push([id, value]);
      else problems.push(t('Its entry for “{id}” has an unknown form.', { id: id.slice(0, 40) }));
    return Object.fromEntries(valid);
  }
  const summary = {
    // Preserve any fields written by a later release.
    ...fields,
    lessons: entriesOf('lessons', isLesson),
    challenges: entriesOf('challenges', isCount),
    missed: entriesOf('missed', isCount),
    last: typeof fields['last'] === 'string' ? fields['last'] : null,
  };
  const [reason] = problems;
  const unreadable = reason === undefined ? null : { key: KEY, text, name: t('Progress'), reason };
  return { summary, unreadable };
}

/** Each fact is stored as a key with an empty value. */
const facts = storedCollection(KEY, (_, value) => ({ ok: true, value }));

/** Returns either the facts that are stored, or those that could not be stored. */
const factsWhereStored = (areStored: boolean): string[] =>
  facts.use
    .getState()
    .entries.flatMap(({ value, isStored }) => (isStored === areStored ? [value] : []));

export const useProgress = create<CourseProgress>()(() => ({
  lessons: {},
  challenges: {},
  last: null,
}));

/** Holds the stored summary if it could not be parsed. Such a summary is never overwritten, but new facts are still saved. */
export const useUnreadableProgress = create<{ readonly unreadable: UnreadableItem | null }>()(
  () => ({ unreadable: null }),
);

function refresh(last?: string): void {
  const { summary, unreadable } = readSummary();
  const merged = factsWhereStored(true).reduce(withFact, summary);
  const stored = last === undefined || last === merged.last ? merged : { ...merged, last };
  if (stored !== summary && unreadable === null) writeLocal('localStorage', KEY, stored);
  const shown = factsWhereStored(false).reduce(withFact, stored);
  const { lessons, challenges, hints = {}, missed = {} } = shown;
  useProgress.setState({ lessons, challenges, hints, missed, last: shown.last });
  useUnreadableProgress.setState({ unreadable });
}

refresh();
facts.use.subscribe(() => refresh());
onLanguageChange(() => refresh());

function note(fact: Fact, lastLesson?: string): void {
  const known = useProgress.getState();
  if (withFact(known, fact) !== known) {
    // Along with each new fact, retry any that failed to be stored earlier.
    const unstoredFacts = factsWhereStored(false);
    for (const name of [...unstoredFacts, fact]) facts.put('', { name });
    if (factsWhereStored(false).length === 0) askToPersist();
    else if (unstoredFacts.length === 0)
      showNotice({
        topic: 'progress',
        text: t('Your new progress is not stored. {reason} It lasts until you close this tab.', {
          reason: storageFullWords(),
        }),
      });
  }
  refresh(lastLesson);
}

export const noteAnswer = (id: string, step: string): void => note(`answered.${id}.${step}`, id);

export const noteBegun = (id: string): void => note(`begun.${id}`);

export const noteDone = (id: string): void => note(`done.${id}`, id);

export const noteMissed = (id: string, count: number): void => note(`missed.${id}.${count}`, id);

/** `isRight` is null until the student answers the question about the experiment's results. */
export function noteExperiment(id: string, isRight: boolean | null): void {
  note(`done.${id}`);
  if (isRight !== null) note(`missed.${id}.${isRight ? 0 : 1}`);
}

/** Records progress on a puzzle. It counts as begun once the student has broken it, and as done once they have fixed it. */
export const notePuzzle = (id: string, isFixed: boolean): void =>
  note(isFixed ? `done.${id}` : `begun.${id}`);

export const noteSolved = (id: string, actions: number): void => note(`solved.${id}.${actions}`);

export const noteHints = (id: string, count: number): void => note(`hints.${id}.${count}`);

/** Removes the unreadable parts of the progress and keeps the rest. Returns a function that restores them. */
export function removeUnreadableProgress(): () => void {
  const { summary, unreadable } = readSummary();
  if (unreadable !== null && !writeLocal('localStorage', KEY, summary)) removeLocal(KEY);
  refresh();
  return () => {
    if (unreadable !== null) writeText('localStorage', KEY, unreadable.text);
    refresh();
  };
}
