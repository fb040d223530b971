// Draws a store's waiting requests as a pile above it: a dot per queued request, and a square per write waiting for a key.

import { memo, type CSSProperties, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { KeyWaits } from '../../../../projections/pictures/cluster/traffic-picture.ts';
import {
  COUNTED,
  keyWaitWordings,
  waitingWords,
} from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { nodeName, series } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { namesOf, styleOf } from '../parts/place.ts';
import { PILE, pileOf, type Pile } from './traffic-layout.ts';
import { TrafficWhy } from './traffic-why.tsx';

/** A queue at least this long is highlighted. Shorter ones come and go at random. */
export const LONG_QUEUE = 10;
/** The minimum width for a count. */
const COUNT_WIDTH = 60;
const COUNT_HEIGHT = 20;
const LINE_HEIGHT = 14;
/** Below this spacing, squares are filled, because an outlined one would look like a faint dot. */
const MIN_OUTLINED_PITCH = 10;
/** How far a count beside its pile may extend past its queue. The last store's count extends into the margin. */
const OVERHANG = 14;

/** The width needed for a two-digit count and its gap in the current language. */
const countWidth = (): number => Math.max(COUNT_WIDTH, textWidth(waitingWords(88), 14, true) + 6);

export const isCountBeside = (hasMargin: boolean, queue: Box): boolean =>
  hasMargin && queue.width >= 2 * countWidth();

interface Props {
  readonly store: NodeId;
  readonly box: Box;
  readonly queued: number;
  readonly keyWaits: KeyWaits;
  readonly isMarked: boolean;
  /** Whether the picture has a margin that the last store's count can extend into. */
  readonly hasMargin: boolean;
  /** Whether faulty links have labels in the space above the queues. If so, the count must fit in the queue's box. */
  readonly isLaneTaken: boolean;
}

interface QueueLayout {
  readonly pile: Pile;
  readonly queueLabel: string | null;
  readonly keyLabel: string | null;
  readonly place: CSSProperties;
}

/** Lays out the pile and its two counts. If they do not fit beside the pile, only the larger is shown, above it. */
function queueLayoutOf({ box, queued, keyWaits, hasMargin, isLaneTaken }: Props): QueueLayout {
  const count = queued + keyWaits.count;
  const middle = box.width / 2;
  const isBeside = isCountBeside(hasMargin, box);
  const isTight = box.width < COUNT_WIDTH + 6;
  const hasKeyLabel = keyWaits.count >= COUNTED && (isBeside || keyWaits.count > queued);
  const hasQueueLabel = queued >= COUNTED && (isBeside || !hasKeyLabel);
  const queueLabel = hasQueueLabel ? `${isTight ? queued : waitingWords(queued)}` : null;
  const size = isTight ? 12 : 14;
  const keyLabelIn = (width: number): string | null =>
    hasKeyLabel ? fitting(keyWaitWordings(keyWaits), size, 2 * width) : null;
  if (isBeside) {
    const pile = pileOf(count, box.width - 2 * (countWidth() - OVERHANG), PILE);
    const left = middle + pile.width / 2 + 4;
    const maxWidth = box.width - left + OVERHANG + 8;
    return {
      pile,
      queueLabel,
      keyLabel: keyLabelIn(maxWidth),
      place: { left, bottom: 4, maxWidth },
    };
  }
  const keyLabel = keyLabelIn(box.width);
  const isWrapped = keyLabel !== null && textWidth(keyLabel, size, true) > box.width;
  const reservedHeight = (isLaneTaken ? COUNT_HEIGHT : 0) + (isWrapped ? LINE_HEIGHT - 4 : 0);
  const pile = pileOf(count, box.width - 4, Math.max(4, box.height - reservedHeight));
  const place = { left: middle, bottom: pile.height + 2, translate: '-50%', maxWidth: box.width };
  return {
    pile,
    queueLabel,
    keyLabel,
    place: keyLabel === null ? place : { ...place, fontSize: size },
  };
}

export const Queue = memo(function Queue(props: Props): ReactNode {
  const { store, box, queued, keyWaits } = props;
  const { pile, queueLabel, keyLabel, place } = queueLayoutOf(props);
  const hasTool = useViewer(({ tool }) => tool !== null);
  const isLabeled = queueLabel !== null || keyLabel !== null;
  const points = pile.dots.map(({ x, y }) => ({ x: box.width / 2 + x, y: box.height + y }));
  const side = pile.pitch * 0.65;
  const waits = series([
    ...(queued > 0 || keyWaits.count === 0 ? [waitingWords(queued)] : []),
    ...(keyWaits.count > 0 ? keyWaitWordings(keyWaits).slice(0, 1) : []),
  ]);
  return (
    <div
      className="store-queue"
      style={styleOf(box)}
      data-mark="queue"
      data-of={store}
      data-waiting={queued}
      data-names={namesOf(props.isMarked && 'mark:queue')}
    >
      <TrafficWhy
        className="store-pile"
        text={t('{store}: {waits}', { store: nodeName(store), waits })}
        // While a fault tool is active, the pile is not a button, so that clicks reach the link behind it.
        isPlain={hasTool || points.length === 0}
        // Leave short queues out of the tab order, because they keep appearing and disappearing.
        tabIndex={isLabeled ? 0 : -1}
      >
        <svg aria-hidden="true">
          {/* The squares are nearest to the store, because their writes have already passed its queue. */}
          <path
            className="key-squares"
            data-mark="key-wait"
            data-small={pile.pitch < MIN_OUTLINED_PITCH || undefined}
            strokeWidth={pile.pitch * 0.1}
            d={points
              .slice(0, keyWaits.count)
              .map(({ x, y }) => `M${x - side / 2} ${y - side / 2}h${side}v${side}h${-side}z`)
              .join('')}
          />
          <path
            d={points
              .slice(keyWaits.count)
              .map(({ x, y }) => `M${x} ${y}h0`)
              .join('')}
            strokeWidth={pile.pitch * 0.8}
          />
        </svg>
        {isLabeled && (
          <span style={place} aria-hidden="true">
            {queueLabel !== null && (
              <b data-full={queued >= LONG_QUEUE || undefined}>{queueLabel}</b>
            )}
            {keyLabel !== null && <b className="key-count">{keyLabel}</b>}
          </span>
        )}
      </TrafficWhy>
    </div>
  );
}, equalPlain);
