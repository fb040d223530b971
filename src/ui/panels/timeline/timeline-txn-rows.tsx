// Renders transactions on the timeline. Each is a bar that shows its lock waits, and opens its trace when clicked.

import { useRef, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { openTrace } from '../../actions/open-trace.ts';
import { useFrameAndLayout, useLive } from '../../state/cluster/live.ts';
import { setChanged } from '../../drawing/set-changed.ts';
import { px, type TimelineLayout } from './timeline-layout.ts';
import type { TimelineFrame } from './timeline-model.ts';
import type { TimelineTxn, TxnBar } from './timeline-txns.ts';

interface RowsProps extends TimelineFrame {
  readonly txns: readonly TimelineTxn[];
}

export function TxnRows({ txns, layout, rows }: RowsProps) {
  return (
    <div
      className="timeline-txns"
      style={{ top: px(rows.band), height: px(rows.foot - rows.band) }}
    >
      {txns.map(({ startTs, name, bars }) => (
        <button
          key={startTs}
          type="button"
          title={t('Show where {txn}’s time went', { txn: name })}
          onClick={() => openTrace({ type: 'transaction', name, startTs })}
        >
          <b className="timeline-txn-name ellipsis" style={{ width: px(layout.left) }}>
            {name}
          </b>
          {bars.map((bar, i) => (
            <Bar key={i} bar={bar} layout={layout} />
          ))}
        </button>
      ))}
    </div>
  );
}

/** Renders one segment of a transaction. An ongoing one ends at the present, so its width is updated every frame. */
function Bar({ bar, layout }: { bar: TxnBar; layout: TimelineLayout }): ReactNode {
  const box = useRef<HTMLSpanElement>(null);
  const { source } = useLive();
  useFrameAndLayout(() => {
    const from = layout.x(bar.from);
    const width = Math.max(0, layout.x(bar.to ?? source.liveAt()) - from);
    setChanged(box.current, 'style', `left:${px(from)};width:${px(width)}`);
  });
  return (
    <span
      ref={box}
      className="span-bar"
      {...(bar.isWait && { 'data-wait': true, 'data-tone': 'lock' })}
    >
      <span className="ellipsis">{bar.words}</span>
    </span>
  );
}
