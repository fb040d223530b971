// Shows glossary definitions in popovers: on hover in a diagram, and also by touch or keyboard in a sentence.

import { Popover } from 'radix-ui';
import { Fragment, useEffect, useRef, useState, type PointerEvent, type ReactNode } from 'react';
import { TERMS, termsIn, termsOf } from '../../../projections/topics/wording/terms.ts';
import { ENGLISH, languageNow } from '../../../language/translate.ts';
import { capital } from '../../../projections/state/format.ts';
import { unbroken } from '../../drawing/words.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { watchKeys } from '../../navigation/keys.ts';
import { wallClock, type Cancel } from '../../clock/wall-clock.ts';

/** How long the mouse must hover over a word before its definition appears. */
const HOVER_MS = 450;

/** Matches a command-line flag such as `--dry-run`, so that it can be kept from wrapping at a hyphen. */
const FLAG = /(--[a-z][\w-]*)/;
/** Matches the number and punctuation after a term, which must stay on the same line as its button. */
const TRAILING = /^(?: \d+\b)?[.,:;?!’”)，。、：；？！）》]*/;
const OPENING = /[“(（《]*$/;

const withUnbrokenFlags = (text: string): ReactNode[] =>
  unbroken(text)
    .split(FLAG)
    .map((part, i) =>
      i % 2 === 0 ? (
        part
      ) : (
        <span key={i} className="term-whole">
          {part}
        </span>
      ),
    );

/** Renders a sentence in which each glossary term opens its definition. */
export function Terms({ children }: { children: string }) {
  const parts = termsIn(children);
  const isTerm = (i: number): boolean => (parts[i]?.term ?? null) !== null;
  // The punctuation that stays attached after and before part `i`, if that part is a term.
  const trailingOf = (i: number): string =>
    isTerm(i) ? (TRAILING.exec(parts[i + 1]?.text ?? '')?.[0] ?? '') : '';
  const openingOf = (i: number): string =>
    isTerm(i) ? (OPENING.exec(parts[i - 1]?.text ?? '')?.[0] ?? '') : '';
  return parts.map(({ text, term }, i) =>
    term === null ? (
      <Fragment key={i}>
        {withUnbrokenFlags(
          text.slice(trailingOf(i - 1).length, text.length - openingOf(i + 1).length),
        )}
      </Fragment>
    ) : (
      <span key={i} className="term-whole">
        {openingOf(i)}
        <TermButton text={text} term={term} />
        {trailingOf(i)}
      </span>
    ),
  );
}

function TermButton({ text, term }: { text: string; term: string }) {
  const [open, setOpen] = useState(false);
  const cancel = useRef<Cancel>(null);
  const onHover = (opens: boolean) => (event: PointerEvent) => {
    if (event.pointerType !== 'mouse') return;
    cancel.current?.();
    if (opens) cancel.current = wallClock.after(HOVER_MS / 2, () => setOpen(true));
    else setOpen(false);
  };
  useEffect(() => () => cancel.current?.(), []);
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger asChild>
        <button
          type="button"
          className="term"
          // Not `onPointerEnter`, which also fires when a word appears under a stationary mouse.
          onPointerMove={onHover(true)}
          onPointerLeave={onHover(false)}
          onClick={(event) => {
            event.preventDefault();
            setOpen(true);
          }}
        >
          {text}
        </button>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className="term-lines"
          aria-label={capital(languageNow() === ENGLISH ? term : text)}
          side="top"
          sideOffset={6}
          collisionPadding={8}
          onOpenAutoFocus={(event) => event.preventDefault()}
        >
          <Definition term={term} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

function Definition({ term }: { term: string }) {
  const lines = TERMS[term]?.();
  return (
    lines && (
      <div role="status">
        <p>{lines.is}</p>
        <p>{lines.why}</p>
      </div>
    )
  );
}

interface HoveredTerm {
  readonly term: string;
  readonly x: number;
  readonly y: number;
}

/** Finds the glossary term under the mouse in a diagram. It tests bounding boxes, because the labels ignore pointer events. */
function termAt(x: number, y: number): HoveredTerm | null {
  const stage = document.elementFromPoint(x, y)?.closest('.stage');
  // Untranslated: this is a selector.
  const texts = 'svg text, .figure-placed .ellipsis, .figure-sheet > .picture-handle';
  for (const text of stage?.querySelectorAll(texts) ?? []) {
    const box = text.getBoundingClientRect();
    if (x < box.left || x > box.right || y < box.top || y > box.bottom) continue;
    const [term] = termsOf(text.textContent);
    if (term !== undefined) return { term, x: box.left, y: box.bottom + 8 };
  }
  return null;
}

export function StageTerms() {
  const [hovered, setHovered] = useState<HoveredTerm | null>(null);
  useEffect(() => {
    let cancel: Cancel | undefined;
    const hide = () => {
      cancel?.();
      setHovered(null);
    };
    const onMove = ({ clientX, clientY, pointerType, buttons }: globalThis.PointerEvent) => {
      hide();
      if (pointerType !== 'mouse' || buttons !== 0 || useViewer.getState().tool !== null) return;
      cancel = wallClock.after(HOVER_MS, () => setHovered(termAt(clientX, clientY)));
    };
    const stop = new AbortController();
    const options = { passive: true, capture: true, signal: stop.signal };
    addEventListener('pointermove', onMove, options);
    // A press may change the diagram under the pointer, or open an action bar there.
    addEventListener('pointerdown', hide, options);
    watchKeys(hide, stop.signal);
    return () => {
      cancel?.();
      stop.abort();
    };
  }, []);
  if (hovered === null) return null;
  const left = Math.min(hovered.x, innerWidth - 320);
  return (
    <div
      className="term-lines term-rested"
      style={{ left, top: Math.min(hovered.y, innerHeight - 120) }}
    >
      <Definition term={hovered.term} />
    </div>
  );
}
