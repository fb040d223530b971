// Renders links from a selection to the panels and figures that show more about it.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { perform, type Action } from '../../actions/table/action.ts';
import { generalActions } from '../../actions/table/action-table.ts';
import { useLive } from '../../state/cluster/live.ts';
import { closeSheet } from '../../state/selection/panels.ts';
import { useActions } from '../action-bar/use-actions.ts';

const isFigure = ({ id }: Action): boolean => id.startsWith('figure-');

export function RelatedLinks({ ids }: { readonly ids: readonly string[] }): ReactNode {
  const live = useLive();
  const actions = useActions(() => generalActions(live).filter(({ id }) => ids.includes(id)));
  const figures = actions.filter(isFigure);
  const link = (action: Action): ReactNode => (
    <button
      key={action.id}
      type="button"
      className="selection-link"
      title={action.title}
      aria-pressed={action.isOn}
      onClick={() => {
        if (isFigure(action)) closeSheet();
        perform(live, action);
      }}
    >
      {action.label}
    </button>
  );
  return (
    <p className="selection-links">
      {actions.filter((action) => !isFigure(action)).map(link)}
      {figures.length > 0 && (
        <span className="selection-links">
          {t('{count, plural, one {Figure:} other {Figures:}}', { count: figures.length })}
          {figures.map(link)}
        </span>
      )}
    </p>
  );
}
