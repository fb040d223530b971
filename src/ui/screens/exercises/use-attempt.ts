// The state of an open exercise: the student's rule, the sample inputs on the screen, and the status of the test.
// The test runs in a separate thread.

import { useEffect, useMemo, useRef, useState } from 'react';
import type { CompileResult, Facts, FlatRule } from '../../../base/flat-rule.ts';
import { testRule, type RuleTestResult } from '../../../browser/page/replays.ts';
import { checkAnswer, type Exercise } from '../../../exercises/exercise.ts';
import type { StepPicture } from '../../../exercises/reproduction-pictures.ts';
import type { RefereeProgress, RuleVerdict } from '../../../exercises/verdict.ts';
import { useOwnedName } from '../../state/lesson/task-store.ts';
import { noteWork, useRuleWork, workOn, type RuleWork } from '../../state/library/rule-work.ts';

export type RuleTest =
  | { readonly type: 'none' | 'canceled' }
  | { readonly type: 'running'; readonly progress: RefereeProgress | null }
  | { readonly type: 'crashed'; readonly reason: string }
  | ({ readonly type: 'done' } & RuleTestResult);

export interface Refutation {
  readonly rule: FlatRule;
  readonly verdict: RuleVerdict;
  readonly pictures: readonly StepPicture[];
}

export interface ExerciseAttempt {
  readonly exercise: Exercise;
  /** The name under which `work` is stored. */
  readonly workName: string;
  readonly work: RuleWork;
  readonly compiled: CompileResult;
  /**
   * An answer from the link that opened the exercise, which the student may accept or dismiss. It is set only if using
   * it would overwrite a different answer that the student has written.
   */
  readonly offered: string | null;
  /** The sample inputs for the rule, as shown in the picture. */
  readonly facts: Facts;
  /** Counts the calls to `load`. It is the picture's React key, so loading a new case resets the picture. */
  readonly loads: number;
  /** The test status for the editor's current text. */
  readonly test: RuleTest;
  /** The counterexample on the screen (a run in which the student's rule fails), or null if none is shown. */
  readonly refuted: Refutation | null;
  /** Whether the student has returned from the counterexample to the editor to fix the rule. */
  readonly isFixing: boolean;
  write(text: string): void;
  dismissOffer(): void;
  change(facts: Facts): void;
  load(facts: Facts): void;
  start(): void;
  cancel(): void;
  showReproduction(): void;
  fix(): void;
}

function useOffer(name: string, linked: string | null) {
  const [needsConfirm] = useState(() => !['', linked?.trim()].includes(workOn(name).text.trim()));
  const [offered, setOffered] = useState(needsConfirm ? linked : null);
  useEffect(() => {
    if (linked !== null && !needsConfirm) noteWork(name, { text: linked });
  }, [name, linked, needsConfirm]);
  return { offered, dismissOffer: () => setOffered(null) };
}

interface SavedState {
  readonly workName: string;
  readonly picture: Pick<ExerciseAttempt, 'facts' | 'loads'>;
  readonly last: { readonly text: string; readonly test: RuleTest } | null;
  readonly screen: 'write' | 'reproduction' | 'fix';
}

/** Remembers each exercise's state, so that a student who leaves to look at a cluster returns to the same verdict. */
const savedStates = new WeakMap<Exercise, SavedState>();

export function useExerciseAttempt(exercise: Exercise, linked: string | null): ExerciseAttempt {
  // The owner is fixed on mount, so that a test that ends late cannot be credited to anyone else.
  const [name] = useState(useOwnedName(exercise.name));
  const work = useRuleWork((works) => workOn(name, works));
  const { text } = work;
  const compiled = useMemo(() => checkAnswer(exercise, text), [exercise, text]);
  const saved = savedStates.get(exercise);
  const before = linked === null && saved?.workName === name ? saved : undefined;
  const [picture, setPicture] = useState(before?.picture ?? { facts: exercise.example, loads: 0 });
  const [last, setLast] = useState(before?.last ?? null);
  const [screen, setScreen] = useState(before?.screen ?? 'write');
  useEffect(() => {
    const done = last?.test.type === 'done' ? last : null;
    savedStates.set(exercise, { workName: name, picture, screen, last: done });
  }, [exercise, name, picture, screen, last]);
  const running = useRef<AbortController | null>(null);
  // Cancel a running test when the student edits the answer, because its result would no longer apply.
  useEffect(() => {
    const stop = useRuleWork.subscribe((now, old) => {
      if (workOn(name, now).text !== workOn(name, old).text) running.current?.abort();
    });
    return () => {
      stop();
      running.current?.abort();
    };
  }, [name]);
  const load = (facts: Facts): void => setPicture(({ loads }) => ({ facts, loads: loads + 1 }));

  async function start(): Promise<void> {
    running.current?.abort();
    const { signal } = (running.current = new AbortController());
    const show = (test: RuleTest): void => setLast({ text, test });
    signal.addEventListener('abort', () =>
      setLast((now) => (now?.test.type === 'running' ? { text, test: { type: 'canceled' } } : now)),
    );
    show({ type: 'running', progress: null });
    // Save the rule before testing it, so that it is part of the submitted homework even if the student leaves mid-test.
    noteWork(name, {
      tries: workOn(name).tries + 1,
      tested: { text, verdict: 'unfinished' },
      rule: exercise.rule,
    });
    try {
      const onProgress = (progress: RefereeProgress): void => show({ type: 'running', progress });
      const tested = await testRule(exercise, text, onProgress, signal);
      if (tested === null || signal.aborted) return;
      const { verdict, pictures } = tested;
      noteWork(name, {
        tested: { text, verdict: verdict.kind },
        ...(verdict.kind === 'right' && { solved: text }),
      });
      show({ type: 'done', ...tested });
      const wrongCase =
        pictures?.findLast(({ decision }) => decision)?.decision ?? verdict.wrongCase;
      if (wrongCase !== null) load(wrongCase.facts);
      if (pictures !== null) setScreen('reproduction');
    } catch (error) {
      if (!signal.aborted) show({ type: 'crashed', reason: (error as Error).message });
    }
  }

  const test: RuleTest = last?.text === text ? last.test : { type: 'none' };
  const isShown = screen === 'reproduction' && test.type === 'done' && compiled.ok;
  return {
    exercise,
    workName: name,
    work,
    compiled,
    test,
    load,
    ...picture,
    ...useOffer(name, linked),
    refuted:
      isShown && test.pictures !== null
        ? { rule: compiled.rule, verdict: test.verdict, pictures: test.pictures }
        : null,
    isFixing: screen === 'fix',
    write: (newText) => noteWork(name, { text: newText }),
    change: (facts) => setPicture(({ loads }) => ({ facts, loads })),
    start: () => void (compiled.ok && start()),
    cancel: () => running.current?.abort(),
    showReproduction: () => setScreen('reproduction'),
    fix: () => setScreen('fix'),
  };
}
