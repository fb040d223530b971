// Forms where a student enters or corrects their name, or hands a shared computer to the next student.

import { useRef, useState, type ReactNode } from 'react';
import { assignmentTitle, type Assignment, type Task } from '../../../grading/assignment.ts';
import { NAME_MAX } from '../../../grading/hand-in.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { includesName } from '../../../grading/names.ts';
import type { Renaming } from '../../../grading/rename.ts';
import type { ScoreSheet } from '../../../grading/score-sheet.ts';
import { tidyName } from '../../../grading/work.ts';
import { inLanguage } from '../../../language/authored.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { listed } from '../../../projections/state/format.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { TextField } from '../../components/fields.tsx';
import { correctName, renamingTo, signInAs, useHomework } from './homework-store.ts';
import { namesWithWork } from './stored-sheets.ts';

interface FieldProps {
  readonly name: string;
  readonly change: (name: string) => void;
  readonly submit: () => void;
  readonly autoFocus?: boolean;
}

const NameField = ({ name, change, submit, autoFocus }: FieldProps): ReactNode => (
  <TextField
    className="result-name"
    label={t('Your name')}
    value={name}
    maxLength={NAME_MAX}
    autoComplete="name"
    autoFocus={autoFocus}
    onChange={change}
    onKeyDown={(event) => {
      if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
      // The same key press must not also click a button that receives the focus.
      event.preventDefault();
      submit();
    }}
  />
);

export function AskName({ assignment }: { readonly assignment: Assignment }): ReactNode {
  const [name, setName] = useState('');
  const { title, about } = assignment;
  const known = namesWithWork(assignment);
  return (
    <>
      <h1 className="lesson-head">{inLanguage(title)}</h1>
      {about !== null && <p className="lesson-say">{inLanguage(about)}</p>}
      <NameField name={name} change={setName} submit={() => signInAs(name)} />
      <p className="desk-note">
        {t(
          'Write it as you did when you enrolled. If someone else has the same name, add your student ID or email address after it. Your clusters follow from your name, so work under another name does not count for you.',
        )}
      </p>
      <BigButton isPrimary aria-disabled={name.trim() === ''} onClick={() => signInAs(name)}>
        {t('Start')}
      </BigButton>
      {known.length > 0 && (
        <div className="button-row known-names" role="group" aria-labelledby="known-names">
          <p id="known-names" className="desk-note">
            {t('Names with work in this browser')}
          </p>
          {known.map((each) => (
            <Button key={each} onClick={() => signInAs(each)}>
              <bdi className="ellipsis">{each}</bdi>
            </Button>
          ))}
        </div>
      )}
    </>
  );
}

const titlesOf = (tasks: readonly Task[]): string =>
  listed(tasks.map((task) => t('“{title}”', { title: taskTitle(task) })));

function renamingWords({ seeded, taken }: Renaming, name: string): string {
  if (seeded.length + taken.length === 0) return t('You keep all your work.');
  return paragraph([
    seeded.length === 0
      ? null
      : t(
          'You will have to play {tasks} again, because a challenge’s cluster follows from your name.',
          { tasks: titlesOf(seeded) },
        ),
    taken.length === 0
      ? null
      : t('The new name already has work on {tasks}, and keeps it.', { tasks: titlesOf(taken) }),
    t('What you did there stays under “{name}”: change the name back to get it.', { name }),
    t('You keep all other work.'),
  ]);
}

interface ChangeProps {
  readonly assignment: Assignment;
  readonly sheet: ScoreSheet;
  readonly close: () => void;
}

export function ChangeName({ assignment, sheet, close }: ChangeProps): ReactNode {
  const { by } = sheet.work;
  const [name, setName] = useState(by);
  const isStored = useHomework((state) => state.isStored);
  const isNew = ![by, ''].includes(tidyName(name));
  // A classmate's name can look like a corrected one, so only a click moves work to a name that drops a word.
  const mayBeClassmate = isNew && !includesName(name, by);
  const switchButton = useRef<HTMLButtonElement>(null);
  const correct = (): void => {
    if (!isNew) return;
    correctName(name);
    close();
  };
  const switchStudent = (): void => {
    signInAs(mayBeClassmate ? name : '');
    close();
  };
  return (
    <>
      <p className="desk-over">
        {assignmentTitle(assignment)}
        <Button look="link" onClick={close}>
          {t('Cancel')}
        </Button>
      </p>
      <h1 className="lesson-head">{t('Change the name')}</h1>
      <NameField
        name={name}
        change={setName}
        submit={mayBeClassmate ? () => switchButton.current?.focus() : correct}
        autoFocus
      />
      <p className="desk-note" role="status">
        {paragraph([
          mayBeClassmate ? t('Are you “{name}”? Then correct your name.', { name: by }) : null,
          isNew ? renamingWords(renamingTo(assignment, sheet, name), by) : null,
        ])}
      </p>
      <BigButton isPrimary={!mayBeClassmate} aria-disabled={!isNew} onClick={correct}>
        {t('Correct my name')}
      </BigButton>
      <p className="desk-note">
        {isStored
          ? t('Not you? The work of “{name}” stays in this browser.', { name: by })
          : t('Not you? The work of “{name}” lasts only until you close or reload this tab.', {
              name: by,
            })}
      </p>
      <BigButton ref={switchButton} isPrimary={mayBeClassmate} onClick={switchStudent}>
        {t('Start as another person')}
      </BigButton>
    </>
  );
}
