// The parts shared by the Keys view's pictures: their props, a virtualized list, and an input field for a key.

import {
  useLayoutEffect,
  useRef,
  useState,
  type ComponentProps,
  type ReactNode,
  type RefObject,
} from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { bytesOfPrintable, printable } from '../../../base/printable.ts';
import { lengthInLetters } from '../../../language/text-width.ts';
import { Button } from '../../components/button.tsx';
import { ScrollArea } from '../../drawing/picture-frame.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { runLinesAndPlay } from '../../actions/tools.ts';
import { mayOfferLines } from '../../state/lesson/referee-store.ts';

export interface PictureProps {
  readonly width: number;
  readonly height: number;
  /** `open` if a lesson's question is on screen (so nothing may give away its answer), or `ahead` if one is still to come. */
  readonly question: 'open' | 'ahead' | null;
  /** Identifies the lesson step. The user's experiments are discarded when it changes. */
  readonly step: string;
  /** Whether the picture offers commands, which it does outside a lesson or when the workbench is open. */
  readonly tools: boolean;
  /** Whether the picture is on a projector, where the keyboard controls the presentation. */
  readonly projected: boolean;
}

/** Holds the user's choice, which resets to null when `owner` changes, as on a new step or a client's newer request. */
export function useChoice<T>(owner: string): [T | null, (choice: T) => void] {
  const [saved, save] = useState<{ readonly owner: string; readonly choice: T } | null>(null);
  return [saved?.owner === owner ? saved.choice : null, (choice) => save({ owner, choice })];
}

/** Rows are drawn this far beyond the edges, so that scrolling shows no blank space. */
const OVERSCAN = 200;

export interface ScrollWindow {
  readonly ref: RefObject<HTMLDivElement | null>;
  readonly onScroll: () => void;
  /** Whether anything between these y coordinates is visible. */
  readonly shows: (from: number, to: number) => boolean;
}

/** Tracks a list's scroll position. Whenever `trigger` changes, it scrolls just enough to show the `target` y range. */
export function useScrollWindow(
  height: number,
  target: [number, number] | null,
  reason: string,
): ScrollWindow {
  const ref = useRef<HTMLDivElement>(null);
  const [top, setTop] = useState(0);
  const followed = useRef<string | null>(null);
  useLayoutEffect(() => {
    const list = ref.current;
    if (list === null || target === null || followed.current === reason) return;
    followed.current = reason;
    const [from, to] = target;
    list.scrollTop = Math.max(Math.min(list.scrollTop, from), to - list.clientHeight);
  });
  return {
    ref,
    onScroll: () => setTop(ref.current?.scrollTop ?? 0),
    shows: (from, to) => to > top - OVERSCAN && from < top + height + OVERSCAN,
  };
}

interface ListProps extends ComponentProps<'div'> {
  readonly scroll: ScrollWindow;
  readonly name: string;
}

/** A scrollable list. Props other than `scroll` and `name` are passed to its content. */
export function ScrollingList({ scroll: { ref, onScroll }, name, ...rest }: ListProps): ReactNode {
  return (
    <ScrollArea className="keys-list" aria-label={name} ref={ref} onScroll={onScroll}>
      <div className="keys-sheet" {...rest} />
    </ScrollArea>
  );
}

interface FieldProps extends ComponentProps<'input'> {
  readonly value: Bytes;
  readonly onType: (key: Bytes) => void;
}

/** An input field for a key, sized to fit its text. */
export function KeyField({ value, onType, ...rest }: FieldProps): ReactNode {
  // Keep the typed text, so that an incomplete escape such as \x6 is not rewritten.
  const [draft, setDraft] = useState('');
  const text = bytesOfPrintable(draft) === value ? draft : printable(value);
  return (
    <input
      className="keys-field"
      style={{ width: `${Math.max(3, lengthInLetters(text)) + 0.5}ch` }}
      value={text}
      spellCheck={false}
      autoCapitalize="none"
      autoComplete="off"
      onFocus={({ target }) => target.select()}
      onChange={({ target }) => {
        setDraft(target.value);
        onType(bytesOfPrintable(target.value));
      }}
      {...rest}
    />
  );
}

export function RunButton({ lines, children }: { lines: readonly string[]; children: string }) {
  const { session, source } = useLive();
  if (!mayOfferLines(source.world, lines)) return null;
  return (
    <Button look="small" onClick={() => void runLinesAndPlay(session, lines)}>
      {children}
    </Button>
  );
}
