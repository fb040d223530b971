// Hand-ins: the gradebook of all known challenges, without a roster, as a line for each submission.

import { memo, useCallback, useMemo, useState } from 'react';
import { assignmentOfChallenges, type Assignment } from '../../../grading/assignment.ts';
import { goalWords, ruleOffWords } from '../../../grading/diagnosis-words.ts';
import { isRun, stateOf } from '../../../grading/diagnosis.ts';
import { isSceneText } from '../../../grading/entry.ts';
import type { Submission } from '../../../grading/files/collect.ts';
import { locationWords } from '../../../grading/files/place.ts';
import { reading, unread } from '../../../grading/files/unread.ts';
import { gradebookOf, type Gradebook, type Outcome } from '../../../grading/gradebook.ts';
import {
  equalRuns,
  listedChallenge,
  listedName,
  listedNote,
  listedResult,
  listSpreadsheet,
} from '../../../grading/hand-in-list.ts';
import { taskTitle } from '../../../grading/own-rule.ts';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { readSceneText } from '../../../scenes/scene-text.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { Button } from '../../components/button.tsx';
import { builtInChallenges } from '../../state/library/known-scenes.ts';
import { keepScene, useOwnScenes, wouldReplace } from '../../state/library/own-scenes.ts';
import { offerFile } from '../../actions/say-done.ts';
import { TeachBar } from '../bars/teach-bar.tsx';
import { useEntries, useGradebook } from './gradebook-store.ts';
import { Inbox, useDrops } from './inbox.tsx';
import { replayListed } from './open-cell.ts';

/** The runs are checked again whenever the assignment is another object, so each list of own scenes keeps its one. */
const assignments = new WeakMap<readonly Scene[], Assignment>();

function knownChallenges(ownScenes: readonly Scene[]): Assignment {
  const known = assignments.get(ownScenes);
  if (known !== undefined) return known;
  const own = ownScenes.filter(({ challenge }) => challenge !== null);
  const builtIn = builtInChallenges().filter(({ id }) => !own.some((scene) => scene.id === id));
  const assignment = assignmentOfChallenges([
    ...own.map((scene) => ({ scene, isOwn: true })),
    ...builtIn.map((scene) => ({ scene, isOwn: false })),
  ]);
  assignments.set(ownScenes, assignment);
  return assignment;
}

/** A challenge's own file is not a submission: it is kept, to judge them. One that a student handed in is never kept. */
function withoutChallenge(
  submission: Submission,
  onKept: (title: string) => void,
): Submission | null {
  const { payload, owner } = submission;
  if (payload.kind !== 'file' || owner !== null || !isSceneText(payload.text)) return submission;
  const read = reading(() => readSceneText(payload.text));
  // The file may be a learner's, with easier goals.
  if (read.ok && !wouldReplace(read.scene)) {
    onKept(sceneTitle(keepScene(read.scene)));
    return null;
  }
  const problem = read.ok
    ? unread('nothing', () =>
        t(
          'This file differs from your challenge {challenge}, so it is ignored. To use it instead, open it under For teachers.',
          { challenge: read.scene.id },
        ),
      )
    : read;
  return { ...submission, payload: { kind: 'none', problem } };
}

export function HandIns() {
  const assignment = knownChallenges(useOwnScenes(({ scenes }) => scenes));
  const entries = useEntries(assignment);
  const book = useMemo(() => gradebookOf(assignment, entries, []), [assignment, entries]);
  const isReading = useGradebook((state) => state.reading > 0);
  const repeated = useGradebook((state) => state.repeated);
  const [kept, setKept] = useState<string | null>(null);
  const sift = useCallback((submission: Submission) => withoutChallenge(submission, setKept), []);
  const isOver = useDrops(sift);
  return (
    <div className="teach-page">
      <TeachBar page="hand-ins" />
      <main className="teach">
        <h1>{t('Check single challenges.')}</h1>
        <p>
          {t(
            'Learners solve a challenge and copy a link, or save a file. Loom replays each run here and judges it again. Nothing leaves this browser.',
          )}
        </p>
        <Inbox isOver={isOver} sift={sift} />
        {kept !== null && (
          <p role="status">{t('Added your challenge “{title}”', { title: kept })}</p>
        )}
        {isReading && <p role="status">{t('Reading what you added.')}</p>}
        {repeated > 0 && (
          <p role="status">
            {t(
              '{count, plural, one {# submission was} other {# submissions were}} in the table already, from a file of the same name.',
              { count: repeated },
            )}
          </p>
        )}
        <Summary book={book} />
        {entries.length > 0 && <Table book={book} />}
      </main>
    </div>
  );
}

function Summary({ book }: { book: Gradebook }) {
  const progress = useGradebook((state) => state.progress);
  const { outcomes } = book;
  if (progress === null && outcomes.length === 0) return null;
  const solved = outcomes.filter(({ diagnosis }) => stateOf(diagnosis) === 'solved').length;
  const save = () => offerFile(listSpreadsheet(book), 'hand-ins.csv', 'text/csv');
  return (
    <div className="teach-line">
      <strong role="status">
        {progress === null
          ? t('{solved} of {count, plural, one {# run} other {# runs}} solved', {
              solved,
              count: outcomes.length,
            })
          : t('{done} of {count, plural, one {# run} other {# runs}} replayed', {
              done: progress.done,
              count: progress.of,
            })}
      </strong>
      <Button icon="download" disabled={progress !== null} onClick={save}>
        {t('Save as a table (CSV)')}
      </Button>
    </div>
  );
}

const heads = (): string[] => [
  t('Name (context: of a person)'),
  t('Challenge'),
  t('Result'),
  t('Goals'),
  t('Rule off'),
  t('Actions (context: of a learner)'),
  t('Hints'),
  t('Same run as'),
];

const Table = memo(function Table({ book: { outcomes } }: { book: Gradebook }) {
  const equal = equalRuns(outcomes);
  return (
    <div className="teach-table">
      <table>
        <thead>
          <tr>
            {heads().map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {outcomes.map((outcome, i) => (
            <Line key={i} outcome={outcome} equal={equal[i] ?? ''} />
          ))}
        </tbody>
      </table>
    </div>
  );
});

function Line({ outcome, equal }: { outcome: Outcome; equal: string }) {
  const { entry, task, diagnosis } = outcome;
  const run = isRun(diagnosis) ? diagnosis : null;
  const name = listedName(outcome);
  const note = listedNote(outcome);
  return (
    <tr data-result={stateOf(diagnosis)}>
      <th scope="row">
        {run === null ? (
          name
        ) : (
          <button type="button" className="lesson-link" onClick={() => replayListed(outcome)}>
            {name}
          </button>
        )}
        <small>{locationWords(entry)}</small>
      </th>
      <td>{task ? taskTitle(task) : listedChallenge(outcome)}</td>
      <td>
        <strong>{listedResult(diagnosis)}</strong>
        {note !== '' && <small>{note}</small>}
      </td>
      <td>{goalWords(diagnosis)}</td>
      <td>{run && ruleOffWords(run)}</td>
      <td className="teach-number">{run?.attempt?.actions}</td>
      <td className="teach-number">{run?.hints}</td>
      <td>{equal}</td>
    </tr>
  );
}
