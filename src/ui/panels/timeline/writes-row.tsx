// Renders the timeline's Writes row as a list with one tab stop. A slow or failed write gets a “Why?” button.

import { useId, useRef, useState } from 'react';
import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import { askWhy } from '../../actions/open-why.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { centreOf, overlaps, type Box } from '../../drawing/geometry.ts';
import { inside, Placer } from '../../drawing/placer.ts';
import { lengthInLetters, textWidth } from '../../../language/text-width.ts';
import { useFrameAndLayout, useLive, type Live } from '../../state/cluster/live.ts';
import { setChanged, setText } from '../../drawing/set-changed.ts';
import { rowKeyHandler } from './step-in-row.ts';
import { boxOver, px, type TimelineLayout } from './timeline-layout.ts';
import { END_RADIUS, type WriteBar, type WritesModel } from './writes-model.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { perspectiveAt } from '../../state/lesson/scene-perspective.ts';
import type { TimelineFrame } from './timeline-model.ts';

interface RowProps extends TimelineFrame {
  readonly model: WritesModel;
  /** The operation that the open “Why?” panel explains. */
  readonly explained: number | null;
  readonly phone: boolean;
}

const explain = (live: Live, op: number): void => askWhy(live, { type: 'operation', op });

export function WritesRow(props: RowProps) {
  const { model, layout, rows, explained } = props;
  const { bars } = model;
  const live = useLive();
  const scene = useScene();
  const id = useId();
  const [chosen, setChosen] = useState<number | null>(null);
  const current = bars.find(({ op }) => op === chosen) ?? bars.at(-1);
  if (current === undefined) return null;
  const choose = ({ op }: WriteBar): void => setChosen(op);
  const problemBar = bars.find(
    ({ op, startedAt }) =>
      op === model.problemOp && op !== explained && perspectiveAt(scene, startedAt).actor === 'you',
  );
  const row = boxOver({ from: layout.left, to: layout.right });
  const barBoxes = bars.map((bar) => boxOf(bar, layout));
  const placer = new Placer(row, barBoxes);
  const questionBox = problemBar && placeQuestion(problemBar, placer, row, props);
  return (
    <>
      <div
        className="write-bars"
        role="listbox"
        tabIndex={0}
        aria-label={t('Writes. Enter asks why.')}
        aria-orientation="horizontal"
        aria-activedescendant={`${id}-${current.op}`}
        style={{ top: px(rows.writes - 22) }}
        onKeyDown={rowKeyHandler(bars, current, choose, () => explain(live, current.op))}
        // The focus stays where it was, so that the page's shortcuts keep working after a click.
        onMouseDown={(event) => event.preventDefault()}
      >
        {bars.map((bar) => (
          <Bar
            key={bar.op}
            id={`${id}-${bar.op}`}
            bar={bar}
            layout={layout}
            isCurrent={bar === current}
            isExplained={bar.op === explained}
            isCovered={questionBox !== undefined && overlaps(questionBox, boxOf(bar, layout))}
          />
        ))}
      </div>
      {placeCounts(placer, props).map(({ at, words, x, width }) => (
        <span
          key={at}
          className="write-crowd"
          style={{ left: px(x + width), top: px(rows.writes) }}
        >
          {words}
        </span>
      ))}
      {problemBar && questionBox && <Question bar={problemBar} place={questionBox} {...props} />}
    </>
  );
}

const ICONS: Readonly<Record<WriteBar['ending'], IconName | null>> = {
  waiting: null,
  done: 'check',
  failed: 'close',
  unknown: 'question',
};

function barName({ client, operation, ending, startedAt, endedAt }: WriteBar): string {
  if (endedAt === null) return t('{client}, {operation}: waiting', { client, operation });
  return t(
    '{client}, {operation}: {ending, select, done {done} failed {failed} other {outcome unknown}} after {time}\u00a0s',
    { client, operation, ending, time: shortClock(endedAt - startedAt) },
  );
}

interface BarProps {
  readonly id: string;
  readonly bar: WriteBar;
  readonly layout: TimelineLayout;
  readonly isCurrent: boolean;
  readonly isExplained: boolean;
  readonly isCovered: boolean;
}

const CODE_CHAR_WIDTH = 7.8;
const PADDING = 20;

/** Returns the request and the duration to show in a bar. If space is short, the request is shortened or left out. */
function wordsIn(width: number, line: string | null, time: string): [string, string] {
  const available = width - PADDING - textWidth(time, 13);
  if (available < -3) return ['', ''];
  const fitting = [line ?? '', line?.split(' ')[0] ?? ''].find(
    (words) => (lengthInLetters(words) + 1) * CODE_CHAR_WIDTH < available,
  );
  return [fitting ?? '', time];
}

/** A bar grows while its write is pending, so its width and text are updated every frame. */
function Bar({ id, bar, layout, isCurrent, isExplained, isCovered }: BarProps) {
  const live = useLive();
  const box = useRef<HTMLDivElement>(null);
  const line = useRef<HTMLElement>(null);
  const time = useRef<HTMLElement>(null);
  const from = layout.x(bar.startedAt);
  const lastInputs = useRef<readonly unknown[]>([]);
  useFrameAndLayout(() => {
    const end = bar.endedAt ?? live.source.liveAt();
    const inputs = [end, layout, bar, isCovered];
    if (inputs.every((each, i) => each === lastInputs.current[i])) return;
    lastInputs.current = inputs;
    const width = Math.max(2, layout.x(end) - from);
    const took = `${shortClock(Math.max(0, end - bar.startedAt))}\u00a0s`;
    const [lineText, timeText] = wordsIn(bar.lanes > 2 || isCovered ? 0 : width, bar.line, took);
    setChanged(box.current, 'style', `left:${px(from)};width:${px(width)};--lane:${bar.lane}`);
    setText(line.current, lineText);
    setText(time.current, timeText);
  });
  const icon = ICONS[bar.ending];
  return (
    <div
      ref={box}
      id={id}
      className="write-bar"
      role="option"
      aria-label={barName(bar)}
      aria-selected={isExplained}
      title={barName(bar)}
      data-mark={`write-${bar.ending}`}
      data-lanes={bar.lanes}
      data-current={isCurrent || undefined}
      onClick={() => explain(live, bar.op)}
    >
      <code ref={line} />
      <b ref={time} />
      {icon !== null && (
        <span className="write-end">
          <Icon name={icon} size={10} />
        </span>
      )}
    </div>
  );
}

const boxOf = ({ startedAt, endedAt }: WriteBar, { x, right }: TimelineLayout): Box =>
  boxOver({
    from: x(startedAt) - END_RADIUS,
    to: endedAt === null ? right : x(endedAt) + END_RADIUS,
  });

/** Places the count of overlapping writes just before them, unless another bar or the “Why?” button is there. */
function placeCounts(placer: Placer, { model, layout }: RowProps) {
  return model.crowds.flatMap(({ at, count }) => {
    const words = t('{count, plural, one {# write} other {# writes}}', { count });
    const width = textWidth(words, 12) + 8;
    const position = { x: layout.x(at) - END_RADIUS - 2 - width, y: 0 };
    return placer.place([{ at, words, width, height: 1 }], () => [position]) ?? [];
  });
}

function questionOf({ ending }: WriteBar): string {
  if (ending === 'done') return t('Why so slow?');
  return ending === 'failed' ? t('Why did it fail?') : t('Why no answer?');
}

const labelOf = (bar: WriteBar, phone: boolean): string => (phone ? t('Why?') : questionOf(bar));

/** Places the “Why?” button in the gap nearest to its bar. If there is no gap, it covers other bars rather than its own. */
export function placeQuestion(
  bar: WriteBar,
  placer: Placer,
  row: Box,
  { layout, phone }: Pick<RowProps, 'layout' | 'phone'>,
): Box {
  const size = { width: textWidth(labelOf(bar, phone), 13, true) + 26, height: 1 };
  const barBox = boxOf(bar, layout);
  const { x, y } = centreOf(barBox);
  const positions = inside(row, { x: x + 1, y });
  const free =
    placer.place([size], positions) ?? new Placer(row, [barBox]).place([size], positions);
  const place = free ?? {
    ...size,
    x: Math.min(barBox.x + barBox.width + 4, layout.right - size.width),
    y: 0,
  };
  placer.avoid(place);
  return place;
}

interface QuestionProps extends RowProps {
  readonly bar: WriteBar;
  readonly place: Box;
}

const TONES = { waiting: 'replication', done: 'replication', failed: 'fault', unknown: 'lock' };

function Question({ bar, place: { x, width }, rows, phone }: QuestionProps) {
  const live = useLive();
  return (
    <button
      type="button"
      className="write-question"
      aria-label={phone ? questionOf(bar) : undefined}
      data-tone={TONES[bar.ending]}
      style={{ left: px(x), top: px(rows.writes), width: px(width) }}
      onClick={() => explain(live, bar.op)}
    >
      <span>{labelOf(bar, phone)}</span>
    </button>
  );
}
