// Panels and Legend, at the end of the row above the picture.

import { t } from '../../../language/translate.ts';
import { ActionMenu } from '../../panels/action-bar/action-menu.tsx';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { openCount, toggleSide, usePanels } from '../../state/selection/panels.ts';

export function PictureTools() {
  const count = usePanels(openCount);
  const hasLegend = usePanels(({ side, isSideHidden }) => side === 'legend' && !isSideHidden);
  return (
    <div className="picture-tools">
      <ActionMenu
        menu="panels"
        align="end"
        opener={
          <Button look="plain" icon="panels" data-open={count > 0}>
            <span className="picture-tool-name">{t('Panels')}</span>
            {count > 0 && <span className="picture-count">{t('{count} open', { count })}</span>}
            <Icon name="down" />
          </Button>
        }
      />
      <Button
        look="plain"
        icon="legend"
        data-open={hasLegend}
        aria-expanded={hasLegend}
        onClick={() => toggleSide('legend')}
      >
        <span className="picture-tool-name">{t('Legend')}</span>
      </Button>
    </div>
  );
}
