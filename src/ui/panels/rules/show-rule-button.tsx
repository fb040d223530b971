// The button that opens a rule's code in the side panel.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Decision } from '../../../projections/topics/rules/decision.ts';
import { Button } from '../../components/button.tsx';
import type { ShownRule } from '../../state/selection/shown-rule.ts';
import { showRule } from '../../actions/show-rule.ts';
import { useLive } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';

interface Props extends Omit<ShownRule, 'decision'> {
  /** The decision to show. Pass a function to delay searching the journal until the button is clicked. */
  readonly decision: Decision | (() => Decision);
  readonly look?: string;
}

export function ShowRuleButton({ look = 'text', decision, ...shown }: Props): ReactNode {
  const live = useLive();
  // Hide the button while the reader has to find the broken rule, since even its position could give that away.
  if (useScene(isCaseOpen)) return null;
  const find = typeof decision === 'function' ? decision : () => decision;
  return (
    <Button
      look={look}
      className="show-rule"
      aria-description={shown.sentence}
      onClick={({ currentTarget }) => showRule(live, { ...shown, decision: find() }, currentTarget)}
    >
      {t('Show the rule')}
    </Button>
  );
}
