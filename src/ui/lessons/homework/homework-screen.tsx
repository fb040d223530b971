// A student's assignment: the name, the tasks with how far each is, and one hand-in for all of them.

import { useState } from 'react';
import { t } from '../../../language/translate.ts';
import { plural } from '../../../projections/state/format.ts';
import { fileNameOf, keyOf, type Assignment, type Task } from '../../../grading/assignment.ts';
import { isSolved, scoreOf, type Sheet } from '../../../grading/sheet.ts';
import { writeWork, writeWorkLink } from '../../../grading/work.ts';
import { NAME_MAX } from '../../../grading/hand-in.ts';
import { Icon } from '../../kit/icon.tsx';
import { openList } from '../../navigation/navigate.ts';
import { copy } from '../../platform/copy.ts';
import { addressOf } from '../../actions/page-link.ts';
import { offerFile } from '../../actions/say-done.ts';
import { LearnBar } from '../learn/learn-bar.tsx';
import { report, signAs, useHomework } from './homework-store.ts';
import { openTask } from './open-task.ts';

/** `body` is the encoded assignment. */
export function HomeworkScreen({ body }: { readonly body: string }) {
  const { assignment, sheet, platform, body: loaded } = useHomework();
  if (assignment === null || loaded !== body) return null;
  return (
    <div className="desk-page">
      <LearnBar
        back={platform === null ? { words: t('Course'), go: openList } : null}
        group={t('Assignment')}
        title={assignment.title}
      />
      <main className="desk-split">
        <section className="desk-words" aria-label="Your hand-in">
          {sheet === null ? (
            <AskName {...assignment} />
          ) : (
            <Words assignment={assignment} sheet={sheet} />
          )}
        </section>
        <ol className="desk-sheet tasks" aria-label="Tasks">
          {assignment.tasks.map((task) => (
            <TaskRow key={keyOf(task)} task={task} sheet={sheet} locked={platform === 'finished'} />
          ))}
        </ol>
      </main>
    </div>
  );
}

function AskName({ title, about }: Assignment) {
  const [name, setName] = useState('');
  return (
    <>
      <h1 className="lesson-head">{title}</h1>
      {about !== null && <p className="lesson-say">{about}</p>}
      <label className="result-name">
        Your name
        <input
          className="input"
          value={name}
          maxLength={NAME_MAX}
          autoComplete="name"
          onChange={({ target }) => setName(target.value)}
          onKeyDown={({ key, nativeEvent }) =>
            key === 'Enter' && !nativeEvent.isComposing && signAs(name)
          }
        />
      </label>
      <p className="desk-note">
        Write it as on the class list. Your clusters follow from your name, so work under another
        name does not count for you.
      </p>
      <button
        type="button"
        className="big-button big-primary"
        aria-disabled={name.trim() === ''}
        onClick={() => signAs(name)}
      >
        <strong>Start</strong>
      </button>
    </>
  );
}

interface Props {
  readonly assignment: Assignment;
  readonly sheet: Sheet;
}

function Words({ assignment, sheet }: Props) {
  const platform = useHomework((state) => state.platform);
  const { tasks, about, title } = assignment;
  const done = tasks.filter((task) => stateOf(task, sheet) === 'solved' || isAnswered(task, sheet));
  const inPlatform = platform !== null && platform !== 'missing';
  return (
    <>
      <p className="desk-over">
        <bdi>{sheet.work.by}</bdi>
        {!inPlatform && (
          <button type="button" className="lesson-link" onClick={() => signAs('')}>
            Change the name
          </button>
        )}
      </p>
      <h1 className="lesson-head">{title}</h1>
      {about !== null && <p className="lesson-say">{about}</p>}
      <p className="lesson-say">
        {done.length} of {plural(tasks.length, 'task')} done.
        {inPlatform && ` Your score is ${scoreOf(assignment, sheet)}%.`}
      </p>
      {platform !== null && (
        <p className="desk-note" role="status">
          {PLATFORM[platform]}
        </p>
      )}
      {(platform === 'heard' || platform === 'refused') && (
        <button type="button" className="big-button big-primary" onClick={() => report(true)}>
          <Icon name="check" />
          <strong>Finish</strong>
        </button>
      )}
      <HandIn assignment={assignment} sheet={sheet} quiet={inPlatform} />
    </>
  );
}

const PLATFORM = {
  heard: 'Your course has your score. You can leave and continue later.',
  refused: 'Your course did not accept your score. Try Finish, or save a file and hand that in.',
  missing:
    'Loom cannot reach your course, so it reports no score. Open the assignment from the course, or hand in a file.',
  finished: 'Finished. Your course has your score, and you can close this window.',
} as const;

function HandIn({ assignment, sheet, quiet }: Props & { readonly quiet: boolean }) {
  const isPackaged = useHomework((state) => state.platform !== null);
  const [said, setSaid] = useState('');
  const { work } = sheet;
  const save = () => {
    const file = `${work.by}-${fileNameOf(assignment)}`
      .replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')
      .replace(/^-/, '');
    offerFile(writeWork(work), `${file}.loom.json`);
  };
  const copyLink = async () => {
    const made = writeWorkLink(work);
    if (!made.ok) return setSaid(made.reason);
    const text = addressOf(made.rest);
    const copied = await copy({
      text,
      title: 'Link to hand in',
      link: { save },
      feedback: 'caller',
    });
    return setSaid(copied ? 'Copied. Paste it where your teacher collects homework.' : '');
  };
  return (
    <>
      <button
        type="button"
        className={quiet ? 'lesson-link' : 'big-button big-primary'}
        onClick={save}
      >
        {!quiet && <Icon name="download" />}
        <strong>Save a file to hand in</strong>
      </button>
      {!isPackaged && (
        <button type="button" className="big-button" onClick={() => void copyLink()}>
          <Icon name="link" />
          <strong>Copy the link to hand in</strong>
        </button>
      )}
      <p className="desk-note" role="status">
        {said}
      </p>
      {!quiet && (
        <p className="desk-note desk-foot">
          You can hand in at any time, and again later. One hand-in has all your tasks. Your work is
          kept in this browser, and Loom sends nothing by itself.
        </p>
      )}
    </>
  );
}

function answeredIn(task: Task, sheet: Sheet): number {
  const work = sheet.work.tasks[keyOf(task)];
  return work?.kind === 'lesson' ? Object.keys(work.answers).length : 0;
}

const isAnswered = (task: Task, sheet: Sheet): boolean =>
  answeredIn(task, sheet) === sheet.standings[keyOf(task)]?.[1];

function stateOf(task: Task, sheet: Sheet | null): 'missing' | 'attempted' | 'solved' {
  const standing = sheet?.standings[keyOf(task)];
  if (standing === undefined) return 'missing';
  return isSolved(standing) ? 'solved' : 'attempted';
}

function progressWords(task: Task, sheet: Sheet | null): string {
  const standing = sheet?.standings[keyOf(task)];
  if (sheet === null || standing === undefined) return 'Not started';
  const [reached, of] = standing;
  if (task.kind === 'lesson')
    return task.answers === 'shown' && isAnswered(task, sheet)
      ? `${reached} of ${of} right`
      : `${answeredIn(task, sheet)} of ${of} answered`;
  if (isSolved(standing))
    return keyOf(task) in sheet.work.tasks ? 'Solved' : 'Solved in another browser';
  return task.kind === 'rule' ? 'Not solved yet' : `${reached} of ${plural(of - 1, 'goal')}`;
}

const KINDS = {
  challenge: 'Challenge. Your best run counts.',
  rule: 'Rule. Test it as often as you like.',
  lesson: 'Lesson. Your first answers count.',
} as const;

function TaskRow({ task, sheet, locked }: { task: Task; sheet: Sheet | null; locked: boolean }) {
  const state = stateOf(task, sheet);
  return (
    <li>
      <button type="button" disabled={sheet === null || locked} onClick={() => openTask(task)}>
        <span>
          <strong>{task.title}</strong>
          <small>{KINDS[task.kind]}</small>
        </span>
        <span className="mark" data-state={state}>
          {state === 'solved' && <Icon name="check" />}
          {progressWords(task, sheet)}
        </span>
      </button>
    </li>
  );
}
