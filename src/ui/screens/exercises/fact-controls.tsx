// The controls for changing a rule's inputs (facts) in an exercise. Each works by mouse, touch and keyboard.

import type { KeyboardEvent, ReactNode } from 'react';
import type { Facts, FactValue } from '../../../base/flat-rule.ts';
import type { Exercise, Fact } from '../../../exercises/exercise.ts';
import { t } from '../../../language/translate.ts';
import type { ReplicaStatus } from '../../../projections/topics/raft/replica-status.ts';
import { Checkbox } from '../../components/fields.tsx';
import { useDrag } from '../../components/use-drag.ts';
import { StoreCard } from '../../drawing/store-card.tsx';
import { Tag } from './rule-parts.tsx';

export interface FactPictureProps {
  readonly exercise: Exercise;
  readonly facts: Facts;
  /** Changes these facts, and adjusts others as needed so that the combination remains possible. */
  readonly set: (changed: Facts) => void;
  /** The rule and its answer, shown between the two cards. */
  readonly children: ReactNode;
}

export const numberOf = (facts: Facts, name: string): number => Number(facts[name] ?? 0);

interface CardProps {
  readonly name: string;
  readonly note: string;
  readonly look?: ReplicaStatus;
  readonly children: ReactNode;
}

export const Card = ({ name, note, look = 'follower', children }: CardProps) => (
  <div className="rule-card" role="group" aria-label={name}>
    <StoreCard look={look} name={name} words={note} />
    <div className="rule-holds">{children}</div>
  </div>
);

interface StepperProps {
  readonly what: string;
  readonly less: (() => void) | null;
  readonly more: (() => void) | null;
  readonly children?: ReactNode;
}

/** Renders − and + buttons. They use `aria-disabled`, so that keyboard focus is not lost at the end of the range. */
export function Stepper({ what, less, more, children }: StepperProps) {
  const button = (label: string, sign: string, act: (() => void) | null) => (
    <button type="button" aria-label={label} aria-disabled={act === null} onClick={() => act?.()}>
      {sign}
    </button>
  );
  return (
    <span className="rule-steps">
      {button(t('Decrease {what}', { what }), '−', less)}
      {children}
      {button(t('Increase {what}', { what }), '+', more)}
    </span>
  );
}

const order = (value: FactValue): number => (typeof value === 'number' ? value : -1);

interface FactControlProps extends Pick<FactPictureProps, 'facts' | 'set'> {
  readonly fact: Fact;
}

/** A checkbox for a boolean fact, or − and + buttons for any other. */
export function FactControl({ fact, facts, set }: FactControlProps) {
  const { name, type } = fact;
  const value = facts[name] ?? null;
  const tag = <Tag name={name} value={value} />;
  if (type === 'boolean')
    return (
      <Checkbox
        className="rule-steps"
        checked={value === true}
        onChange={() => set({ [name]: !value })}
      >
        {tag}
      </Checkbox>
    );
  // Include the current value, which may come from a failing run and lie outside the exercise's usual range.
  const near = typeof value === 'number' && value > 1 && value < 12 ? [value - 1, value] : [value];
  const values = [...new Set([...fact.values, ...near])].toSorted((a, b) => order(a) - order(b));
  const step = (offset: number) => {
    const next = values[values.indexOf(value) + offset];
    return next === undefined ? null : () => set({ [name]: next });
  };
  return (
    <Stepper what={name} less={step(-1)} more={step(1)}>
      {tag}
    </Stepper>
  );
}

type ControlsProps = FactPictureProps & { readonly names: readonly string[] };

export const Controls = ({ names, exercise, facts, set }: ControlsProps) => (
  <div className="rule-controls">
    {exercise.facts
      .filter(({ name }) => names.includes(name))
      .map((fact) => (
        <FactControl key={fact.name} fact={fact} facts={facts} set={set} />
      ))}
  </div>
);

interface HandleProps {
  readonly label: string;
  /** The value of each column of the handle's track. */
  readonly values: readonly number[];
  readonly at: number;
  /** Whether the handle is drawn one column past its position. */
  readonly trails?: boolean;
  readonly onMove: (column: number) => void;
  readonly children?: ReactNode;
}

const KEYS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  Home: -Infinity,
  ArrowRight: 1,
  ArrowUp: 1,
  End: Infinity,
};

/** A slider thumb that moves between the columns of its parent's grid. */
export function Handle({ label, values, at, trails = false, onMove, children }: HandleProps) {
  const move = (target: number): void => {
    const column = Math.min(values.length - 1, Math.max(0, target));
    if (column !== at) onMove(column);
  };
  const drag = useDrag<HTMLElement>({
    onMove({ currentTarget: handle, clientX }) {
      if (handle.parentElement === null) return;
      const { left, width } = handle.parentElement.getBoundingClientRect();
      const position =
        ((clientX - left) / (width - (trails ? handle.offsetWidth : 0))) * values.length;
      move(trails ? Math.round(position - 0.15) - 1 : Math.floor(position));
    },
  });
  const onKeyDown = (event: KeyboardEvent): void => {
    const offset = KEYS[event.key];
    if (offset === undefined) return;
    event.preventDefault();
    move(at + offset);
  };
  return (
    <div
      className={trails ? 'rule-handle' : 'rule-marker'}
      style={{ gridColumn: at + (trails ? 2 : 1) }}
      role="slider"
      tabIndex={0}
      aria-label={label}
      aria-valuemin={values[0]}
      aria-valuemax={values.at(-1)}
      aria-valuenow={values[at]}
      onPointerDown={drag}
      onKeyDown={onKeyDown}
    >
      {children}
    </div>
  );
}
