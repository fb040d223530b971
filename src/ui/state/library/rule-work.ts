// The student's work on each rule exercise. It is saved on every keystroke, under one storage key per exercise.

import { create } from 'zustand';
import {
  storedCollection,
  type CollectionContents,
  type ItemRead,
} from '../../platform/stored-collection.ts';
import { storageFullWords, parseJson } from '../../platform/web-storage.ts';
import { showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { t } from '../../../language/translate.ts';
import { isRecord } from '../../../base/plain.ts';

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
function readWork(stored: string, name: string): ItemRead<RuleWork> {
  const data = parseJson(stored);
  if (!isRecord(data))
    return {
      ok: false,
      name: t('Your rule for {name}', { name }),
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
  return { ok: true, value };
}

type Works = Readonly<Record<string, RuleWork>>;

export const storedRules = storedCollection('rule', readWork);

const worksOf = ({ entries }: CollectionContents<RuleWork>): Works =>
  Object.fromEntries(entries.map(({ name, value }) => [name, value]));

/** The student's work, keyed by exercise id. */
export const useRuleWork = create<Works>()(() => worksOf(storedRules.use.getState()));

storedRules.use.subscribe((contents) => useRuleWork.setState(worksOf(contents), true));

export const workOn = (id: string, works: Works = useRuleWork.getState()): RuleWork =>
  (Object.hasOwn(works, id) ? works[id] : undefined) ?? NO_WORK;

export function noteWork(id: string, change: Partial<RuleWork>): void {
  const work = { ...workOn(id), ...change };
  const wasRefused = storedRules.use.getState().entries.some(({ isStored }) => !isStored);
  if (storedRules.put(JSON.stringify(work), { name: id }).refusal === null) {
    if (change.tested !== undefined) askToPersist();
  } else if (!wasRefused)
    showNotice({
      topic: 'progress',
      text: t('Your rule is not stored. {reason} It lasts until you close this tab.', {
        reason: storageFullWords(),
      }),
    });
}
