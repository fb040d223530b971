// Renders the steps of the open “Why?” explanation as numbered marks above the timeline.

import { Toolbar } from 'radix-ui';
import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import type { WhyMarks } from '../../state/selection/why-marks.ts';
import { extentAround, px, spread, type Extent, type TimelineLayout } from './timeline-layout.ts';
import type { TimelineFrame } from './timeline-model.ts';

interface StepsProps extends TimelineFrame {
  readonly marks: WhyMarks;
  /** The x position of each mark. Marks that would overlap are shifted sideways. */
  readonly places: readonly number[];
}

export function placeSteps(
  marks: WhyMarks | null,
  layout: TimelineLayout,
  phone: boolean,
): { places: number[]; discs: Extent[] } {
  const bounds = { from: Math.max(layout.left, 22), to: layout.right - 6 };
  const places = spread(marks?.steps.map(layout.x) ?? [], phone ? 44 : 26, bounds);
  return { places, discs: places.map((x) => extentAround(x, 15)) };
}

export const WhySteps = ({ marks, places, rows }: StepsProps) => (
  <Toolbar.Root className="timeline-steps" aria-label={t('Steps on the timeline')}>
    {marks.steps.map((at, i) => (
      <Toolbar.Button
        key={i}
        className="timeline-step"
        aria-label={t('Step {number}, at {time} seconds', { number: i + 1, time: shortClock(at) })}
        aria-current={i === marks.current ? 'step' : undefined}
        style={{ left: px(places[i] ?? 0), top: px(rows.marks) }}
        onClick={() => marks.show(i)}
      >
        <span>{i + 1}</span>
      </Toolbar.Button>
    ))}
  </Toolbar.Root>
);

/** Draws a connector from each shifted mark to its actual time. */
export function StepLeads({ marks, places, layout, rows }: StepsProps) {
  const paths = marks.steps.flatMap((at, i) => {
    const place = places[i] ?? 0;
    const x = layout.x(at);
    return Math.abs(place - x) < 3 ? [] : [`M${place} ${rows.marks + 9}L${x} ${rows.band}`];
  });
  return <path className="timeline-leads" d={paths.join('')} />;
}
