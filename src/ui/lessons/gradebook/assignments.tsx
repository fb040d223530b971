// Assignments: a teacher picks tasks, and gets one link for the class, a file to keep, and a SCORM package.

import { useEffect, useMemo, useState } from 'react';
import { startReplays } from '../../../browser/page/replays.ts';
import { ruleTask } from '../../../grading/own-rule.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import { capital, withStop } from '../../../projections/state/format.ts';
import { writeAssignmentLink } from '../../../grading/assignment-link.ts';
import {
  builtInTask,
  fileNameOf,
  keyOf,
  questionCount,
  sceneTask,
  TASKS_MAX,
  type Assignment,
  type Task,
} from '../../../grading/assignment.ts';
import { scormPackage } from '../../../grading/scorm.ts';
import { hidesAnswers, lacksSolution } from '../../../scenes/for-students.ts';
import type { Finding } from '../../../scenes/scene-warnings.ts';
import { LinkAdvice } from '../../controls/link-advice.tsx';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { useOwnExercises } from '../../player/own-exercises.ts';
import { useOwnScenes } from '../../player/own-scenes.ts';
import { copy } from '../../platform/copy.ts';
import { addressOf } from '../../actions/page-link.ts';
import { usePublicAddress } from '../../platform/public-address.ts';
import { offerFile } from '../../actions/say-done.ts';
import { TeachBar } from '../learn/teach-bar.tsx';
import {
  keepAssignment,
  openAssignmentFiles,
  removeAssignment,
  saveAssignment,
  useAssignments,
} from './assignments-store.ts';
import { FileButton } from './file-button.tsx';
import { chooseAssignment } from './gradebook-store.ts';
import { GROUPS } from './marks-table.tsx';

/** The id decides the seeds, so it is new for each assignment and stays when the title changes. */
const blank = (): Assignment => ({
  id: `homework-${crypto.getRandomValues(new Uint32Array(1))[0]?.toString(36)}`,
  title: '',
  about: null,
  pass: null,
  tasks: [],
});

const titled = (draft: Assignment): Assignment => ({
  ...draft,
  title: draft.title.trim() || 'Homework',
  about: draft.about?.trim() || null,
});

export function Assignments() {
  const { all, unreadable } = useAssignments();
  const [draft, setDraft] = useState(() => all.at(-1) ?? blank());
  const [problem, setProblem] = useState('');
  const change = (changes: Partial<Assignment>) => {
    const next = { ...draft, ...changes };
    setDraft(next);
    if (next.tasks.length > 0) keepAssignment(titled(next));
  };
  const open = async (files: File[]) => {
    const read = await openAssignmentFiles(files);
    setProblem(read.ok ? '' : read.reason);
    if (read.ok) setDraft(read.assignment);
  };
  const isStored = all.some(({ id }) => id === draft.id);
  const findings = useFindings(draft);
  return (
    <div className="desk-page">
      <TeachBar page="assignments" />
      <main className="desk-split">
        <section className="desk-words" aria-label="The assignment">
          <h1 className="lesson-head">Set homework with one link.</h1>
          <Fields draft={draft} change={change} />
          {draft.tasks.length === 0 ? (
            <p className="lesson-say">Pick at least one task.</p>
          ) : (
            <HandOut assignment={titled(draft)} findings={findings} />
          )}
        </section>
        <section className="desk-sheet" aria-label="Tasks">
          <div className="teach-line">
            <select
              className="input"
              aria-label="Assignment"
              value={isStored ? draft.id : ''}
              onChange={({ target }) =>
                setDraft(all.find(({ id }) => id === target.value) ?? blank())
              }
            >
              {all.map(({ id, title }) => (
                <option key={id} value={id}>
                  {title}
                </option>
              ))}
              <option value="">A new assignment</option>
            </select>
            <FileButton className="button" onFiles={(files) => void open(files)}>
              <Icon name="upload" />
              Open a file
            </FileButton>
            {isStored && (
              <Button
                look="plain"
                icon="trash"
                onClick={() => {
                  removeAssignment(all.find(({ id }) => id === draft.id) ?? draft);
                  setDraft(blank());
                }}
              >
                Remove
              </Button>
            )}
          </div>
          <p className="desk-note" role="status">
            {[problem, ...unreadable].join(' ').trim()}
          </p>
          <Picker tasks={draft.tasks} findings={findings} change={(tasks) => change({ tasks })} />
        </section>
      </main>
    </div>
  );
}

function Fields({
  draft,
  change,
}: {
  draft: Assignment;
  change: (to: Partial<Assignment>) => void;
}) {
  return (
    <>
      <label className="desk-field">
        Title
        <input
          className="input"
          value={draft.title}
          maxLength={80}
          placeholder="Homework"
          onChange={({ target }) => change({ title: target.value })}
        />
      </label>
      <label className="desk-field">
        Your words to the class
        <input
          className="input"
          value={draft.about ?? ''}
          maxLength={600}
          placeholder="Hand in the file by Friday."
          onChange={({ target }) => change({ about: target.value })}
        />
      </label>
    </>
  );
}

type Findings = ReadonlyMap<Task, readonly Finding[]>;

/** Checks one task after the other in a worker. A changed task is another object, so it is checked again. */
function useFindings(draft: Assignment): Findings {
  const [findings, setFindings] = useState<Findings>(new Map());
  const next = draft.tasks.find((task) => needsCheck(task) && !findings.has(task));
  const { id } = draft;
  useEffect(() => {
    if (next === undefined) return undefined;
    const starting = startReplays();
    let isWanted = true;
    void starting
      .then(({ call }) => call.checkTask({ id }, next))
      .catch(() => [{ ok: false, says: 'checking this crashed' }])
      .then((found) => isWanted && setFindings((known) => new Map(known).set(next, found)));
    return () => {
      isWanted = false;
      void starting.then(({ end }) => end());
    };
  }, [id, next]);
  return findings;
}

const needsCheck = (task: Task): boolean =>
  task.kind === 'rule'
    ? task.own !== null
    : task.isOwn || (task.kind === 'challenge' && task.seed === 'name');

async function fetchOwn(path: string): Promise<Uint8Array> {
  const response = await fetch(
    new URL(path === 'index.html' ? location.pathname : path, document.baseURI),
  );
  if (!response.ok) throw new Error(`${path} is not on this server`);
  return new Uint8Array(await response.arrayBuffer());
}

function HandOut({ assignment, findings }: { assignment: Assignment; findings: Findings }) {
  usePublicAddress();
  const [said, setSaid] = useState('');
  const checked = assignment.tasks.filter(needsCheck);
  const wrong = checked.find((task) => findings.get(task)?.some(({ ok }) => !ok));
  const open = checked.find((task) => !findings.has(task));
  if (wrong !== undefined || open !== undefined)
    return (
      <p className="lesson-say" role="status">
        {wrong ? `“${wrong.title}” is not ready for a class.` : `Checking “${open?.title}”.`}
      </p>
    );
  const made = writeAssignmentLink(assignment);
  const address = made.ok ? addressOf(made.fragment) : '';
  const copyLink = async () => {
    const link = { text: address, title: 'Link for the class', link: {} };
    setSaid((await copy({ ...link, feedback: 'caller-warns' })) ? 'Copied.' : '');
  };
  const pack = async () => {
    setSaid('Packing the page.');
    try {
      const zip = await scormPackage(assignment, fetchOwn);
      offerFile(zip as Uint8Array<ArrayBuffer>, `${fileNameOf(assignment)}.zip`, 'application/zip');
      setSaid('Saved. Upload it to your course as a SCORM package.');
    } catch (error) {
      setSaid(`Loom could not pack the page: ${(error as Error).message}. Check the network.`);
    }
  };
  const grade = () => {
    chooseAssignment(assignment.id);
    navigate({ screen: 'teachers', page: 'gradebook' });
  };
  return (
    <>
      <label className="desk-field">
        The link, without solutions
        <textarea
          className="input"
          readOnly
          rows={3}
          value={made.ok ? address : made.reason}
          onFocus={({ target }) => target.select()}
        />
      </label>
      <button
        type="button"
        className="big-button big-primary"
        disabled={!made.ok}
        onClick={() => void copyLink()}
      >
        <Icon name="link" />
        <strong>Copy the link for the class</strong>
      </button>
      {assignment.tasks.some((task) => task.kind === 'rule' && task.own !== null) && (
        <p className="desk-note">
          A determined student can work out your own exercise’s rule from the link.
        </p>
      )}
      {made.ok && <LinkAdvice link={address} />}
      <div className="teach-line">
        <Button icon="download" onClick={() => saveAssignment(assignment)}>
          Save your file
        </Button>
        <Button icon="download" onClick={() => void pack()}>
          Save a SCORM package
        </Button>
        <Button icon="inbox" onClick={grade}>
          Open the gradebook
        </Button>
      </div>
      <p className="desk-note" role="status">
        {said}
      </p>
      <p className="desk-note desk-foot">
        Keep your file to yourself: it has your solutions, and grading in another browser needs it.
      </p>
    </>
  );
}

interface PickerProps {
  readonly tasks: readonly Task[];
  readonly findings: Findings;
  readonly change: (tasks: readonly Task[]) => void;
}

function Picker({ tasks, findings, change }: PickerProps) {
  const own = useOwnScenes(({ scenes }) => scenes);
  const exercises = useOwnExercises();
  const rules = useMemo(
    () => exercises.map(ruleTask).filter((task) => task.own?.file !== null),
    [exercises],
  );
  const offered: Task[] = [
    ...own
      .filter((scene) => !lacksSolution(scene) && !hidesAnswers(scene))
      .map((scene) => sceneTask(scene, true)),
    ...LIBRARY.sceneIds
      .flatMap((id) => LIBRARY.revisions(id).slice(-1))
      .map((scene) => builtInTask(scene, LIBRARY))
      .map((task) => ('needsFixedSeed' in task ? { ...task, seed: 'fixed' as const } : task)),
    ...rules,
    ...LIBRARY.rules,
  ].filter((task) => task.kind !== 'lesson' || questionCount(task.scene) > 0);
  const choices = [...new Map([...offered, ...tasks].map((task) => [keyOf(task), task])).values()];
  const put = (task: Task, next: Task | null) =>
    change(
      tasks.includes(task)
        ? tasks.flatMap((each) => (each === task ? (next ?? []) : each))
        : [...tasks, task],
    );
  return (
    <div className="picker">
      {Object.entries(GROUPS).map(([kind, title]) => (
        <fieldset key={kind}>
          <legend>{title}</legend>
          {choices
            .filter((task) => task.kind === kind)
            .map((task) => (
              <div key={task.id}>
                <label>
                  <input
                    type="checkbox"
                    checked={tasks.includes(task)}
                    disabled={!tasks.includes(task) && tasks.length >= TASKS_MAX}
                    onChange={() => put(task, null)}
                  />
                  {task.title}
                </label>
                {tasks.includes(task) && (
                  <Choices task={task} found={findings.get(task)} put={(next) => put(task, next)} />
                )}
              </div>
            ))}
        </fieldset>
      ))}
    </div>
  );
}

interface ChoicesProps {
  readonly task: Task;
  readonly found: readonly Finding[] | undefined;
  readonly put: (task: Task) => void;
}

function Choices({ task, found, put }: ChoicesProps) {
  const says = found?.map((each) => withStop(capital(each.says)));
  return (
    <div className="picker-choices">
      {task.kind === 'challenge' && (
        <label>
          <input
            type="checkbox"
            checked={task.seed === 'fixed'}
            onChange={({ target }) => put({ ...task, seed: target.checked ? 'fixed' : 'name' })}
          />
          A fixed seed for everybody
        </label>
      )}
      {task.kind === 'lesson' && task.isOwn && (
        <label>
          <input
            type="checkbox"
            checked={task.answers === 'shown'}
            onChange={({ target }) =>
              put({ ...task, answers: target.checked ? 'shown' : 'hidden' })
            }
          />
          Show and explain the answers
        </label>
      )}
      {needsCheck(task) && (
        <p data-wrong={found?.some(({ ok }) => !ok) || undefined}>
          {says?.join(' ') ?? 'Checking.'}
        </p>
      )}
    </div>
  );
}
