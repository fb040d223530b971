// Renders the timeline's top row: the commands, with faults in red, and Region splits.

import { t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { openWhatIf } from '../../actions/open-what-if.ts';
import { textWidth } from '../../../language/text-width.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { extentAround, placeTexts, px, type Extent } from './timeline-layout.ts';
import type { CommandModel, PartProps } from './timeline-model.ts';

export interface TimelineLabel {
  readonly key: string;
  readonly at: Micros;
  readonly text: string;
  readonly kind: CommandModel['kind'] | 'commit';
}

interface LabelsProps extends PartProps {
  /** Extra labels to place among those of the commands. */
  readonly more: readonly TimelineLabel[];
  /** The areas in this row that labels must avoid, besides the playhead. */
  readonly obstacles: readonly Extent[];
  readonly size: number;
  /** If true, each label describes the period after its command, and does not avoid the playhead. */
  readonly leads?: boolean;
}

/** Labels move out of the playhead's way in steps of this many pixels. */
const PLAYHEAD_STEP = 4;
/** The maximum number of labels that can fit. */
const LABELS_MAX = 24;

/** Clicking a command's label opens the “What if” view. Keyboard users reach it with `I` or from the side panel. */
export function Labels({ model, layout, rows, more, obstacles, size, leads }: LabelsProps) {
  const { session } = useLive();
  const playheadX = useModel(
    (_, now) => Math.round(layout.x(now) / PLAYHEAD_STEP) * PLAYHEAD_STEP,
    [layout],
  );
  const labels = [...model.commands.slice(-LABELS_MAX), ...more];
  const places = placeTexts(
    labels.map(({ key, at, text }) => ({ key, x: layout.x(at), width: textWidth(text, size) })),
    { from: leads ? layout.left : Math.min(layout.left, 32), to: layout.right },
    leads ? obstacles : [extentAround(playheadX, 11), ...obstacles],
    { leads },
  );
  return labels.map(({ key, at, text, kind }) => {
    const place = places.find((each) => each.key === key);
    const issued = model.commands.find((each) => each.key === key);
    if (place === undefined && issued === undefined) return null;
    const { x, width } = place ?? { x: layout.x(at) - 6, width: 12 };
    return (
      <span
        key={key}
        className="timeline-word"
        data-kind={kind}
        title={issued && t('What if? Change “{command}”', { command: issued.text })}
        aria-hidden="true"
        style={{ left: px(x), width: px(width), top: px(rows.marks) }}
        onClick={issued && (() => openWhatIf(session, { at, command: issued.command }))}
      >
        {place && text}
      </span>
    );
  });
}

/** The x coordinates of those of `Ticks` that run through the row of bands. */
export const crossingsOf = ({ model, layout }: PartProps): number[] =>
  [...model.splits, ...model.commands.filter(({ kind }) => kind !== 'asked')].map(({ at }) =>
    layout.x(at),
  );

/** The vertical lines for commands and splits. */
export const Ticks = ({ model, layout, rows }: PartProps) => (
  <>
    {model.splits.map(({ at, region, other }) => (
      <path
        key={`${at} ${region} ${other}`}
        data-mark="split"
        className="split-tick"
        d={`M${layout.x(at)} ${rows.band - 6}V${rows.band + rows.bandHeight}`}
      />
    ))}
    {model.commands.map(({ key, at, kind }) => {
      const x = layout.x(at);
      const top = rows.marks - 4;
      const triangle = `M${x - 4} ${top + 1}h8l-4 7z`;
      if (kind === 'asked')
        return <path key={key} data-mark="asked" className="asked-mark" d={triangle} />;
      return (
        <path
          key={key}
          data-mark={kind}
          className={kind === 'mend' ? 'mend-line' : 'fault-line'}
          d={`M${x} ${top}V${rows.band + rows.bandHeight}`}
        />
      );
    })}
  </>
);
