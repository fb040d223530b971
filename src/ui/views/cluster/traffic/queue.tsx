// Draws a store's waiting requests as a pile in front of its replicas: a dot per queued request, and a square per write
// waiting for a key.

import { memo, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { fitting } from '../../../../language/text-width.ts';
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
import { pileOf } from './traffic-layout.ts';
import { TrafficWhy } from './traffic-why.tsx';

/** A queue at least this long is highlighted. Shorter ones come and go at random. */
export const LONG_QUEUE = 10;
const LINE = 15;
/** Below this spacing, squares are filled, because an outlined one would look like a faint dot. */
const MIN_OUTLINED_PITCH = 10;

interface Props {
  readonly store: NodeId;
  readonly box: Box;
  /** The width for its labels, which may reach out of the box to the left. */
  readonly labelWidth: number;
  readonly queued: number;
  readonly keyWaits: KeyWaits;
  readonly isMarked: boolean;
}

export const Queue = memo(function Queue(props: Props): ReactNode {
  const { store, box, labelWidth, queued, keyWaits } = props;
  const hasTool = useViewer(({ tool }) => tool !== null);
  const hasKeyCount = keyWaits.count >= COUNTED;
  const hasRoomForBoth = box.height >= 3 * LINE;
  const hasCount =
    queued >= COUNTED && (!hasKeyCount || hasRoomForBoth || queued >= keyWaits.count);
  const keyWordings = [
    ...keyWaitWordings(keyWaits),
    waitingWords(keyWaits.count),
    `${keyWaits.count}`,
  ];
  const keyLabel =
    hasKeyCount && (hasRoomForBoth || !hasCount) ? fitting(keyWordings, 12, labelWidth) : '';
  const isLabeled = hasCount || keyLabel !== '';
  const height = box.height - (Number(hasCount) + Number(keyLabel !== '')) * LINE - 2;
  const pile = pileOf(queued + keyWaits.count, box.width - 4, height);
  const points = pile.dots.map(({ x, y }) => ({ x: box.width - 2 + x, y: 2 + height / 2 + y }));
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
        // While a fault tool is active, the pile is not a button, so that clicks reach the store behind it.
        isPlain={hasTool || points.length === 0}
        // Leave short queues out of the tab order, because they keep appearing and disappearing.
        tabIndex={isLabeled ? 0 : -1}
      >
        <svg aria-hidden="true">
          {/* The squares are nearest to the replicas, because their writes have already passed the queue. */}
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
        <span aria-hidden="true">
          {hasCount && (
            <b data-full={queued >= LONG_QUEUE || undefined}>
              {fitting([waitingWords(queued), `${queued}`], 14, labelWidth)}
            </b>
          )}
          {keyLabel !== '' && <b className="key-count">{keyLabel}</b>}
        </span>
      </TrafficWhy>
    </div>
  );
}, equalPlain);
