// Detects a file's type from its text and opens it as a lesson, student submission, experiment, puzzle, rule exercise,
// schedule, recording or script.

import type { Done } from '../../../browser/protocol/session-types.ts';
import { experimentFragment } from '../../../experiments/experiment-link.ts';
import { EXPERIMENT_FILE } from '../../../experiments/experiment-file.ts';
import { readText } from '../../../scenes/format-text.ts';
import type { Read } from '../../../lab/recording/recording-format.ts';
import { readAnySchedule } from '../../../schedules/notation/read-schedule.ts';
import { navigate } from '../../navigation/navigate.ts';
import { readChosen } from '../../platform/file-text.ts';
import { closeNotice, noticesNow } from '../../platform/notices.ts';
import type { Live } from '../../state/cluster/live.ts';
import { storeExercise } from '../../state/library/custom-exercises.ts';
import { storedPuzzles } from '../../state/library/custom-puzzles.ts';
import { showNotOpened } from '../cluster-screen.ts';
import { storeSceneText, readRun } from '../lesson/open-address.ts';
import { openHandIn, openScene } from '../lesson/scene-player.ts';
import { openRecording } from '../open-recording.ts';
import { openPuzzle } from '../puzzle-address.ts';
import { leaveForSchedule } from '../open-schedule.ts';
import { fileKindOf, type FileKind } from '../../../lab/files/file-kind.ts';
import { explainedByKind, SCENE_KINDS } from '../../../lab/files/wrong-kind.ts';
import { hasSayLine } from '../../../lab/files/is-script.ts';

type Opener = (text: string) => Done | Promise<Done>;

function openIfRead<T>(read: Read<T>, open: (found: T) => void): Done {
  if (read.ok) open(read);
  return read;
}

const openExercise: Opener = (text) =>
  openIfRead(storeExercise(text), ({ exercise }) =>
    navigate({ screen: 'rule', name: exercise.name }),
  );

/** An experiment is not stored, because its URL contains all of it. */
const openExperimentText: Opener = (text) =>
  openIfRead(readText(EXPERIMENT_FILE, text), ({ experiment }) =>
    navigate({ screen: 'experiment', source: experimentFragment(experiment) }),
  );

const openPuzzleText: Opener = (text) =>
  openIfRead(storedPuzzles.store(text), ({ puzzle }) => openPuzzle(puzzle));

const openRun: Opener = (text) =>
  openIfRead(readRun(text), ({ scene, handIn }) => openHandIn(scene, handIn));

const openSceneText: Opener = (text) =>
  explainedByKind(
    text,
    SCENE_KINDS,
    openIfRead(storeSceneText(text), ({ scene }) => openScene(scene)),
  );

async function openScheduleText(text: string): Promise<Done> {
  const read = readAnySchedule(text);
  if (read.ok) await leaveForSchedule({ text: text.trimEnd() });
  return read;
}

const OPENERS: Partial<Record<FileKind, Opener>> = {
  lesson: openSceneText,
  'hand-in': openRun,
  experiment: openExperimentText,
  puzzle: openPuzzleText,
  exercise: openExercise,
  schedule: openScheduleText,
};

/** Opens a file, treating any other kind as a lesson so that the error message says what it is or what is missing. */
export const openLesson: Opener = (text) => (OPENERS[fileKindOf(text)] ?? openSceneText)(text);

export async function openFile(live: Live, file: File): Promise<void> {
  const { name } = file;
  closeNotice('file');
  const before = noticesNow();
  const open: Opener = async (text) => {
    const kind = fileKindOf(text);
    if (kind === 'script' && hasSayLine(text)) return openSceneText(text);
    const isRun =
      kind === 'recording' || (['script', 'unknown'].includes(kind) && !/\.ya?ml$/i.test(name));
    if (!isRun) return (OPENERS[kind] ?? openSceneText)(text);
    return explainedByKind(text, [kind], await openRecording(live, { name, text }, before));
  };
  const read = await readChosen(file);
  const done = read.ok ? await open(read.text) : read;
  if (!done.ok) showNotOpened(name, done.reason);
}
