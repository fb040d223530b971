// Validates the draft in the lesson editor. The text is parsed at once, and then played in another thread until it
// finishes, times out or is edited again.

import { create } from 'zustand';
import { checkOfDraft } from '../../../browser/page/replays.ts';
import { t } from '../../../language/translate.ts';
import { examineDraft } from '../../../scenes/draft-mistakes.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { onLines, readSceneText } from '../../../scenes/scene-yaml.ts';
import { translationProblems } from '../../../scenes/scene-translations.ts';
import { typosOf } from '../../../scenes/scene-typos.ts';
import type { YamlLineProblem } from '../../../scenes/yaml-text.ts';
import { postpone } from '../../clock/timers.ts';
import { wallClock, type Cancel } from '../../clock/wall-clock.ts';
import type { EditorProblem } from '../../components/yaml-editor.ts';
import { notePlayed } from '../../state/library/custom-scenes.ts';
import { kindProblem, SCENE_KINDS } from '../../../lab/files/wrong-kind.ts';

export interface DraftStatus {
  /** The state of the check. `unknown` means that it timed out, or that no worker was available. */
  readonly phase: 'checking' | 'plays' | 'fails' | 'unknown';
  /** Null if the text is invalid, or has not been parsed yet. */
  readonly scene: Scene | null;
  /** The mistakes and warnings, in line order. */
  readonly problems: readonly EditorProblem[];
}

export const useDraftStatus = create<DraftStatus>()(() => ({
  phase: 'checking',
  scene: null,
  problems: [],
}));

/** The check waits this long after the last keystroke, so that errors do not appear mid-word. */
const DEBOUNCE_MS = 500;
const TIMEOUT_MS = 60_000;

/** The text that is being checked, or was last checked. */
let checkedText: string | null = null;
let cancel: Cancel | undefined;

/** Cancels a pending or running check. A finished check stays valid for its text. */
export function stopChecking(): void {
  cancel?.();
  if (useDraftStatus.getState().phase === 'checking') checkedText = null;
}

/** Schedules a check of the text. Existing error markers stay until then, so that the lines do not jump on every keystroke. */
export function checkSoon(text: string): void {
  useDraftStatus.setState({ phase: 'checking', scene: null });
  stopChecking();
  cancel = postpone(DEBOUNCE_MS, () => checkNow(text));
}

/** Returns the status so far, and starts playing the lesson unless this text has already been checked. */
export function checkNow(text: string): DraftStatus {
  if (text === checkedText) return useDraftStatus.getState();
  stopChecking();
  checkedText = text;
  const status = parseDraft(text);
  useDraftStatus.setState(status);
  if (status.scene !== null) void playDraft(status.scene, text, status.problems);
  return status;
}

const asWarning = (mistake: YamlLineProblem): EditorProblem => ({ ...mistake, isWarning: true });
const byLine = (a: EditorProblem, b: EditorProblem): number => a.line - b.line;

function parseDraft(text: string): DraftStatus {
  const read = readSceneText(text);
  if (!read.ok) {
    const message = kindProblem(text, SCENE_KINDS);
    const problems = message === null ? examineDraft(text, read).mistakes : [{ line: 1, message }];
    return { phase: 'fails', scene: null, problems };
  }
  const { scene, cuts = [] } = read;
  const typos = onLines([...typosOf(scene), ...translationProblems(scene)], text);
  return {
    phase: 'checking',
    scene,
    problems: [...cuts, ...typos].map(asWarning).toSorted(byLine),
  };
}

async function playDraft(
  scene: Scene,
  text: string,
  known: readonly EditorProblem[],
): Promise<void> {
  const controller = new AbortController();
  const cancelLimit = wallClock.after(TIMEOUT_MS, () => controller.abort());
  let isActive = true;
  cancel = () => {
    isActive = false;
    controller.abort();
  };
  const found = await checkOfDraft(scene, controller.signal).catch(() => null);
  cancelLimit();
  if (!isActive) return;
  if (found === null) return useDraftStatus.setState({ phase: 'unknown' });
  notePlayed(text, found.plays);
  const problems = [
    ...known,
    ...onLines(found.mistakes, text),
    ...onLines(found.warnings, text).map(asWarning),
  ];
  useDraftStatus.setState({
    phase: found.plays ? 'plays' : 'fails',
    problems: problems.toSorted(byLine),
  });
}

export const mistakesOf = ({ problems }: DraftStatus): EditorProblem[] =>
  problems.filter(({ isWarning }) => isWarning !== true);

export function statusWords(status: DraftStatus): string {
  const { phase, problems } = status;
  if (phase === 'checking') return t('Checking that the lesson plays…');
  if (phase === 'unknown')
    return t(
      'Loom could not finish checking this lesson. Shorten its waits, or play it to its end yourself.',
    );
  const mistakes = mistakesOf(status);
  if (mistakes[0] !== undefined)
    return t(
      '{count, plural, one {Line {line} has a mistake.} other {# mistakes, from line {line} on.}}',
      { count: mistakes.length, line: mistakes[0].line },
    );
  if (problems[0] === undefined) return t('No mistakes. Press Ctrl Enter to play.');
  return t(
    '{count, plural, one {# warning} other {# warnings}}, from line {line} on. Press Ctrl Enter to play anyway.',
    { count: problems.length, line: problems[0].line },
  );
}
