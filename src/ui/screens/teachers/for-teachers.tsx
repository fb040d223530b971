// The teachers' landing page: workshop plans, teaching tools, ways to create a lesson, and stored custom lessons.

import { useState } from 'react';
import { t } from '../../../language/translate.ts';
import { PLANS } from '../../../lessons/plans.ts';
import { Button } from '../../components/button.tsx';
import type { IconName } from '../../components/icon.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { teachersPageName } from '../../navigation/page-names.ts';
import type { TeachersPage } from '../../navigation/route.ts';
import { useOffline } from '../../platform/offline.ts';
import { LandingPage } from '../course/road-frame.tsx';
import { ActionRow, RowGroup, SchedulesRow } from '../course/row-group.tsx';
import { MakeLessons } from './make-lessons.tsx';
import { CustomLessons, type FeedbackMessage } from './custom-lessons.tsx';
import { PlanCard } from './plan-card.tsx';
import type { ShowFeedback } from './list-rows.tsx';

const PageRow = ({ page, ...row }: { page: TeachersPage; icon: IconName; about: string }) => (
  <ActionRow
    {...row}
    title={teachersPageName(page)}
    onClick={() => navigate({ screen: 'teachers', page })}
  />
);

function OfflineNote() {
  const works = useOffline((offline) => offline.works);
  const words = {
    'not-yet': t('Loom is getting ready for offline use.'),
    'until-reload': t('Ready for offline use, until you reload.'),
    always: t('Ready for offline use.'),
  };
  return (
    <p className="teachers-note" role="status">
      {words[works]}
    </p>
  );
}

export function ForTeachers() {
  const [feedback, setFeedback] = useState<FeedbackMessage | null>(null);
  const say: ShowFeedback = (words, undo) => setFeedback({ words, undo });
  return (
    <LandingPage
      title={t('For teachers')}
      about={t('Your students need only a browser. There is nothing to install, and no account.')}
    >
      <div className="road-sheet plan-list">
        {PLANS.map((plan) => (
          <PlanCard key={plan.id} plan={plan}>
            <Button
              icon="print"
              onClick={() => navigate({ screen: 'teachers', page: 'run-sheet', plan: plan.id })}
            >
              {teachersPageName('run-sheet')}
            </Button>
          </PlanCard>
        ))}
      </div>
      <div className="road-sheet">
        <RowGroup icon="stage" title={t('In class')} about={t('Everybody sees the same cluster.')}>
          <PageRow page="handouts" icon="print" about={t('Print questions or answers')} />
          <PageRow page="links" icon="link" about={t('Open a lesson at any question')} />
          <SchedulesRow />
        </RowGroup>
        <RowGroup icon="flag" title={t('Homework')} about={t('Loom replays the work to grade it.')}>
          <PageRow page="assignments" icon="list" about={t('Set homework with one file or link')} />
          <PageRow page="gradebook" icon="check" about={t('Check homework or single challenges')} />
        </RowGroup>
        <MakeLessons say={say} />
      </div>
      <CustomLessons feedback={feedback} say={say} dismiss={() => setFeedback(null)} />
      <OfflineNote />
    </LandingPage>
  );
}
