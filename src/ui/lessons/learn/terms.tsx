// Words that a newcomer may not know, explained where they stand: in a sentence by mouse, touch and keyboard; in a picture by
// resting on them.

import { Popover } from 'radix-ui';
import { useEffect, useRef, useState, type PointerEvent } from 'react';
import { TERMS, termsIn, termsOf } from '../../../projections/wording/terms.ts';
import { capital } from '../../../projections/state/format.ts';
import { useViewer } from '../../viewer/viewer-store.ts';

/** So long the mouse rests on a word that is asked. */
const REST_MS = 450;

/** `joe = 30` stays on one line. */
const unbroken = (text: string): string => text.replaceAll(' = ', '\u00a0=\u00a0');

/** A sentence, with its terms to be asked. */
export const Terms = ({ children }: { children: string }) =>
  termsIn(children).map(({ text, term }, i) =>
    term === null ? unbroken(text) : <Asked key={i} text={text} term={term} />,
  );

function Asked({ text, term }: { text: string; term: string }) {
  const [open, setOpen] = useState(false);
  const timer = useRef(0);
  const byMouse = (opens: boolean) => (event: PointerEvent) => {
    if (event.pointerType !== 'mouse') return;
    clearTimeout(timer.current);
    if (opens) timer.current = window.setTimeout(() => setOpen(true), REST_MS / 2);
    else setOpen(false);
  };
  useEffect(() => () => clearTimeout(timer.current), []);
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger asChild>
        <button
          type="button"
          className="term"
          onPointerEnter={byMouse(true)}
          onPointerLeave={byMouse(false)}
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
          aria-label={capital(term)}
          side="top"
          sideOffset={6}
          collisionPadding={8}
          onOpenAutoFocus={(event) => event.preventDefault()}
        >
          <Lines term={term} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

function Lines({ term }: { term: string }) {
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

interface Rested {
  readonly term: string;
  readonly x: number;
  readonly y: number;
}

/** The word in a picture on which the mouse rests. Texts there let the pointer through, so their boxes are asked. */
function restedOn(x: number, y: number): Rested | null {
  const stage = document.elementFromPoint(x, y)?.closest('.stage');
  for (const text of stage?.querySelectorAll('svg text') ?? []) {
    const box = text.getBoundingClientRect();
    if (x < box.left || x > box.right || y < box.top || y > box.bottom) continue;
    const [term] = termsOf(text.textContent);
    if (term !== undefined) return { term, x: box.left, y: box.bottom + 8 };
  }
  return null;
}

export function StageTerms() {
  const [rested, setRested] = useState<Rested | null>(null);
  useEffect(() => {
    let timer = 0;
    const onMove = ({ clientX, clientY, pointerType, buttons }: globalThis.PointerEvent) => {
      clearTimeout(timer);
      setRested(null);
      if (pointerType !== 'mouse' || buttons !== 0 || useViewer.getState().tool !== null) return;
      timer = window.setTimeout(() => setRested(restedOn(clientX, clientY)), REST_MS);
    };
    addEventListener('pointermove', onMove, { passive: true });
    return () => {
      clearTimeout(timer);
      removeEventListener('pointermove', onMove);
    };
  }, []);
  if (rested === null) return null;
  const left = Math.min(rested.x, innerWidth - 320);
  return (
    <div
      className="term-lines term-rested"
      style={{ left, top: Math.min(rested.y, innerHeight - 120) }}
    >
      <Lines term={rested.term} />
    </div>
  );
}
