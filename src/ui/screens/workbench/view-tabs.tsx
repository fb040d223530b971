// The workbench's view switcher: tabs, or a menu on a phone.

import { t } from '../../../language/translate.ts';
import { tabActions } from '../../actions/table/view-actions.ts';
import { ActionMenu } from '../../panels/action-bar/action-menu.tsx';
import { Button } from '../../components/button.tsx';
import { Hint } from '../../components/hint.tsx';
import { Icon } from '../../components/icon.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { useView } from '../../state/view/use-view.ts';
import { useHasCalls } from '../../state/cluster/program.ts';

export function ViewTabs() {
  const live = useLive();
  const views = tabActions(useView(), useHasCalls());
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
  const shown = tabActions(useView(), useHasCalls()).find(({ isOn }) => isOn);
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
