// The Share menu of a schedule's screen.

import { useCallback, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { ScheduleRoute } from '../../actions/schedule-address.ts';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { TopButton } from '../../components/top-button.tsx';
import { copyEmbedCode } from '../../platform/embed-code.ts';
import { showNotice } from '../../platform/notices.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { copyScheduleLink, linkTo, saveScheduleRun } from './leave-schedule.ts';
import { titleOf } from './schedule-bars.tsx';
import { SchedulePicture, type Pictured } from './schedule-picture.tsx';
import type { OpenSchedule } from './use-open-schedule.ts';
import { areSquaresDone, type ScheduleRun } from '../../views/schedule/use-schedule-run.ts';

interface Props {
  readonly route: ScheduleRoute;
  readonly open: OpenSchedule;
  readonly run: ScheduleRun;
}

export function ScheduleShare({ route, open, run }: Props): ReactNode {
  const [isAsked, setAsked] = useState(false);
  // A snapshot taken when the last square has run, so that later changes do not affect the image.
  const [pictured, setPictured] = useState<Pictured | null>(null);
  const endPicture = useCallback(() => setPictured(null), []);
  const { shown } = run;
  if (!shown?.answer) return null;
  if (isAsked && areSquaresDone(run)) {
    setAsked(false);
    setPictured({ route, open, run, picture: shown.answer });
  }
  const askForPicture = (): void => {
    setAsked(true);
    if (!areSquaresDone(run))
      showNotice({ text: t('Loom saves the picture as soon as every square has run.') });
  };
  return (
    <>
      <Menu align="end" opener={<TopButton icon="upload" words={t('Share')} />}>
        <MenuItem icon="link" onSelect={() => copyScheduleLink(route, open.text)}>
          {t('Copy a link')}
        </MenuItem>
        <MenuItem icon="console" onSelect={() => copyEmbedCode(linkTo(route), titleOf(open))}>
          {t('Copy embed code')}
        </MenuItem>
        <MenuItem icon="stage" disabled={isAsked || pictured !== null} onSelect={askForPicture}>
          {t('Save as a picture')}
        </MenuItem>
        <MenuItem
          icon="download"
          onSelect={() => void saveScheduleRun(shown.ask).catch(reportFailure)}
        >
          {t('Save the recording')}
        </MenuItem>
      </Menu>
      {pictured && <SchedulePicture {...pictured} onDone={endPicture} />}
    </>
  );
}
