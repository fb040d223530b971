// The controls above a schedule's table: the menu of examples, and the buttons for the concurrency control mode.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { MODE_WORDS } from '../../../projections/pictures/steps/step-words.ts';
import { SCHEDULE_EXAMPLES } from '../../../schedules/examples.ts';
import { MODE_TITLES } from '../../../schedules/pictures/grid-words.ts';
import { MODES, type Mode } from '../../../sim/mark.ts';
import { changeSchedule } from '../../actions/schedule-address.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Menu, MenuItem, MenuLine } from '../../components/menu.tsx';
import { lastSchedule } from './last-schedule.ts';
import type { OpenSchedule } from './use-open-schedule.ts';

export const scheduleTitle = ({ example }: OpenSchedule): string =>
  example?.title() ?? t('Your schedule');

export function ExampleMenu({ open }: { readonly open: OpenSchedule }): ReactNode {
  return (
    <Menu
      opener={
        <button type="button" className="schedule-title" aria-description={t('Examples')}>
          <span className="ellipsis">{scheduleTitle(open)}</span>
          <Icon name="down" />
        </button>
      }
    >
      {SCHEDULE_EXAMPLES.map(({ id, title, text, mode }) => (
        <MenuItem
          key={id}
          icon={id === open.example?.id ? 'check' : 'book'}
          onSelect={() => changeSchedule({ text, mode, without: undefined, path: undefined })}
        >
          {title()}
        </MenuItem>
      ))}
      <MenuLine />
      <LastScheduleItem open={open} />
      <MenuItem
        icon="add"
        onSelect={() => changeSchedule({ text: '', without: undefined, path: undefined })}
      >
        {t('New schedule')}
      </MenuItem>
    </Menu>
  );
}

/** This renders only while the menu is open, so it reads what is stored at that moment. */
function LastScheduleItem({ open }: { readonly open: OpenSchedule }): ReactNode {
  const last = lastSchedule();
  if (last === null) return null;
  return (
    <MenuItem
      icon={last.text === open.text ? 'check' : 'clock'}
      onSelect={() => changeSchedule(last)}
    >
      {t('Your last schedule')}
    </MenuItem>
  );
}

interface ModeProps {
  readonly mode: Mode;
  readonly modes?: readonly Mode[];
  /** Defaults to changing the mode of the open schedule. */
  readonly onChoose?: (mode: Mode) => void;
}

export const ModeButtons = ({
  mode,
  modes = MODES,
  onChoose = (chosen) => changeSchedule({ mode: chosen }),
}: ModeProps): ReactNode => (
  <div className="schedule-modes" role="group" aria-label={t('Mode')}>
    {modes.map((each) => (
      <Button
        key={each}
        look="small"
        hint={MODE_WORDS[each]()[1]}
        aria-pressed={each === mode}
        onClick={() => onChoose(each)}
      >
        {MODE_TITLES[each]()}
      </Button>
    ))}
  </div>
);
