// The stores of the figure Election side by side, before a lesson has said anything about timers.

import { scaleBand } from 'd3';
import { t } from '../../../../language/translate.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType } from '../kit/drawing.ts';
import { NameCard } from '../kit/name-card.tsx';
import { Label, Sheet, Tile } from '../kit/sheet.tsx';
import type { ElectionProps } from './election-bars.ts';
import { namedOf } from './election-layout.ts';

export function StoreRow(props: ElectionProps) {
  const { facts, room, narrow, isMarked } = props;
  const stores = facts.stores.map(({ store }) => store);
  const x = scaleBand(stores, [8, room.width - 8]).paddingInner(narrow ? 0.16 : 0.24);
  const width = Math.min(260, x.bandwidth());
  const height = Math.max(100, Math.min(room.height - 16, narrow ? 150 : 230));
  const y = Math.max(8, (room.height - height) / 2);
  const leftOf = (store: string): number => (x(store) ?? 0) + (x.bandwidth() - width) / 2;
  const [pad, head] = narrow ? [6, 42] : [13, 62];
  const size = narrow ? leastType(narrow) : 20;
  const text = [t('a copy of the data'), t('a copy'), ''].find(
    (each) => textWidth(each, size) <= width - 3 * pad,
  );
  return (
    <Sheet width={room.width} height={Math.max(room.height, height + 16)}>
      <path
        className="election-base"
        d={`M${leftOf(stores[0] ?? '')} ${y + height / 2}H${leftOf(stores.at(-1) ?? '')}`}
      />
      {facts.stores.map((elector) => {
        const named = namedOf(elector, props);
        const left = leftOf(elector.store);
        const copy = {
          x: left + pad,
          y: y + head,
          width: width - 2 * pad,
          height: height - head - pad,
        };
        return (
          <g key={elector.store}>
            <NameCard
              {...named}
              box={{ x: left, y, width, height }}
              narrow={narrow}
              isMarked={named.refs.some(isMarked)}
              isHeading
            />
            <Tile {...copy} hue="cloth" look="solid" />
            <Label
              x={left + width / 2}
              y={copy.y + copy.height / 2}
              size={size}
              anchor="middle"
              hue="cloth"
              ink="on"
            >
              {text ?? ''}
            </Label>
          </g>
        );
      })}
    </Sheet>
  );
}
