// The threads between clients and accounts, and the knots at their ends: a lock, a commit, a rollback. A dead client has let
// go of its thread; the knot stays until somebody undoes it.

import type { Point } from '../../drawing/geometry.ts';
import { button } from '../../drawing/press.ts';
import { textWidth } from '../../../language/text-width.ts';
import { pathOf } from '../ring/lanes-view.tsx';
import type { Lane } from '../../drawing/lane-route.ts';
import { spotOn } from '../../drawing/message-path.ts';
import { select } from '../../state/selection/viewer-store.ts';
import type { BankMessage } from './bank-flights.ts';
import type { BankLayout } from './bank-layout.ts';
import type { BankModel, ThreadModel } from '../../state/cluster/bank-model.ts';

export interface ThreadsProps {
  readonly model: BankModel;
  readonly layout: BankLayout;
  readonly width: number;
  readonly height: number;
}

/** Each thread with its way. */
const threadsOf = ({ model, layout }: Pick<ThreadsProps, 'model' | 'layout'>) =>
  model.threads.flatMap((threads, i) =>
    threads.flatMap((thread, j) => {
      const lane = layout.threads[i]?.[j];
      return lane === undefined ? [] : [{ thread, lane, key: `${i} ${j}` }];
    }),
  );

export function BankThreads(props: ThreadsProps & { readonly messages: readonly BankMessage[] }) {
  const { width, height, layout, messages } = props;
  const busy = new Set(messages.map(({ teller, account }) => `${teller} ${account}`));
  // Where threads run close to each other, the words of one would run into those of the other.
  const isClose = layout.look !== 'large';
  const isBusy = (key: string): boolean =>
    busy.has(key) || (isClose && messages.some(({ account }) => key.endsWith(` ${account}`)));
  return (
    <svg className="bank-threads" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {threadsOf(props).map(({ thread, lane, key }) => (
        <Thread
          key={key}
          // A message has words of its own.
          thread={isBusy(key) ? { ...thread, word: null } : thread}
          lane={lane}
          beside={layout.look === 'phone'}
        />
      ))}
    </svg>
  );
}

interface ThreadProps {
  readonly thread: ThreadModel;
  readonly lane: Lane;
  /** Words stand beside the thread, not above it. */
  readonly beside: boolean;
}

const DRAWN: readonly ThreadModel['look'][] = [
  'could',
  'reaches',
  'locked',
  'committed',
  'undone',
  'waits',
];

function Thread({ thread, lane, beside }: ThreadProps) {
  const { look, word } = thread;
  if (!DRAWN.includes(look)) return null;
  const tip = spotOn(lane, 1);
  const middle = spotOn(lane, 0.5);
  const long = Math.hypot(tip.x - middle.x, tip.y - middle.y) * 2;
  const fits = word !== null && (beside || textWidth(word, 12, true) < long - 8);
  return (
    <g className="thread" data-look={look} data-name={thread.name}>
      <path className="thread-line" d={pathOf(lane)} />
      {look === 'waits' && (
        <path
          className="thread-tip"
          d="M-13 -5.5L-3 0L-13 5.5Z"
          transform={`translate(${tip.x} ${tip.y}) rotate(${tip.heading})`}
        />
      )}
      {fits && (
        <text
          className="thread-word"
          x={beside ? middle.x + 22 : middle.x}
          y={beside ? middle.y + 4 : middle.y - 20}
          textAnchor={beside ? 'start' : 'middle'}
        >
          {word}
        </text>
      )}
    </g>
  );
}

const KNOTS: readonly ThreadModel['look'][] = ['locked', 'committed', 'undone', 'loose'];

/** Above the cards. A click shows the transaction. */
export function Knots(props: ThreadsProps) {
  const { width, height } = props;
  return (
    <svg className="bank-knots" viewBox={`0 0 ${width} ${height}`}>
      {threadsOf(props).map(({ thread, lane, key }) => (
        <Knot key={key} thread={thread} lane={lane} />
      ))}
    </svg>
  );
}

function Knot({ thread, lane }: Omit<ThreadProps, 'beside'>) {
  const { look, txn, ariaLabel } = thread;
  if (!KNOTS.includes(look) || txn === null) return null;
  const end = spotOn(lane, 1);
  return (
    <>
      {look === 'loose' && <Loose at={end} heading={end.heading} />}
      <g
        className="knot"
        data-look={look}
        data-txn={txn}
        data-name={thread.name}
        data-key={thread.key}
        transform={`translate(${end.x} ${end.y})`}
        aria-label={ariaLabel}
        {...button(() => select({ type: 'transaction', startTs: txn }))}
      >
        <circle className="knot-focus" r="17" />
        {look === 'committed' && (
          <>
            <circle className="knot-halo" r="12.5" />
            <circle className="knot-body" r="11" />
            <path className="knot-sign" d="M-4.8 0.4L-1.4 3.8L5 -3.6" />
          </>
        )}
        {look === 'undone' && (
          <>
            <circle className="knot-halo" r="12.5" />
            <circle className="knot-ring" r="10" />
            <path className="cross" d="M-3.6 -3.6L3.6 3.6M3.6 -3.6L-3.6 3.6" />
          </>
        )}
        {(look === 'locked' || look === 'loose') && (
          <path className="knot-body knot-lock" d="M0 -11.5L11.5 0L0 11.5L-11.5 0Z" />
        )}
      </g>
    </>
  );
}

/** It bends away from the knot, towards where the client was, and ends in four hairs. */
function Loose({ at, heading }: { at: Point; heading: number }) {
  const isUpright = Math.abs(Math.abs(heading) - 90) < 1;
  const [x, y] = isUpright ? [1, heading < 0 ? 1 : -1] : [Math.abs(heading) > 90 ? 1 : -1, 1];
  return (
    <path
      className="thread-loose"
      transform={`translate(${at.x} ${at.y}) scale(${x} ${y})`}
      d={isUpright ? LOOSE_DOWN : LOOSE_ACROSS}
    />
  );
}

const LOOSE_ACROSS = 'M0 0H18Q42 2 43 26M43 26l-6 11M43 26l-2.5 13M43 26l1.5 13M43 26l6 11';
/** Between two cards there is little height. */
const LOOSE_DOWN = 'M0 0V10Q1 20 24 20M24 20l11 -6M24 20l13 -2.5M24 20l13 1.5M24 20l11 6';
