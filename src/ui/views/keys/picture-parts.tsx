// What the pictures of keys share: their props, a list that draws only what is in sight, dragging, and arrows.

import {
  useLayoutEffect,
  useRef,
  useState,
  type PointerEvent,
  type ReactNode,
  type RefObject,
} from 'react';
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

interface ListProps {
  readonly sight: Sight;
  readonly name: string;
  readonly height: number;
  readonly children: ReactNode;
}

export function ScrollingList({ sight: { ref, onScroll }, name, height, children }: ListProps) {
  return (
    <div
      className="keys-list"
      role="group"
      aria-label={name}
      tabIndex={0}
      ref={ref}
      onScroll={onScroll}
    >
      <div className="keys-sheet" style={{ height }}>
        {children}
      </div>
    </div>
  );
}

/** A hand trembles. */
const STILL = 4;

/** Drags an element. `move` gets the pointer in the units of the nearest `within` around it. */
export function useDragWithin(within: string, move: (x: number, y: number) => void) {
  const grip = useRef<{ x: number; y: number; moves: boolean } | null>(null);
  const end = () => {
    grip.current = null;
  };
  return {
    onPointerDown: ({
      button,
      clientX,
      clientY,
      currentTarget,
      target,
      pointerId,
    }: PointerEvent) => {
      if (button !== 0) return;
      grip.current = { x: clientX, y: clientY, moves: false };
      // A press in a field places its caret.
      if (!(target instanceof HTMLInputElement)) currentTarget.setPointerCapture(pointerId);
    },
    onPointerMove: ({ clientX, clientY, currentTarget, pointerId, buttons }: PointerEvent) => {
      const held = grip.current;
      const frame = currentTarget.closest<HTMLElement>(within);
      if (held === null || frame === null || buttons === 0) return;
      const isField = !currentTarget.hasPointerCapture(pointerId);
      const moved = Math.max(Math.abs(clientY - held.y), isField ? 0 : Math.abs(clientX - held.x));
      if (!held.moves && moved < STILL) return;
      held.moves = true;
      currentTarget.setPointerCapture(pointerId);
      const box = frame.getBoundingClientRect();
      const scale = box.width / frame.offsetWidth;
      move((clientX - box.left) / scale, (clientY - box.top) / scale);
    },
    onPointerUp: end,
    onPointerCancel: end,
  };
}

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
  readonly tone: 'seek' | 'step' | 'next';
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
