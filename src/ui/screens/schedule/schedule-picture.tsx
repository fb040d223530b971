// Saves the schedule screen as a PNG for a slide. The screen is rendered again offscreen, with room for the whole table,
// so the image is the same on a phone and on a desktop.

import { useEffect, useRef, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { errorText } from '../../../base/assert.ts';
import { asWork } from '../../../browser/protocol/pending-work.ts';
import { t } from '../../../language/translate.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { MODE_TITLES } from '../../../schedules/pictures/grid-words.ts';
import type { RunPicture } from '../../../schedules/pictures/run-picture.ts';
import { download } from '../../actions/report-and-save.ts';
import type { ScheduleRoute } from '../../actions/schedule-address.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { showFileProblem } from '../../platform/notices.ts';
import { stepsLayout } from '../../views/steps/steps-layout.ts';
import { scheduleTitle } from './schedule-bars.tsx';
import { ScheduleTableView } from '../../views/schedule/schedule-table-view.tsx';
import { Headline } from './schedule-words.tsx';
import { Squares } from './squares.tsx';
import type { OpenSchedule } from './use-open-schedule.ts';
import type { ScheduleRun } from '../../views/schedule/use-schedule-run.ts';

/** The image is the size of a slide, and grows if the table needs more space. */
const SLIDE = { width: 1280, height: 720 };
/** The space taken by the text and margins beside the table, and by the headings above it. */
const MARGINS = { width: 360, height: 56 };
/** The column width in the crash grid, which has a column for each crash point in the commit and one for the names. */
const CRASH_COLUMN = 160;

export interface ScheduleSnapshot {
  readonly route: ScheduleRoute;
  readonly open: OpenSchedule;
  readonly run: ScheduleRun;
  readonly picture: RunPicture;
}

async function save(element: HTMLElement, name: string): Promise<void> {
  const { domToBlob } = await import('modern-screenshot');
  await document.fonts.ready;
  // Wait two frames: the table measures its container in the first, and is redrawn to fit in the second.
  await new Promise((resolve) => wallClock.nextFrame(() => wallClock.nextFrame(resolve)));
  const blob = await domToBlob(element, { scale: 2 });
  download(new Uint8Array(await blob.arrayBuffer()), `${name}.png`, 'image/png');
}

/** Saves the image as soon as it is rendered. `onDone` must have a stable identity. */
export function SchedulePicture(
  props: ScheduleSnapshot & { readonly onDone: () => void },
): ReactNode {
  const { route, open, run, picture, onDone } = props;
  const { schedule, mode } = run.shown?.request.plan ?? open.plan;
  const ref = useRef<HTMLDivElement>(null);
  const name = `${open.example?.id ?? 'schedule'}-${mode}`;
  useEffect(() => {
    if (ref.current === null) return;
    void asWork('picture', save(ref.current, name))
      .catch((error: unknown) => {
        const text = t('Loom could not save the picture: {problem}', { problem: errorText(error) });
        showFileProblem(text);
      })
      .finally(onDone);
  }, [name, onDone]);
  const { width, height } = stepsLayout(picture.table, 0);
  const columns = 1 + ((run.crashes.isShown && run.crashes.grid?.points.length) || 0);
  // Untranslated: this is CSS.
  const box = {
    width: Math.max(SLIDE.width, MARGINS.width + Math.max(width, columns * CRASH_COLUMN)),
    minHeight: SLIDE.height,
    gridTemplateRows: `auto minmax(${height + MARGINS.height}px, 1fr) auto`,
  };
  return createPortal(
    <div className="schedule-picture" inert>
      <div ref={ref} className="schedule-main" style={box}>
        <div className="schedule-words">
          <Headline open={open} words={picture.words} picture={picture} />
          <code className="schedule-text">{printSchedule(schedule)}</code>
        </div>
        <div className="schedule-head">
          <h2 className="schedule-title">{scheduleTitle(open)}</h2>
          <b>{MODE_TITLES[mode]()}</b>
        </div>
        <ScheduleTableView
          schedule={schedule}
          table={picture.table}
          roles={open.example?.roles()}
          fits={[picture.table]}
          isWide
        />
        <Squares run={run} route={route} isWide />
      </div>
    </div>,
    document.body,
  );
}
