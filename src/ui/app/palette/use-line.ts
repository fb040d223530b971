// Manages the palette's input line: its text, the history that Up recalls, and what Enter does with a row.

import { useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { verbIn } from '../../../lab/console/line-verb.ts';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import {
  addLine,
  lineHistoryOf,
  stepThrough,
  type PromptInput,
} from '../../actions/line-history.ts';
import { runTyped } from '../../actions/run-typed.ts';
import { leaveForSchedule } from '../../actions/open-schedule.ts';
import type { Action } from '../../actions/table/action.ts';
import { courseAction, pageActions } from '../../actions/table/page-actions.ts';
import { openCourseItem } from '../../screens/course/open-item.ts';
import { navigate, openHelp } from '../../navigation/navigate.ts';
import {
  closePalette,
  usePalette,
  type PaletteOptions,
} from '../../state/selection/palette-store.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useReader } from '../help/reader-store.ts';
import { takeEarlyLine, type Entered } from './early-line.ts';
import type { Lesson } from './lesson-search.ts';
import type { RowEffect } from './row.ts';
import { settledListing, type PaletteContext, type TypedInput } from './use-listing.ts';
import { earlyLine } from './typed-schedule.ts';

export interface LineState extends TypedInput, PromptInput {
  /** The range of the text that caused an error, or null. */
  readonly errorRange: { readonly from: number; readonly to: number } | null;
}

export interface PaletteLine {
  readonly state: LineState;
  readonly input: RefObject<HTMLInputElement | null>;
  readonly write: (text: string, cursor?: number) => void;
  readonly moveCursor: (cursor: number) => void;
  readonly recall: (by: 1 | -1) => void;
  /** Carries out a row's effect. The palette closes unless `keepOpen` is set. */
  readonly take: (effect: RowEffect, keepOpen: boolean) => Promise<void>;
  /** Runs the default row for this text, as soon as that row is known. */
  readonly enter: (text: string, keepOpen: boolean) => Promise<void>;
}

const lineWith = (text: string, cursor = text.length): LineState => ({
  text,
  cursor,
  unfolded: [],
  errorRange: null,
  recalled: null,
});

/** Whether a response must be read in the palette. Snapshots, comparisons, traces and store internals have their own views. */
export function needsReading(answer: RunAnswer): boolean {
  if (!answer.ok || answer.kind === 'link') return true;
  return (
    answer.kind === 'text' &&
    !['snapshot', 'comparison', 'trace', 'inside'].includes(answer.look?.type ?? '')
  );
}

const clusterOf = ({ session }: Live): string => session.state().cluster?.id ?? '';

function openLesson(live: Live, { id, kind, place, example }: Lesson): void {
  if (place !== null) openCourseItem(place, live);
  else if (example !== undefined) void leaveForSchedule(example);
  else navigate(kind === 'rule' ? { screen: 'rule', name: id } : { screen: 'scene', source: id });
}

function takeAction({ live, isSearch }: PaletteContext, action: Action, keepOpen: boolean): void {
  // Do nothing for an unavailable action, because its row already explains why.
  if (action.unavailable !== undefined) return;
  const run = (): void => action.run(live);
  // The search field is not on the workbench, so pass a cluster action on as `chosen`, for `runPending` to run there.
  if (isSearch && [courseAction(), ...pageActions()].every(({ id }) => id !== action.id))
    return usePalette.setState({ opened: { text: '', chosen: { run } } });
  if (!keepOpen) closePalette();
  run();
}

export function useLine(context: PaletteContext): PaletteLine {
  const input = useRef<HTMLInputElement>(null);
  const [state, setState] = useState(lineWith(''));
  // oxlint-disable-next-line react/refs -- Only the line's methods read the ref, and none of them runs during render.
  const [line] = useState(() => lineOf(context, input, setState));
  const opened = usePalette((palette) => palette.opened);
  useLayoutEffect(() => {
    if (opened === null || (context.isSearch && opened.chosen !== undefined)) return;
    // Take focus before removing the temporary input used during loading, so that a phone keeps its keyboard open.
    input.current?.focus();
    const early = takeEarlyLine();
    line.write(earlyLine(early?.text ?? opened.text));
    const entered = early?.entered.map((each) => ({ ...each, text: earlyLine(each.text) }));
    runPending(line, opened, entered ?? []).catch(reportFailure);
  }, [opened, line, context]);
  const { text, cursor } = state;
  useLayoutEffect(() => {
    const field = input.current;
    if (field?.value === text && field.selectionEnd !== cursor)
      field.setSelectionRange(cursor, cursor);
  }, [text, cursor]);
  return { ...line, state, input };
}

type LineMethods = Omit<PaletteLine, 'state' | 'input'>;

/** Runs whatever was chosen or entered before the palette had loaded. */
async function runPending(
  line: LineMethods,
  { chosen }: PaletteOptions,
  entered: readonly Entered[],
): Promise<void> {
  if (chosen !== undefined && 'line' in chosen) await line.take({ type: 'line', ...chosen }, false);
  if (chosen !== undefined && 'run' in chosen) {
    // The workbench must render first, because an action may move focus into it.
    await Promise.resolve();
    closePalette();
    chosen.run();
  }
  for (const [i, { text, keepOpen }] of entered.entries())
    await line.enter(text, keepOpen || i < entered.length - 1);
}

type SetState = (change: (state: LineState) => LineState) => void;

function lineOf(context: PaletteContext, input: PaletteLine['input'], set: SetState): LineMethods {
  const { live, isSearch } = context;
  const write: PaletteLine['write'] = (text, cursor) => set(() => lineWith(text, cursor));
  const run = async (text: string, keepOpen: boolean, typed = text): Promise<void> => {
    addLine(clusterOf(live), text.trim());
    // Clear the input only if it still holds this line, because the user may already be typing the next one.
    set((current) => (current.text === typed ? lineWith('') : current));
    const { opened } = usePalette.getState();
    const answer = await runTyped(live, text);
    const field = input.current;
    if (field === null || (field.value !== '' && field.value !== typed)) return;
    // Close the palette only if the user has not reopened it during a slow line such as `wait`.
    if (!keepOpen && !needsReading(answer) && usePalette.getState().opened === opened)
      closePalette();
    if (answer.ok) return;
    const { from, to } = answer;
    set(() => ({ ...lineWith(text), errorRange: from === null ? null : { from, to: to ?? from } }));
  };
  const take: PaletteLine['take'] = async (effect, keepOpen) => {
    switch (effect.type) {
      case 'line':
        if (!isSearch) return run(effect.line, keepOpen, effect.typed);
        return usePalette.setState({ opened: { text: '', chosen: { line: effect.line } } });
      case 'action':
        return takeAction(context, effect.action, keepOpen);
      case 'complete':
        return write(effect.text, effect.cursor);
      case 'more':
        return set((current) => ({ ...current, unfolded: [...current.unfolded, effect.section] }));
      case 'lesson':
        closePalette();
        return openLesson(live, effect.lesson);
      case 'schedule': {
        closePalette();
        const { keepEnteredSchedule } = await import('../../screens/schedule/own-schedules.ts');
        await leaveForSchedule(keepEnteredSchedule(effect.text));
        return;
      }
      case 'manual':
        useReader.setState({ query: input.current?.value ?? '' });
        if (!keepOpen) closePalette();
        return openHelp(effect.place);
    }
  };
  return {
    write,
    take,
    moveCursor: (cursor) => set((current) => ({ ...current, cursor })),
    async enter(text, keepOpen) {
      if (text.trim() === '') return;
      const { opened } = usePalette.getState();
      const { sections, defaultRowId } = await settledListing(context, text);
      const row = sections.flatMap(({ rows }) => rows).find(({ id }) => id === defaultRowId);
      if (input.current === null) return;
      // The user may have begun the next line in the meantime. Closing would turn the rest of it into shortcuts.
      const staysOpen =
        keepOpen ||
        !['', text].includes(input.current.value) ||
        usePalette.getState().opened !== opened;
      if (row === undefined) set((current) => (current.text === '' ? lineWith(text) : current));
      // The user has not seen which action a bare verb such as `kill` would pick, so run it as a line to show its error.
      else if (row.effect.type === 'action' && verbIn(text)?.words.length === 0)
        await take({ type: 'line', line: text }, staysOpen);
      else await take(row.effect, staysOpen);
    },
    recall(by) {
      const lines = lineHistoryOf(clusterOf(live));
      set((current) => {
        const next = stepThrough(lines, current, by);
        return next === null ? current : { ...lineWith(next.text), ...next };
      });
    },
  };
}
