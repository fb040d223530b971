// The facts of a time bar: the kinds of wait, the parts of an operation's time, and the span of its cause.

import type { Micros } from '../../tikv/ids.ts';
import type { Span } from '../journal/search.ts';

/** Where two waits overlap, the time counts for the kind that comes first here. */
export const DELAY_KINDS = [
  'paused',
  'recovery',
  'pd',
  'leader',
  'majority',
  'lock',
  'disk',
  'link',
  'store',
  'full',
  'merge',
  'region',
  'conflict',
  'queue',
  'network',
  'retry',
] as const;

export type DelayKind = (typeof DELAY_KINDS)[number];

export type OperationKind = 'write' | 'read' | 'commit' | 'transfer' | 'request';

export type PartKind = DelayKind | 'work';

export interface TimePart {
  readonly kind: PartKind;
  readonly label: string;
  /** In whole hundredths of a second, so that the parts add up to the rounded total. */
  readonly time: Micros;
}

export interface CauseSpan extends Span {
  readonly label: string;
  /** What followed it, such as the next leader's name. */
  readonly after: string | null;
  /** It began with a fault. */
  readonly isFault: boolean;
}

export interface TimeBar extends Span {
  readonly op: number;
  readonly operation: OperationKind;
  /** A command asked for it, and not a load. */
  readonly isAsked: boolean;
  /** Each kind once, in the order in which they began. */
  readonly parts: readonly TimePart[];
  /** The same in the order of time. They cover the operation without a gap. */
  readonly stretches: readonly (Span & { readonly kind: PartKind })[];
  readonly cause: CauseSpan | null;
}
