// The marks on a card that move with time: the election timer, the lease, and a disk write. They are drawn once a frame,
// outside React.

import { useRef } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import { useFrameAndLayout } from '../../state/cluster/live.ts';
import { dialWordings, type DialKind, type DialModel } from './dial-words.ts';

const SOON: Micros = 300_000;

const isLease = (kind: DialKind): boolean => kind !== 'asks' && kind !== 'election';

interface DialProps extends DialModel {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  /** Which of the wordings fits, and its size. It is null for the ring alone. */
  readonly words: { readonly choice: number; readonly size: number } | null;
}

/** A ring that empties. It is drawn in strokes while a lease is suspect. */
export function Dial({ kind, from, to, x, y, radius, words }: DialProps) {
  const arc = useRef<SVGCircleElement>(null);
  const text = useRef<SVGTextElement>(null);
  useFrameAndLayout((now) => {
    const left = Math.max(0, to - now);
    const whole = 2 * Math.PI * radius;
    const length = to > from ? Math.min(1, left / (to - from)) * whole : 0;
    const dashes = kind === 'suspect' ? `${'3 2 '.repeat(length / 5)}0` : length.toFixed(2);
    arc.current?.setAttribute('stroke-dasharray', `${dashes} ${whole.toFixed(2)}`);
    if (text.current === null || words === null) return;
    const said = dialWordings(kind, left)[words.choice] ?? '';
    if (text.current.textContent !== said) text.current.textContent = said;
    text.current.toggleAttribute('data-soon', left < SOON && !isLease(kind));
  });
  return (
    <g
      aria-hidden="true"
      data-mark={isLease(kind) ? 'lease' : 'timer'}
      data-lease={isLease(kind) ? kind : undefined}
    >
      {words !== null && (
        <text
          ref={text}
          className="dial-words"
          x={x - radius - 8}
          y={y + words.size * 0.36}
          fontSize={words.size}
        />
      )}
      <circle className="dial-track" cx={x} cy={y} r={radius} />
      <circle
        ref={arc}
        className="dial-arc"
        cx={x}
        cy={y}
        r={radius}
        transform={`rotate(-90 ${x} ${y})`}
      />
    </g>
  );
}

/** A disk with a write under way: a cylinder that fills. */
export function WritingMark({ from, to, x, y }: Pick<DialProps, 'from' | 'to' | 'x' | 'y'>) {
  const level = useRef<SVGRectElement>(null);
  useFrameAndLayout((now) => {
    const part = to > from ? Math.min(1, Math.max(0, (now - from) / (to - from))) : 1;
    level.current?.setAttribute('height', (part * 10).toFixed(2));
    level.current?.setAttribute('y', (12 - part * 10).toFixed(2));
  });
  return (
    <g transform={`translate(${x} ${y})`} aria-hidden="true" data-mark="writing">
      <path className="disk-ground" d="M0 2.5C0 .5 12 .5 12 2.5V11.5C12 13.5 0 13.5 0 11.5Z" />
      <rect ref={level} x="0.9" y="12" width="10.2" height="0" className="disk-level" />
      <path
        className="disk-line"
        d="M0 2.5C0 .5 12 .5 12 2.5V11.5C12 13.5 0 13.5 0 11.5ZM0 2.5C0 4.5 12 4.5 12 2.5"
      />
    </g>
  );
}
