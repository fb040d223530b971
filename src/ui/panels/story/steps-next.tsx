// What the headline leads to beside the table of steps: the rule behind it, and the action that helps a client on.

import type { ReactNode } from 'react';
import { nextHelp } from '../../../projections/explanations/actions/step-column.ts';
import { takeHelp } from '../../actions/take-step.ts';
import { answerAbout } from '../../actions/why-answer.ts';
import { Button } from '../../components/button.tsx';
import { useLive, useModel, useSessionState } from '../../state/cluster/live.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';
import { ShowRule } from '../rules/show-rule.tsx';

export function HelpButton(): ReactNode {
  const live = useLive();
  const help = useModel(nextHelp);
  if (help === null) return null;
  return (
    <Button
      className="job-button try-next"
      look="primary"
      onClick={({ detail }) => detail < 2 && void takeHelp(live, help)}
    >
      {help.label}
    </Button>
  );
}

/** Finding the rule searches the journal, which is too slow for every frame. So it is offered while time waits. */
export function RuleLink({ about }: { readonly about: Selection }): ReactNode {
  const live = useLive();
  const { playing } = useSessionState();
  const main = useModel(
    () => (playing ? null : answerAbout(live, about).main),
    [live, playing, about],
  );
  return main && <ShowRule decision={main.decision} sentence={main.heading} />;
}
