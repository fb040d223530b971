// The student's homework screen. It shows their name and progress, and lets them submit all of their work at once.

import { useState } from 'react';
import { inLanguage } from '../../../language/authored.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { assignmentTitle, fileNameOf, type Assignment } from '../../../grading/assignment.ts';
import { scoreOf, type ScoreSheet } from '../../../grading/score-sheet.ts';
import { writeWork, writeWorkLink } from '../../../grading/work.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { openList } from '../../navigation/navigate.ts';
import { copy } from '../../platform/copy.ts';
import { addressOf, linksLeadNowhere } from '../../platform/public-address.ts';
import { saveHandIn } from '../../actions/save-hand-in.ts';
import { SplitPage } from '../bars/split-page.tsx';
import { LearnBar } from '../bars/learn-bar.tsx';
import { notStoredWords, reportToLms, useHomework, type LmsStatus } from './homework-store.ts';
import { AskName, ChangeName } from './name-forms.tsx';
import { TaskList } from './task-list.tsx';
import { isDone } from './task-progress.ts';

/** `body` is the encoded assignment. */
export function HomeworkScreen({ body }: { readonly body: string }) {
  const { assignment, sheet, platform, body: loaded } = useHomework();
  if (assignment === null || loaded !== body) return null;
  return (
    <SplitPage
      bar={
        <LearnBar
          back={platform === null ? { words: t('Course'), go: openList } : null}
          group={t('Assignment')}
          title={assignmentTitle(assignment)}
        />
      }
      label={t('Your hand-in')}
      words={
        sheet === null ? (
          <AskName assignment={assignment} />
        ) : (
          <HomeworkSummary assignment={assignment} sheet={sheet} />
        )
      }
    >
      <TaskList assignment={assignment} sheet={sheet} locked={platform === 'finished'} />
    </SplitPage>
  );
}

interface Props {
  readonly assignment: Assignment;
  readonly sheet: ScoreSheet;
}

function HomeworkSummary({ assignment, sheet }: Props) {
  const platform = useHomework((state) => state.platform);
  const { tasks, about, title } = assignment;
  const done = tasks.filter((task) => isDone(task, sheet));
  const inPlatform = platform !== null && platform !== 'missing';
  const [isRenaming, setRenaming] = useState(false);
  if (isRenaming)
    return <ChangeName assignment={assignment} sheet={sheet} close={() => setRenaming(false)} />;
  return (
    <>
      <p className="desk-over">
        <bdi>{sheet.work.by}</bdi>
        {!inPlatform && (
          <Button look="link" onClick={() => setRenaming(true)}>
            {t('Change the name')}
          </Button>
        )}
      </p>
      <h1 className="lesson-head">{inLanguage(title)}</h1>
      {about !== null && <p className="lesson-say">{inLanguage(about)}</p>}
      <p className="lesson-say">
        {paragraph([
          t('{done} of {count, plural, one {# task} other {# tasks}} done.', {
            done: done.length,
            count: tasks.length,
          }),
          inPlatform ? t('Your score is {score}%.', { score: scoreOf(assignment, sheet) }) : null,
        ])}
      </p>
      {platform !== null && (
        <p className="desk-note" role="status">
          {platformWords()[platform]}
        </p>
      )}
      {(platform === 'heard' || platform === 'refused') && (
        <BigButton isPrimary icon="check" onClick={() => reportToLms(true)}>
          {t('Finish')}
        </BigButton>
      )}
      <HandIn assignment={assignment} sheet={sheet} quiet={inPlatform} />
    </>
  );
}

const platformWords = (): Readonly<Record<LmsStatus, string>> => ({
  heard: t('Your course has your score. You can leave and continue later.'),
  refused: t('Your course did not accept your score. Try Finish, or save a file and hand that in.'),
  missing: t(
    'Loom cannot reach your course, so it reports no score. Open the assignment from the course, or hand in a file.',
  ),
  finished: t('Finished. Your course has your score, and you can close this window.'),
});

function HandIn({ assignment, sheet, quiet }: Props & { readonly quiet: boolean }) {
  const isPackaged = useHomework((state) => state.platform !== null);
  const isStored = useHomework((state) => state.isStored);
  const [message, setMessage] = useState('');
  const { work } = sheet;
  const save = () => {
    const file = `${work.by}-${fileNameOf(assignment)}`
      .replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')
      .replace(/^-/, '');
    setMessage(saveHandIn(writeWork(work), file));
  };
  const copyLink = async () => {
    const link = writeWorkLink(work);
    if (!link.ok) return setMessage(link.reason);
    const text = addressOf(link.rest);
    const copied = await copy({
      text,
      title: t('Link to hand in'),
      link: { save },
      feedback: 'caller',
    });
    return setMessage(copied ? t('Copied. Paste it where your teacher collects homework.') : '');
  };
  return (
    <>
      {!quiet && !isStored && (
        <p className="desk-note" role="alert">
          <strong>{notStoredWords()}</strong>
        </p>
      )}
      <button
        type="button"
        className={quiet ? 'lesson-link' : 'big-button big-primary'}
        onClick={save}
      >
        {!quiet && <Icon name="download" />}
        <strong>{t('Save a file to hand in')}</strong>
      </button>
      {!isPackaged && !linksLeadNowhere() && (
        <BigButton icon="link" onClick={() => void copyLink()}>
          {t('Copy the link to hand in')}
        </BigButton>
      )}
      <p className="desk-note" role="status">
        {message}
      </p>
      {!quiet && (
        <p className="desk-note desk-foot">
          {paragraph([
            t('You can hand in at any time, and again later. One hand-in has all your tasks.'),
            isStored ? t('Your work is kept in this browser.') : null,
            t('Loom sends nothing by itself.'),
          ])}
        </p>
      )}
    </>
  );
}
