// The button that opens the “Why?” panel for a selection.

import { t } from '../../../language/translate.ts';
import { askWhy } from '../../actions/open-why.ts';
import { Button } from '../../components/button.tsx';
import type { Selection } from '../../state/selection/viewer-store.ts';
import { useLive } from '../../state/cluster/live.ts';

interface WhyButtonProps {
  readonly selection: Selection;
  readonly label?: string;
}

export function WhyButton({ selection, label = t('Why?') }: WhyButtonProps) {
  const live = useLive();
  return (
    <Button
      look="small"
      className="why-button"
      hint={t('Find out what caused this')}
      shortcut="Y"
      onClick={() => askWhy(live, selection)}
    >
      {label}
    </Button>
  );
}
