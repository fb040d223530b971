// Draws the network link that a lesson step highlights in the Logs figure, from the end of one log to the end of another.

import { t } from '../../../../language/translate.ts';
import type { MarkedLink } from '../../../../projections/pictures/figures/logs/logs-facts.ts';
import { duration, nodeName } from '../../../../projections/state/format.ts';
import { Arrow } from '../kit/primitives.tsx';
import { WordBox } from './log-cells.tsx';
import type { LogsContext } from './logs-context.ts';

export function LinkBetween({ context, link }: { context: LogsContext; link: MarkedLink }) {
  const { facts, layout, isMarked } = context;
  const { side, narrow, gap } = layout;
  const [from, to] = [link.from, link.to].map(
    (node) => layout.rows[facts.rows.findIndex(({ store }) => store === node)],
  );
  if (from === undefined || to === undefined) return null;
  const ref = `link:${link.from}-${link.to}`;
  const hue = link.isCut ? 'fault' : 'lock';
  const start = { x: side.x + side.width / 2, y: from.y + from.height / 2 };
  return (
    <>
      <g className="figure-arrow" data-tone={hue}>
        <line x1={side.x - gap / 2} x2={start.x + 1.5} y1={start.y} y2={start.y} strokeWidth={3} />
      </g>
      <Arrow
        from={start}
        to={{ x: start.x, y: to.y > from.y ? to.y - 3 : to.y + to.height + 3 }}
        hue={hue}
        weight={3}
        isDashed={link.isCut}
      />
      <WordBox
        box={{ ...side, ...to }}
        narrow={narrow}
        tone={hue}
        main={[link.isCut ? t('cut') : duration(link.latency)]}
        note={[t('{from} to {to}', { from: nodeName(link.from), to: nodeName(link.to) })]}
        refs={[ref]}
        isLarge
        isMarked={isMarked(ref)}
      />
    </>
  );
}
