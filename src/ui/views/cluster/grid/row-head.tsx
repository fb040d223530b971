// Draws a store's name, its remark and its power switch at the left end of its row.

import type { ReactNode } from 'react';
import { useDetached } from '../../../state/selection/detached.ts';
import { boxIn, isNarrow } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import type { ShapeProps } from '../parts/picture-shape.ts';
import { styleOf } from '../parts/place.ts';
import { StoreHead, type StoreCaption } from '../parts/store-head.tsx';
import { NAME_WIDTH, queueStart, ROW } from './grid-layout.ts';
import { PowerSwitch } from './power-switch.tsx';

/** In a lower row, a store's bar has to say what it works on, because words would crowd it. */
export const ROOMY_ROW = 56;

/** The width of the percentage after a bar, with its gap. A queue's label may run below it. */
export const PERCENT = 44;

/** Whether the store's processor has a bar in the line of its name. */
const hasBar = ({ overview, layout }: DrawnCluster): boolean =>
  Boolean(overview.traffic?.cost) && !isNarrow(layout.plan.width);

export const remarkWidth = (drawn: DrawnCluster): number =>
  (hasBar(drawn) ? queueStart(drawn.layout.plan) - PERCENT : NAME_WIDTH.usual) - 12;

/** The name and the switch are side by side or, in a narrow header, one above the other. */
export function RowHead(props: ShapeProps & { readonly label: StoreCaption }): ReactNode {
  const { overview, layout, options, label } = props;
  const { node, remark } = label;
  const { plan } = layout;
  const row = boxIn(layout.boxes, node);
  const isUpright = plan.storeHead === NAME_WIDTH.upright;
  const narrow = isNarrow(plan.width);
  const shown = remark?.kind === 'work' && row.height < ROOMY_ROW ? null : remark;
  const hasSwitch = !isUpright || row.height >= ROW.upright;
  const side = narrow ? Math.min(44, row.height) : row.height < 48 || hasBar(props) ? 24 : 32;
  const lineY = row.y + row.height / 2 - (shown !== null && !narrow ? 8 : 0);
  const power = isUpright
    ? { x: row.x + 1, y: row.y + row.height / 2 }
    : { x: row.x + (narrow ? 44 : (hasBar(props) ? 50 : 72) - side / 2), y: lineY - side / 2 };
  const box = {
    ...row,
    width: narrow ? 44 : hasBar(props) ? queueStart(plan) : NAME_WIDTH.usual,
    height: isUpright && hasSwitch ? row.height / 2 : row.height,
  };
  // While the stores are the options of a question, a click on one answers it.
  const isOption = ['option', 'chosen'].includes(options.tags?.[node]?.look ?? '');
  const status = overview.heads.find((it) => it.node === node)?.status ?? 'up';
  return (
    <div
      role="rowheader"
      className="row-head"
      data-upright={(isUpright && hasSwitch) || undefined}
      data-low={row.height < 48 || undefined}
      data-status={status}
    >
      <StoreHead {...label} remark={shown} style={styleOf(box)} />
      {useDetached() === null && !isOption && hasSwitch && (
        <PowerSwitch
          store={node}
          status={status}
          style={styleOf({ ...power, width: side, height: side })}
        />
      )}
    </div>
  );
}
