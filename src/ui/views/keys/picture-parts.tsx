// What the pictures of keys share: their props, a list that draws only what is in sight, and a field for a key.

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
import { runLines } from '../../actions/tools.ts';
import { mayOfferLines } from '../../state/lesson/referee-store.ts';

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
    <ScrollArea className="keys-list" aria-label={name} ref={ref} onScroll={onScroll}>
      <div className="keys-sheet" {...sheet} />
    </ScrollArea>
  );
}

interface FieldProps extends ComponentProps<'input'> {
  readonly value: Bytes;
  readonly onType: (key: Bytes) => void;
}

/** A field for a key, as wide as its text. */
export function KeyField({ value, onType, ...rest }: FieldProps): ReactNode {
  // Half of an escape such as \x6 must stay as it was typed.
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
    <Button look="small" onClick={() => void runLines(session, lines)}>
      {children}
    </Button>
  );
}
