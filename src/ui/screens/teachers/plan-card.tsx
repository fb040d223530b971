// The card for a ready-made workshop plan, with buttons to present it and to hand out or edit its assignment.

import type { ReactNode } from 'react';
import { create } from 'zustand';
import { must } from '../../../base/assert.ts';
import { fileNameOf } from '../../../grading/assignment.ts';
import { classContent } from '../../../grading/class-file.ts';
import { t } from '../../../language/translate.ts';
import type { TeachingPlan } from '../../../lessons/plans.ts';
import { isAsPlanned } from '../../../lessons/schedule.ts';
import { presentPlan } from '../../actions/lesson/presentation-slides.ts';
import { Button } from '../../components/button.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { useClassFile } from '../../panels/share/use-class-file.ts';
import { storeAssignment, usePlanned } from '../gradebook/assignments-store.ts';
import { ChangedTasks } from '../gradebook/changed-tasks.tsx';
import { chooseAssignment } from '../gradebook/gradebook-store.ts';
import { NewerPlan } from '../gradebook/newer-plan.tsx';
import { useChangedTasks } from '../gradebook/task-versions.ts';
import { totalWords } from '../gradebook/task-words.ts';
import { forgetCountdowns } from '../workshop/countdown.ts';
import { talkPlaceOf } from '../workshop/talk-place.ts';

/** The index of each plan's selected week. It is stored outside the card, so that the run sheet's card shares it. */
const useWeeks = create<Readonly<Record<string, number>>>()(() => ({}));

interface Props {
  readonly plan: TeachingPlan;
  /** The run sheet button. */
  readonly children: ReactNode;
}

export function PlanCard({ plan, children }: Props): ReactNode {
  const index = useWeeks((weeks) => weeks[plan.id] ?? 0);
  const { status, save } = useClassFile();
  const meeting = must(plan.meetings[index], 'a meeting');
  const assignment = usePlanned(meeting);
  // Disable saving if the teacher changed the tasks, because only the Assignments page checks that they work.
  const isChanged = !isAsPlanned(assignment);
  const changed = useChangedTasks(assignment);
  const left = talkPlaceOf(meeting.id);
  const adopt = (): void => {
    storeAssignment(assignment);
    chooseAssignment(assignment.id);
  };
  const handOut = (): void => {
    adopt();
    save(classContent(assignment, []), fileNameOf(assignment));
  };
  const present = (): void => {
    forgetCountdowns(meeting.id);
    presentPlan(meeting.id);
  };
  const edit = (): void => {
    adopt();
    navigate({ screen: 'teachers', page: 'assignments' });
  };
  return (
    <div className="plan-card" role="group" aria-label={plan.title()}>
      <h2>{plan.title()}</h2>
      <p>{plan.about()}</p>
      {plan.meetings.length > 1 && (
        <select
          className="input"
          aria-label={t('Week')}
          value={meeting.title()}
          onChange={({ target }) => useWeeks.setState({ [plan.id]: target.selectedIndex })}
        >
          {plan.meetings.map(({ id, title }) => (
            <option key={id}>{title()}</option>
          ))}
        </select>
      )}
      <div className="teach-line">
        <Button look="primary" icon="download" disabled={isChanged} onClick={handOut}>
          {t('Save the class file')}
        </Button>
        <Button icon="stage" onClick={present}>
          {t('Present this plan')}
        </Button>
      </div>
      <div className="teach-line">
        {children}
        <Button icon="list" onClick={edit}>
          {t('Edit the assignment')}
        </Button>
      </div>
      <p aria-live="polite">
        <span>{t('For students: {total}', { total: totalWords(assignment.tasks) })}</span>
        {isChanged
          ? t('You changed the tasks, so save the file under “Edit the assignment”.')
          : status}
      </p>
      {left !== null && (
        <div className="teach-line">
          <p className="desk-note">{t('You left this talk midway.')}</p>
          <Button icon="play" onClick={() => presentPlan(meeting.id, left.slide, left.place)}>
            {t('Resume the talk')}
          </Button>
        </div>
      )}
      <NewerPlan assignment={assignment} />
      <ChangedTasks assignment={assignment} changed={changed} onUpdate={storeAssignment} />
    </div>
  );
}
