// Renders the buttons under the step table's headline: its rule, a way to unblock a client, and links to schedules.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { nextHelp } from '../../../projections/explanations/actions/step-column.ts';
import { SCHEDULE_EXAMPLES } from '../../../schedules/examples.ts';
import { hasCrashedCommit } from '../../../schedules/from-table.ts';
import { leaveForSchedule, offersSchedules, openAsSchedule } from '../../actions/open-schedule.ts';
import { runUnblockAction } from '../../actions/take-step.ts';
import { answerAbout } from '../../actions/why-answer.ts';
import { Button } from '../../components/button.tsx';
import { useLive, useModel, useSessionState } from '../../state/cluster/live.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';
import { ShowRuleButton } from '../rules/show-rule-button.tsx';

/** Offers an action that unblocks a client or, after a crashed commit, to try a crash at every step. */
export function HelpButton(): ReactNode {
  const live = useLive();
  const help = useModel(nextHelp);
  const hasCrashed = useModel(hasCrashedCommit);
  const crashes = hasCrashed && offersSchedules(live);
  if (help === null && !crashes) return null;
  const run = (): Promise<void> =>
    help === null ? openAsSchedule(live, { crashes: true }) : runUnblockAction(live, help);
  return (
    <Button
      className="job-button try-next"
      look="primary"
      onClick={({ detail }) => detail < 2 && void run()}
    >
      {help?.label ?? t('Try a crash at every step')}
    </Button>
  );
}

export function ClassicCases(): ReactNode {
  const live = useLive();
  if (!offersSchedules(live)) return null;
  return (
    <nav className="classic-cases" aria-label={t('Classic cases')}>
      <h3>{t('Classic cases')}</h3>
      {SCHEDULE_EXAMPLES.map((example) => (
        <Button key={example.id} look="text" onClick={() => void leaveForSchedule(example)}>
          {example.title()}
        </Button>
      ))}
    </nav>
  );
}

/** Links to the rule behind the headline, but only while paused, because searching the journal is too slow for every frame. */
export function RuleLink({ about }: { readonly about: Selection }): ReactNode {
  const live = useLive();
  const { playing } = useSessionState();
  const main = useModel(
    () => (playing ? null : answerAbout(live, about).main),
    [live, playing, about],
  );
  return main && <ShowRuleButton decision={main.decision} sentence={main.heading} />;
}
