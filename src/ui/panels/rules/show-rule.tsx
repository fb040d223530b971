// The button that opens a rule's code in the side panel.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { useShownRule, type ShownRule } from '../../state/selection/shown-rule.ts';

interface Props extends ShownRule {
  readonly look?: string;
}

export function ShowRule({ decision, sentence, look = 'text' }: Props): ReactNode {
  return (
    <Button
      look={look}
      className="show-rule"
      aria-description={sentence}
      onClick={() => useShownRule.setState({ shown: { decision, sentence } })}
    >
      {t('Show the rule')}
    </Button>
  );
}
