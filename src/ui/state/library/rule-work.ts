// The work on each rule exercise, which is saved on every keystroke. It is stored under the exercise's `ownedName`, so
// each student of each assignment has their own, apart from the course's.

import { create } from 'zustand';
import type { ItemRead } from '../../platform/stored-collection.ts';
import { storedRecords, type RecordsByName } from '../../platform/stored-records.ts';
import { storageFullWords, parseJson } from '../../platform/web-storage.ts';
import { showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { t } from '../../../language/translate.ts';
import { isRecord } from '../../../base/plain.ts';
import { withoutOwner } from '../lesson/owners.ts';

export interface RuleWork {
  /** The current text in the editor, which may be untested or wrong. */
  readonly text: string;
  /** How many times the student has started a test. */
  readonly tries: number;
  readonly hints: number;
  /** The most recently tested text, and its verdict. */
  readonly tested: { readonly text: string; readonly verdict: string } | null;
  /** The most recent text that was judged correct. */
  readonly solved: string | null;
  /**
   * The id of the engine rule that the exercise asks the student to write. An assignment's custom exercises are not
   * stored, so their rule cannot be looked up later.
   */
  readonly rule?: string;
}

const NO_WORK: RuleWork = { text: '', tries: 0, hints: 0, tested: null, solved: null };

const textOf = (data: unknown): string | null => (typeof data === 'string' ? data : null);
const countOf = (data: unknown): number => (typeof data === 'number' ? data : 0);

/** Parses stored work. A damaged field falls back to its default, and the other fields are kept. */
function readWork(stored: string, name: string): ItemRead<Partial<RuleWork>> {
  const data = parseJson(stored);
  if (!isRecord(data))
    return {
      ok: false,
      name: t('Your rule for {name}', { name: withoutOwner(name) }),
      reason: t('It is not a JSON object.'),
    };
  const last = isRecord(data['tested']) ? data['tested'] : {};
  const text = textOf(last['text']);
  const verdict = textOf(last['verdict']);
  const value = {
    text: textOf(data['text']) ?? '',
    tries: countOf(data['tries']),
    hints: countOf(data['hints']),
    tested: text === null || verdict === null ? null : { text, verdict },
    solved: textOf(data['solved']),
    ...(typeof data['rule'] === 'string' && { rule: data['rule'] }),
  };
  const present = Object.entries(value).filter(([field]) => Object.hasOwn(data, field));
  return { ok: true, value: Object.fromEntries(present) };
}

type Works = Readonly<Record<string, RuleWork>>;

export const storedRules = storedRecords<RuleWork>('rule', {
  read: readWork,
  merge(older, newer) {
    const merged = { ...older, ...newer };
    for (const count of ['tries', 'hints'] as const)
      if (count in merged) merged[count] = Math.max(older[count] ?? 0, newer[count] ?? 0);
    return merged;
  },
});

const worksOf = (records: RecordsByName<RuleWork>): Works =>
  Object.fromEntries([...records].map(([name, fields]) => [name, { ...NO_WORK, ...fields }]));

/** All work in this browser, keyed by owned name. */
export const useRuleWork = create<Works>()(() => worksOf(storedRules.use.getState()));

storedRules.use.subscribe((records) => useRuleWork.setState(worksOf(records), true));

export const workOn = (name: string, works: Works = useRuleWork.getState()): RuleWork =>
  (Object.hasOwn(works, name) ? works[name] : undefined) ?? NO_WORK;

export const isStarted = ({ text, tries }: RuleWork): boolean => tries > 0 || text.trim() !== '';

/** Whether this exercise was solved in this browser, in the course or in any assignment. */
export const wasSolvedHere = (exercise: string, works: Works = useRuleWork.getState()): boolean =>
  Object.entries(works).some(
    ([name, { solved }]) => withoutOwner(name) === exercise && solved !== null,
  );

export function noteWork(name: string, change: Partial<RuleWork>): void {
  const wasStored = storedRules.isStored(name);
  storedRules.change(name, change);
  if (storedRules.isStored(name)) {
    if (change.tested !== undefined) askToPersist();
  } else if (wasStored)
    showNotice({
      topic: 'progress',
      text: t('Your rule is not stored. {reason} It lasts until you close this tab.', {
        reason: storageFullWords(),
      }),
    });
}

/** Moves work to another name, unless that name has work of its own. */
export function moveWork(from: string, to: string): void {
  const work = storedRules.get(from);
  if (work === undefined || isStarted(workOn(to))) return;
  noteWork(to, work);
  if (storedRules.isStored(to)) storedRules.removeFields(from, Object.keys(work));
}
