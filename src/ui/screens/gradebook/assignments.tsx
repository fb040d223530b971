// The Assignments page, where a teacher picks tasks for homework and hands them out to a class.

import { Fragment, useEffect, useMemo, useState, type ReactNode } from 'react';
import { shallow } from 'zustand/shallow';
import { startReplays } from '../../../browser/page/replays.ts';
import { withoutTask, withTask } from '../../../grading/arrange-tasks.ts';
import { ruleTask, taskTitle } from '../../../grading/custom-rule.ts';
import { canonicalJson } from '../../../lab/recording/recording-format.ts';
import { inLanguage, retyped, trimmed } from '../../../language/authored.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { hasTestedSeeds, isSuperseded } from '../../../lessons/plan-copies.ts';
import { meetingNamed, MEETINGS } from '../../../lessons/plans.ts';
import { ITEMS } from '../../../lessons/road.ts';
import { assignmentOf } from '../../../lessons/schedule.ts';
import { isCustomTask, taskAt } from '../../../lessons/tasks.ts';
import { capital, withPeriod } from '../../../projections/state/format.ts';
import {
  assignmentData,
  isPoints,
  keyOf,
  POINTS_MAX,
  pointsOf,
  puzzleTask,
  isOnlyPlayed,
  revisionNumber,
  sceneTask,
  storageNameOf,
  TASKS_MAX,
  type Assignment,
  type Task,
} from '../../../grading/assignment.ts';
import { hidesAnswers, lacksSolution } from '../../../scenes/for-students.ts';
import type { SceneFinding } from '../../../scenes/scene-warnings.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox, Options, Select, SelectField, TextField } from '../../components/fields.tsx';
import { useCustomExercises } from '../../state/library/custom-exercises.ts';
import { storedPuzzles } from '../../state/library/custom-puzzles.ts';
import { useCustomScenes } from '../../state/library/custom-scenes.ts';
import { SplitPage, TeachBar } from '../bars/split-page.tsx';
import {
  assignmentNamed,
  storeAssignment,
  storedRevision,
  openAssignmentFiles,
  removeAssignment,
  useAssignments,
  withTaskFiles,
} from './assignments-store.ts';
import { ChangedTasks } from './changed-tasks.tsx';
import { FileButton } from './file-button.tsx';
import { useGradebook } from './gradebook-store.ts';
import { HandOut } from './hand-out.tsx';
import { NewerPlan } from './newer-plan.tsx';
import { TaskOrder } from './task-order.tsx';
import { useChangedTasks, withTasks } from './task-versions.ts';
import { chapterOf, isFoundBy, taskNote, totalWords } from './task-words.ts';

/** The id is random and independent of the title, because the tasks' seeds are derived from it. */
const blank = (): Assignment => ({
  id: `homework-${crypto.getRandomValues(new Uint32Array(1))[0]?.toString(36)}`,
  title: '',
  about: null,
  pass: null,
  tasks: [],
});

const normalized = (draft: Assignment): Assignment => ({
  ...draft,
  title: trimmed(draft.title) ?? t('Homework'),
  about: trimmed(draft.about ?? ''),
});

/** Every edit is stored at once, so a stored copy that differs comes from another tab or from Undo. */
const isBehind = (draft: Assignment, stored: Assignment): boolean =>
  draft.tasks.length > 0 &&
  canonicalJson(assignmentData(normalized(draft))) !== canonicalJson(assignmentData(stored));

export function Assignments() {
  const { unreadable } = useAssignments();
  const [typed, setDraft] = useState(() => useGradebook.getState().assignment ?? blank());
  const stored = storedRevision(typed);
  const draft = stored !== undefined && isBehind(typed, stored) ? stored : typed;
  const [message, setMessage] = useState('');
  const replace = (next: Assignment): void => {
    setDraft(next);
    if (next.tasks.length > 0) storeAssignment(normalized(next));
  };
  const change = (changes: Partial<Assignment>): void => replace({ ...draft, ...changes });
  const open = async (files: File[]) => {
    const added = await withTaskFiles(draft.tasks, files);
    if (added !== null) {
      setMessage(added.ok ? t('Added to your own tasks, below.') : added.reason);
      if (added.ok) replace(withTasks(draft, added.tasks));
      return;
    }
    const read = await openAssignmentFiles(files);
    setMessage(read.ok ? '' : read.reason);
    if (read.ok) setDraft(read.assignment);
  };
  const findings = useFindings(draft);
  return (
    <SplitPage
      bar={<TeachBar page="assignments" />}
      label={t('The assignment')}
      words={
        <>
          <h1 className="lesson-head">{t('Set homework for your class.')}</h1>
          <Fields draft={draft} replace={replace} />
          {draft.tasks.length === 0 ? (
            <p className="lesson-say">{t('Pick at least one task.')}</p>
          ) : (
            <CheckedHandOut
              key={storageNameOf(draft)}
              assignment={normalized(draft)}
              findings={findings}
              replace={replace}
            />
          )}
        </>
      }
    >
      <section className="desk-sheet" aria-label={t('Tasks')}>
        <div className="teach-line">
          <AssignmentMenu chosen={stored} choose={setDraft} />
          <FileButton onFiles={(files) => void open(files)}>{t('Open a file')}</FileButton>
          {stored !== undefined && (
            <Button
              look="plain"
              icon="trash"
              onClick={() => {
                removeAssignment(stored);
                setDraft(blank());
              }}
            >
              {t('Remove')}
            </Button>
          )}
        </div>
        <p className="desk-note" role="status">
          {[message, ...unreadable].join(' ').trim()}
        </p>
        <NewerPlan assignment={normalized(draft)} onChoose={setDraft} />
        <Fragment key={storageNameOf(draft)}>
          <TaskOrder tasks={draft.tasks} change={(tasks) => change({ tasks })} />
          <Picker tasks={draft.tasks} findings={findings} change={(tasks) => change({ tasks })} />
        </Fragment>
      </section>
    </SplitPage>
  );
}

interface MenuProps {
  /** The selected assignment. Undefined for a new one, which is not stored until it has a task. */
  readonly chosen: Assignment | undefined;
  readonly choose: (to: Assignment) => void;
}

function AssignmentMenu({ chosen, choose }: MenuProps): ReactNode {
  const { all, earlier } = useAssignments();
  // Include `chosen`, which is in neither list if it is an older revision of a workshop plan opened from a file.
  const byName = new Map(
    [...all, ...earlier, ...(chosen ? [chosen] : [])].map((each) => [storageNameOf(each), each]),
  );
  const labelOf = (assignment: Assignment): string => {
    const title = inLanguage(assignment.title);
    return isSuperseded(assignment, all)
      ? t('{title} (revision {revision})', { title, revision: revisionNumber(assignment) })
      : title;
  };
  const open = (name: string): void => {
    const meeting = meetingNamed(name);
    const stored = byName.get(name);
    if (stored !== undefined || meeting === undefined) return choose(stored ?? blank());
    const planned = assignmentOf(meeting);
    storeAssignment(planned);
    return choose(planned);
  };
  const unusedPlans = MEETINGS.filter(({ id }) => assignmentNamed(id) === undefined);
  return (
    <Select
      options={[...byName].map(([name, assignment]) => [name, labelOf(assignment)])}
      aria-label={t('Assignment')}
      value={chosen ? storageNameOf(chosen) : ''}
      onChange={open}
    >
      <option value="">{t('A new assignment')}</option>
      <optgroup label={t('Workshop plans')}>
        <Options of={unusedPlans.map(({ id, title }) => [id, title()])} />
      </optgroup>
    </Select>
  );
}

function Fields({ draft, replace }: { draft: Assignment; replace: (next: Assignment) => void }) {
  const { predictions, ...rest } = draft;
  return (
    <>
      <TextField
        className="desk-field"
        label={t('Title')}
        value={inLanguage(draft.title)}
        maxLength={80}
        placeholder={t('Homework')}
        onChange={(typed) => replace({ ...draft, title: retyped(draft.title, typed) })}
      />
      <TextField
        className="desk-field"
        label={t('Your words to the class')}
        value={inLanguage(draft.about ?? '')}
        maxLength={600}
        placeholder={t('Hand in the file by Friday.')}
        onChange={(typed) => replace({ ...draft, about: retyped(draft.about ?? '', typed) })}
      />
      <SelectField
        className="desk-field"
        label={t('A prediction in a lesson earns credit')}
        options={[
          ['right', t('Only if it is right')],
          ['made', t('Whether it is right or wrong')],
        ]}
        value={predictions ?? 'right'}
        onChange={(choice) => replace(choice === 'made' ? { ...rest, predictions: 'made' } : rest)}
      />
    </>
  );
}

/** Looks up the results of checking a task, or undefined if it has not been checked yet. */
type Findings = (task: Task) => readonly SceneFinding[] | undefined;

/** Ignores `points` and `block`, so that editing them does not repeat a check that can take a minute. */
const needsSameCheck = (one: Task, other: Task): boolean =>
  shallow({ ...one, points: 1, block: 1 }, { ...other, points: 1, block: 1 });

/** Checks the tasks one at a time in a worker, and rechecks a task when it changes. */
function useFindings(draft: Assignment): Findings {
  const [checked, setChecked] = useState<readonly (readonly [Task, readonly SceneFinding[]])[]>([]);
  const findings: Findings = (task) =>
    hasTestedSeeds(draft, task) ? [] : checked.find(([known]) => needsSameCheck(known, task))?.[1];
  const next = draft.tasks.find((task) => needsCheck(task) && findings(task) === undefined);
  const { id } = draft;
  useEffect(() => {
    if (next === undefined) return undefined;
    const starting = startReplays();
    let isCurrent = true;
    void starting
      .then(({ call }) => call.checkTask({ id }, next))
      .catch(() => [{ ok: false, says: t('checking this crashed') }])
      .then((found) => isCurrent && setChecked((known) => [...known, [next, found]]));
    return () => {
      isCurrent = false;
      void starting.then(({ end }) => end());
    };
  }, [id, next]);
  return findings;
}

const needsCheck = (task: Task): boolean =>
  isCustomTask(task) || (task.kind === 'challenge' && task.seed === 'name');

interface HandOutProps {
  readonly assignment: Assignment;
  readonly findings: Findings;
  readonly replace: (next: Assignment) => void;
}

function CheckedHandOut({ assignment, findings, replace }: HandOutProps): ReactNode {
  const { all } = useAssignments();
  const [kept, setKept] = useState<readonly string[]>([]);
  const changed = useChangedTasks(assignment).filter(({ task }) => !kept.includes(keyOf(task)));
  const keep = (): void => setKept([...kept, ...changed.map(({ task }) => keyOf(task))]);
  // An earlier revision is there to keep its earlier tasks.
  const isUndecided = changed.length > 0 && !isSuperseded(assignment, all);
  const checked = assignment.tasks.filter(needsCheck);
  const failed = checked.find((task) => findings(task)?.some(({ ok }) => !ok));
  const unready = failed ?? checked.find((task) => findings(task) === undefined);
  if (unready === undefined && !isUndecided) return <HandOut assignment={assignment} />;
  return (
    <>
      {isUndecided && (
        <ChangedTasks assignment={assignment} changed={changed} onUpdate={replace} onKeep={keep} />
      )}
      {unready !== undefined && (
        <p className="lesson-say" role="status">
          {failed
            ? t('“{task}” is not ready for a class.', { task: taskTitle(failed) })
            : t('Checking “{task}”.', { task: taskTitle(unready) })}
        </p>
      )}
    </>
  );
}

interface PickerProps {
  readonly tasks: readonly Task[];
  readonly findings: Findings;
  readonly change: (tasks: readonly Task[]) => void;
}

/** All tasks to choose from, custom ones first. A task in `known` replaces the one with the same key. */
function useAvailableTasks(known: readonly Task[]): Task[] {
  const customScenes = useCustomScenes(({ scenes }) => scenes);
  const exercises = useCustomExercises();
  const rules = useMemo(
    () => exercises.map(ruleTask).filter((task) => task.own?.file !== null),
    [exercises],
  );
  const puzzles = storedPuzzles.use(({ entries }) => entries);
  const offered: Task[] = [
    ...customScenes
      .filter((scene) => !lacksSolution(scene) && !hidesAnswers(scene))
      .map((scene) => sceneTask(scene, true)),
    ...rules,
    ...puzzles.map(({ value }) => puzzleTask(value.puzzle, true)),
    ...ITEMS.flatMap((place) => taskAt(place) ?? []),
    ...known,
  ].filter((task) => isCustomTask(task) || !isOnlyPlayed(task));
  return [...new Map(offered.map((task) => [keyOf(task), task])).values()].toSorted(
    (a, b) => Number(isCustomTask(b)) - Number(isCustomTask(a)),
  );
}

function Picker({ tasks, findings, change }: PickerProps) {
  // Deselected tasks are remembered, so that they keep their version, block and points, and stay in the list.
  const [unchecked, setUnchecked] = useState<readonly Task[]>([]);
  const [filter, setFilter] = useState('');
  const [onlyChecked, setOnlyChecked] = useState(false);
  const shown = useAvailableTasks([...unchecked, ...tasks]).filter(
    (task) => isFoundBy(filter, task) && (!onlyChecked || tasks.includes(task)),
  );
  const update = (task: Task, next: Task): void => change(tasks.with(tasks.indexOf(task), next));
  const toggle = (task: Task): void => {
    if (!tasks.includes(task)) return change(withTask(tasks, task));
    setUnchecked([...unchecked, task]);
    return change(withoutTask(tasks, task));
  };
  return (
    <div className="picker">
      <div className="teach-line picker-bar">
        <input
          className="input"
          type="search"
          aria-label={t('Filter the tasks')}
          placeholder={t('Filter, such as “split” or “drill”')}
          value={filter}
          onChange={({ target }) => setFilter(target.value)}
        />
        <Checkbox checked={onlyChecked} onChange={setOnlyChecked}>
          {t('Only checked tasks')}
        </Checkbox>
        <strong aria-live="polite">{totalWords(tasks)}</strong>
      </div>
      {shown.length === 0 && <p>{t('No task matches this filter.')}</p>}
      {[...new Set(shown.map(chapterOf))].map((chapter) => (
        <fieldset key={chapter}>
          <legend>{chapter}</legend>
          {shown
            .filter((task) => chapterOf(task) === chapter)
            .map((task) => (
              <div key={keyOf(task)}>
                <Checkbox
                  checked={tasks.includes(task)}
                  disabled={!tasks.includes(task) && tasks.length >= TASKS_MAX}
                  onChange={() => toggle(task)}
                >
                  <span>
                    {taskTitle(task)}{' '}
                    <small>
                      {taskNote(task)} · <code>{task.id}</code>
                    </small>
                  </span>
                </Checkbox>
                {tasks.includes(task) && (
                  <Choices task={task} found={findings(task)} put={(next) => update(task, next)} />
                )}
              </div>
            ))}
        </fieldset>
      ))}
      <p className="desk-note">
        {t('To add an experiment or a puzzle from a file, choose “Open a file” above.')}
      </p>
    </div>
  );
}

interface ChoicesProps {
  readonly task: Task;
  readonly found: readonly SceneFinding[] | undefined;
  readonly put: (task: Task) => void;
}

function Choices({ task, found, put }: ChoicesProps) {
  const sentences = found?.map((each) => withPeriod(capital(each.says)));
  return (
    <div className="picker-choices">
      <Points task={task} put={put} />
      {task.kind === 'challenge' && (
        <Checkbox
          checked={task.seed === 'fixed'}
          onChange={(checked) => put({ ...task, seed: checked ? 'fixed' : 'name' })}
        >
          {t('A fixed seed for everybody')}
        </Checkbox>
      )}
      {'answers' in task && task.isOwn && !isOnlyPlayed(task) && (
        <Checkbox
          checked={task.answers === 'shown'}
          onChange={(checked) => put({ ...task, answers: checked ? 'shown' : 'hidden' })}
        >
          {t('Show and explain the answers')}
        </Checkbox>
      )}
      {needsCheck(task) && (
        <p data-wrong={found?.some(({ ok }) => !ok) || undefined}>
          {sentences ? paragraph(sentences) : t('Checking.')}
        </p>
      )}
    </div>
  );
}

function Points({ task, put }: Omit<ChoicesProps, 'found'>): ReactNode {
  // The raw text during editing. While it is empty or invalid, the task keeps its previous points.
  const [typed, setTyped] = useState<string | null>(null);
  const edit = (text: string): void => {
    setTyped(text);
    if (isPoints(Number(text))) put({ ...task, points: Number(text) });
  };
  return (
    <label>
      {t('Points')}
      <input
        className="input"
        type="number"
        min={0}
        max={POINTS_MAX}
        step="any"
        aria-label={t('Points for “{task}”', { task: taskTitle(task) })}
        aria-invalid={typed !== null && !isPoints(Number(typed))}
        value={typed ?? pointsOf(task)}
        onChange={({ target }) => edit(target.value)}
        onBlur={() => setTyped(null)}
      />
    </label>
  );
}
