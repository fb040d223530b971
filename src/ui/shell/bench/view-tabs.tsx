// The choice of view: tabs, or a menu on a phone.

import { t } from '../../../language/translate.ts';
import { viewActions } from '../../actions/table/view-actions.ts';
import { ActionMenu } from '../../controls/actions/action-menu.tsx';
import { Button } from '../../kit/button.tsx';
import { Hint } from '../../kit/hint.tsx';
import { Icon } from '../../kit/icon.tsx';
import { useLive } from '../../world/live.ts';
import { useView } from '../../world/use-view.ts';
import { useHasCalls } from '../../world/program.ts';

export function ViewTabs() {
  const live = useLive();
  const views = viewActions(useView(), useHasCalls());
  return (
    <nav className="view-tabs" aria-label={t('Views')}>
      {views.map(({ id, label, title = label, shortcut, isOn, run }) => (
        <Hint key={id} words={title} shortcut={shortcut}>
          <button
            type="button"
            className="view-tab"
            aria-current={isOn === true ? 'page' : undefined}
            onClick={() => run(live)}
          >
            {label}
          </button>
        </Hint>
      ))}
    </nav>
  );
}

export function ViewMenu() {
  const shown = viewActions(useView(), useHasCalls()).find(({ isOn }) => isOn);
  return (
    <ActionMenu
      menu="views"
      opener={
        <Button look="plain" className="view-menu">
          <span className="ellipsis">{shown?.label ?? t('Views')}</span>
          <Icon name="down" />
        </Button>
      }
    />
  );
}
