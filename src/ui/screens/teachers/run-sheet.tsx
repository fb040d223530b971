// A workshop plan's run sheet, for printing or presenting: a minute-by-minute agenda and what the class should learn.

import type { ReactNode } from 'react';
import { assignmentTitle, keyOf, type Task } from '../../../grading/assignment.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { inLanguage, type LocalizedText } from '../../../language/authored.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { PLANS, type Meeting } from '../../../lessons/plans.ts';
import { BLOCK_NAMES, minutesFor, scheduleOf, type Slot } from '../../../lessons/schedule.ts';
import { placeOfTask, totalMinutes } from '../../../lessons/tasks.ts';
import { sceneTextRenderer } from '../../../scenes/scene-words.ts';
import { puzzleText } from '../../../puzzles/puzzle-words.ts';
import { presentPlan } from '../../actions/lesson/presentation-slides.ts';
import { Button } from '../../components/button.tsx';
import { TableHead } from '../../components/table-head.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import { teachersPageName } from '../../navigation/page-names.ts';
import { printPage } from '../../platform/embedding.ts';
import { SplitPage, TeachBar } from '../bars/split-page.tsx';
import { usePlanned } from '../gradebook/assignments-store.ts';
import { taskNote } from '../gradebook/task-words.ts';
import {
  firstSlideOf,
  introSlidesOf,
  lessonSlideOf,
  slideName,
  summarySlideOf,
  type Slide,
} from '../workshop/slides.ts';
import { ForTeachers } from './for-teachers.tsx';
import { PlanCard } from './plan-card.tsx';

export function RunSheet(): ReactNode {
  const planId = useRoute((route) => route.screen === 'teachers' && route.plan);
  const plan = PLANS.find(({ id }) => id === planId);
  if (plan === undefined) return <ForTeachers />;
  return (
    <SplitPage
      bar={<TeachBar page="run-sheet" />}
      label={t('The assignment')}
      words={
        <>
          <PlanCard plan={plan}>
            <Button icon="print" onClick={printPage}>
              {t('Print')}
            </Button>
          </PlanCard>
          <p className="desk-note">
            {t('To start the slides at a row or a lesson, click its underlined name.')}
          </p>
        </>
      }
    >
      <div
        className="desk-sheet handouts"
        tabIndex={0}
        role="group"
        aria-label={teachersPageName('run-sheet')}
      >
        <article className="paper run-sheet">
          {plan.meetings.map((meeting) => (
            <Schedule key={meeting.id} meeting={meeting} />
          ))}
          <footer>
            {t('All minutes are estimates. Keep this sheet to yourself: it has answers and hints.')}
          </footer>
        </article>
      </div>
    </SplitPage>
  );
}

function Schedule({ meeting }: { meeting: Meeting }): ReactNode {
  const assignment = usePlanned(meeting);
  const schedule = scheduleOf(meeting, assignment);
  return (
    <section>
      <h1>{assignmentTitle(assignment)}</h1>
      <table>
        <TableHead names={[t('Minutes'), t('What to do')]} />
        <tbody>
          {schedule.map((slot) => (
            <SlotRow key={firstSlideOf(slot)} meeting={meeting} schedule={schedule} slot={slot} />
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface SlotProps {
  readonly meeting: Meeting;
  readonly schedule: readonly Slot[];
  readonly slot: Slot;
}

function SlotRow({ meeting, schedule, slot }: SlotProps): ReactNode {
  const { kind, from, to, tasks, block, talk } = slot;
  const link = (slide: string, words: string): ReactNode => (
    <button type="button" onClick={() => presentPlan(meeting.id, slide)}>
      {words}
    </button>
  );
  const slideLine = (slide: Slide): ReactNode => (
    <p key={slide.id}>
      <b>{link(slide.id, slideName(slide))}</b>
      <small>{t('One slide')}</small>
    </p>
  );
  // The welcome row lists the intro slides last, because its advice is about the welcome slide, which comes first.
  const intro = slot === schedule[0] && introSlidesOf(schedule).map(slideLine);
  return (
    <tr>
      <th scope="row">
        <b>{kind === 'homework' ? totalMinutes(tasks) : `${from}–${to}`}</b>{' '}
        {link(firstSlideOf(slot), BLOCK_NAMES[kind]())}
      </th>
      <td>
        {kind !== 'welcome' && intro}
        {tasks.map((task, i) => (
          <p key={keyOf(task)}>
            <b>
              {block
                ? `${block.tasks[i]?.number}. ${taskTitle(task)}`
                : link(lessonSlideOf(task), taskTitle(task))}
            </b>
            <small>{taskNote(task, placeOfTask(task), minutesFor(slot, task))}</small>
            <span>{teachersNotes(task)}</span>
          </p>
        ))}
        {talk && (
          <p>
            <i>
              {talk.question
                ? t('Discuss: {question}', { question: talk.question() })
                : talk.words?.()}
            </i>
            <small>{t('{minutes} min', { minutes: talk.minutes })}</small>
          </p>
        )}
        {kind === 'welcome' && intro}
        {slot === schedule.at(-1) && slideLine(summarySlideOf(schedule))}
      </td>
    </tr>
  );
}

/** A challenge's hints, the hints for a puzzle's fix, or the rules that a lesson's questions teach. */
function teachersNotes(task: Task): string {
  if (task.kind === 'puzzle')
    return paragraph(task.puzzle.hints.fix.map((hint) => puzzleText(task.puzzle, hint)));
  if (!('scene' in task)) return '';
  const { challenge, script } = task.scene;
  const texts: readonly LocalizedText[] =
    challenge?.hints ?? script.flatMap<LocalizedText>(({ ask }) => ask?.rule ?? []);
  // Skip texts with placeholders, which can only be filled in by running the lesson.
  const plain = texts.filter((text) => !inLanguage(text).includes('{{'));
  return paragraph(plain.map(sceneTextRenderer(task.scene)));
}
