// Renders a note about the hovered action: why it is unavailable, what it would cost, or what it does.

import { t } from '../../../language/translate.ts';
import type { Action } from '../../actions/table/action.ts';
import { useCost } from './use-actions.ts';

interface Props {
  readonly action: Action;
  /** Whether the action has been tapped once and is waiting for a confirming tap. */
  readonly isConfirming: boolean;
  /** Whether there is space to list the effect on each Region. */
  readonly hasRoom?: boolean;
}

export function ActionNote({ action, isConfirming, hasRoom = false }: Props) {
  const { unavailable, hint } = action;
  const cost = useCost(unavailable === undefined ? action : null);
  const text = unavailable ?? cost?.sentence ?? hint;
  if (text === undefined) return null;
  return (
    <div className="action-note">
      <p data-harmful={cost?.isHarmful}>{text}</p>
      {hasRoom &&
        cost?.points.map((point) => (
          <p key={point.title}>
            <strong>{point.title}</strong>
            {point.text}
          </p>
        ))}
      {hasRoom && cost?.note && <p>{cost.note}</p>}
      {isConfirming && <p className="action-confirm">{t('Tap again to confirm.')}</p>}
    </div>
  );
}
