// What the learner has written and tried in each rule exercise. It is stored with every key press, one key per exercise.

import { create } from 'zustand';
import {
  isRecord,
  itemsOf,
  NO_ROOM,
  parseJson,
  remember,
  watchOtherTabs,
} from '../session/memory.ts';
import { showNote } from '../session/page-notes.ts';
import { askToPersist } from '../session/persistence.ts';

export interface RuleWork {
  /** What is in the editor, right or wrong. */
  readonly text: string;
  /** How many tests have come to a verdict. */
  readonly tries: number;
  readonly hints: number;
  /** The last test. */
  readonly tested: { readonly text: string; readonly verdict: string } | null;
  /** The last text that was judged right. */
  readonly solved: string | null;
}

const KIND = 'rule';
const NO_WORK: RuleWork = { text: '', tries: 0, hints: 0, tested: null, solved: null };

const textOf = (data: unknown): string | null => (typeof data === 'string' ? data : null);
const countOf = (data: unknown): number => (typeof data === 'number' ? data : 0);

/** A damaged field costs only itself. */
function readWork(stored: string): RuleWork {
  const data = parseJson(stored);
  if (!isRecord(data)) return NO_WORK;
  const last = isRecord(data['tested']) ? data['tested'] : {};
  const text = textOf(last['text']);
  const verdict = textOf(last['verdict']);
  return {
    text: textOf(data['text']) ?? '',
    tries: countOf(data['tries']),
    hints: countOf(data['hints']),
    tested: text === null || verdict === null ? null : { text, verdict },
    solved: textOf(data['solved']),
  };
}

type Works = Readonly<Record<string, RuleWork>>;

const readAll = (): Works =>
  Object.fromEntries(
    itemsOf(KIND).map(({ key, text }) => [key.slice(KIND.length + 1), readWork(text)]),
  );

/** By the id of the exercise. */
export const useRuleWork = create<Works>()(readAll);

/** Exercises whose newest work storage has refused. Another tab's change must not replace it. */
const unstored = new Set<string>();

watchOtherTabs(`${KIND}.`, () =>
  useRuleWork.setState(
    Object.fromEntries(Object.entries(readAll()).filter(([id]) => !unstored.has(id))),
  ),
);

export const workOn = (id: string, works: Works = useRuleWork.getState()): RuleWork =>
  (Object.hasOwn(works, id) ? works[id] : undefined) ?? NO_WORK;

export function noteWork(id: string, change: Partial<RuleWork>): void {
  const work = { ...workOn(id), ...change };
  useRuleWork.setState({ [id]: work });
  if (remember('localStorage', `${KIND}.${id}`, work)) {
    unstored.delete(id);
    if (change.tested !== undefined) askToPersist();
    return;
  }
  if (unstored.size === 0)
    showNote({
      topic: 'progress',
      text: `Your rule is not stored. ${NO_ROOM} It lasts until you close this tab.`,
    });
  unstored.add(id);
}
