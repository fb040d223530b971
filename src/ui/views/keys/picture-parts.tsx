// What the pictures of keys share: their props, a list that draws only what is in sight, dragging, fields and arrows.

import {
  useLayoutEffect,
  useRef,
  useState,
  type ComponentProps,
  type DOMAttributes,
  type PointerEvent,
  type ReactNode,
  type RefObject,
} from 'react';
import { lengthInLetters } from '../../../language/text-width.ts';
import { Button } from '../../components/button.tsx';
import { GRIP_PATH } from '../../components/icon.tsx';
import { useSession } from '../../state/cluster/live.ts';
import { runLine } from '../../actions/tools.ts';

export interface PictureProps {
  readonly width: number;
  readonly height: number;
  /** `open`: a lesson's question is on the screen, so nothing may answer it. `ahead`: one is still to come. */
  readonly question: 'open' | 'ahead' | null;
  /** Names the step of the lesson. What the visitor has tried out is dropped when it changes. */
  readonly step: string;
  /** Outside a lesson, or with all tools open: the picture offers commands. */
  readonly tools: boolean;
  /** On a projector the keyboard belongs to the talk. */
  readonly wall: boolean;
}

/** What the visitor has chosen. It is null again once `owner` changes: a new step, or a newer request of a client. */
export function useChoice<T>(owner: string): [T | null, (choice: T) => void] {
  const [own, setOwn] = useState<{ readonly owner: string; readonly choice: T } | null>(null);
  return [own?.owner === owner ? own.choice : null, (choice) => setOwn({ owner, choice })];
}

/** So far beyond the edges rows are drawn, so that scrolling shows no blank. */
const OVERSCAN = 200;

export interface Sight {
  readonly ref: RefObject<HTMLDivElement | null>;
  readonly onScroll: () => void;
  /** Whether anything between these heights is in sight. */
  readonly shows: (from: number, to: number) => boolean;
}

/** A scrolling list. Whenever `reason` changes, it scrolls as little as it takes to show `wanted`. */
export function useSight(height: number, wanted: [number, number] | null, reason: string): Sight {
  const ref = useRef<HTMLDivElement>(null);
  const [top, setTop] = useState(0);
  const followed = useRef<string | null>(null);
  useLayoutEffect(() => {
    const list = ref.current;
    if (list === null || wanted === null || followed.current === reason) return;
    followed.current = reason;
    const [from, to] = wanted;
    list.scrollTop = Math.max(Math.min(list.scrollTop, from), to - list.clientHeight);
  });
  return {
    ref,
    onScroll: () => setTop(ref.current?.scrollTop ?? 0),
    shows: (from, to) => to > top - OVERSCAN && from < top + height + OVERSCAN,
  };
}

interface ListProps extends ComponentProps<'div'> {
  readonly sight: Sight;
  readonly name: string;
}

/** The other props go to the sheet that scrolls. */
export function ScrollingList({ sight: { ref, onScroll }, name, ...sheet }: ListProps): ReactNode {
  return (
    <div
      className="keys-list"
      role="group"
      aria-label={name}
      tabIndex={0}
      ref={ref}
      onScroll={onScroll}
    >
      <div className="keys-sheet" {...sheet} />
    </div>
  );
}

/** A hand trembles. */
const STILL = 4;

/** A drag, in the units of the picture. */
interface Pull {
  /** The pointer is this far below the top of the sheet. */
  readonly y: number;
  /** It has moved this far to the right since it went down. */
  readonly dx: number;
  /** This was the dragged value at that moment. */
  readonly held: number;
}

export function useDrag(move: (pull: Pull) => void, value = 0): DOMAttributes<Element> {
  const grip = useRef<{ x: number; y: number; held: number; isField: boolean; moves: boolean }>(
    null,
  );
  const end = (): void => void (grip.current = null);
  return {
    onPointerDown: (event: PointerEvent) => {
      if (event.button !== 0) return;
      const pressed = (event.target as Element).closest('input, .key-tile');
      const isField = pressed instanceof HTMLInputElement;
      grip.current = { x: event.clientX, y: event.clientY, held: value, isField, moves: false };
      // A press that does not move must still place a field's caret, or click a tile.
      if (pressed === null) event.currentTarget.setPointerCapture(event.pointerId);
    },
    onPointerMove: ({ clientX, clientY, currentTarget, pointerId, buttons }: PointerEvent) => {
      const from = grip.current;
      const frame = currentTarget.closest<HTMLElement>('.keys-sheet, .keys');
      if (from === null || frame === null || buttons === 0) return;
      const dx = clientX - from.x;
      from.moves ||= Math.hypot(clientY - from.y, from.isField ? 0 : dx) >= STILL;
      if (!from.moves) return;
      currentTarget.setPointerCapture(pointerId);
      const box = frame.getBoundingClientRect();
      const scale = box.width / frame.offsetWidth;
      move({ y: (clientY - box.top) / scale, dx: dx / scale, held: from.held });
    },
    onPointerUp: end,
    onPointerCancel: end,
  };
}

/** A field for a key inside a pill, as wide as its text. */
export const KeyField = (props: ComponentProps<'input'> & { value: string }): ReactNode => (
  <input
    className="keys-field"
    style={{ width: `${Math.max(3, lengthInLetters(props.value)) + 0.5}ch` }}
    spellCheck={false}
    autoCapitalize="none"
    autoComplete="off"
    onFocus={({ target }) => target.select()}
    {...props}
  />
);

export const Grip = () => (
  <svg className="keys-grip" viewBox="0 0 8 14" aria-hidden="true">
    <path d={GRIP_PATH} />
  </svg>
);

interface ArrowProps {
  /** The tip points right, at this x. */
  readonly x: number;
  readonly from: number;
  readonly to: number;
  /** How far it swings out to the left; where `from` and `to` are equal, its length. */
  readonly reach: number;
  readonly tone: 'ink' | 'commit' | 'plain';
}

export function Arrow({ x, from, to, reach, tone }: ArrowProps) {
  const out = x - reach * 1.3;
  const line =
    from === to
      ? `M${x - reach} ${to}H${x - 8}`
      : `M${x} ${from}C${out} ${from} ${out} ${to} ${x - 8} ${to}`;
  return (
    <g className="keys-arrow" data-tone={tone}>
      <path d={line} />
      <path d={`M${x} ${to}l-9 -4.5v9z`} />
    </g>
  );
}

/** A column's heading, with a line below it. */
export function Heading(props: { left: number; title: string; under?: string | undefined }) {
  return (
    <p className="keys-heading" style={{ left: props.left }}>
      <strong>{props.title}</strong>
      {props.under}
    </p>
  );
}

/** Runs console lines, as if they were typed, and lets time run. */
export function useRunLines(): (lines: readonly string[]) => Promise<void> {
  const session = useSession();
  return async (lines) => {
    for (const line of lines) if (!(await runLine(session, line)).answer.ok) return;
    session.play();
  };
}

export function RunButton({ lines, children }: { lines: readonly string[]; children: string }) {
  const run = useRunLines();
  return (
    <Button look="small" onClick={() => void run(lines)}>
      {children}
    </Button>
  );
}
