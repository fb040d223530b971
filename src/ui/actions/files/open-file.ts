// Detects a file's type from its text and opens it as a lesson, student submission, experiment, puzzle, rule exercise,
// schedule, recording or script.

import type { Done } from '../../../browser/protocol/session-types.ts';
import { experimentFragment } from '../../../experiments/experiment-link.ts';
import { isExperimentText, readExperimentText } from '../../../experiments/experiment-text.ts';
import { isAssignmentText } from '../../../grading/assignment-link.ts';
import { isHandInFile } from '../../../grading/hand-in.ts';
import { looksLikeSchedule } from '../../../lab/console/schedule-shape.ts';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import { tellsStory } from '../../../lab/script-runs/is-script.ts';
import { t } from '../../../language/translate.ts';
import { readSchedule } from '../../../schedules/notation/read-schedule.ts';
import { isPuzzleText } from '../../../puzzles/read-puzzle.ts';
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
  openIfRead(readExperimentText(text), ({ experiment }) =>
    navigate({ screen: 'experiment', source: experimentFragment(experiment) }),
  );

const openPuzzleText: Opener = (text) =>
  openIfRead(storedPuzzles.store(text), ({ puzzle }) => openPuzzle(puzzle));

const openRun: Opener = (text) =>
  openIfRead(readRun(text), ({ scene, handIn }) => openHandIn(scene, handIn));

const openSceneText: Opener = (text) =>
  openIfRead(storeSceneText(text), ({ scene }) => openScene(scene));

const refuseAssignment: Opener = () =>
  refuse(t('It is an assignment. Open it in Assignments or the Gradebook, under For teachers.'));

/** Picks the opener for a file. The order matters, because a file type checked earlier can embed one checked later. */
function openerOf(text: string): Opener | null {
  if (isHandInFile(text)) return openRun;
  if (isAssignmentText(text)) return refuseAssignment;
  if (isExperimentText(text)) return openExperimentText;
  if (isPuzzleText(text)) return openPuzzleText;
  if (/format["']?\s*:\s*["'“‘]?loom-rule\/|^rule:/m.test(text)) return openExercise;
  if (tellsStory(text)) return openSceneText;
  return /^[ \t]*script:|"script"\s*:\s*\[/m.test(text) ? openSceneText : null;
}

/** Opens a file, treating an unknown type as a lesson so that the error message says what is missing. */
export const openLesson: Opener = (text) => (openerOf(text) ?? openSceneText)(text);

export async function openFile(live: Live, file: File): Promise<void> {
  const { name } = file;
  closeNotice('file');
  const before = noticesNow();
  const fallback: Opener = /\.ya?ml$/i.test(name)
    ? openSceneText
    : (text) => openRecording(live, { name, text }, before);
  const read = await readChosen(file);
  if (read.ok && looksLikeSchedule(read.text) && readSchedule(read.text, { isPrinted: true }).ok) {
    await leaveForSchedule({ text: read.text.trimEnd() });
    return;
  }
  const done = read.ok ? await (openerOf(read.text) ?? fallback)(read.text) : read;
  if (!done.ok) showNotOpened(name, done.reason);
}
