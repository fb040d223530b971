// Defines the scenarios of the transaction model check: what each transaction does, and which faults are allowed.

/** Splits a string of one-letter keys. */
export const lettersOf = (keys: string): string[] => keys.split('');

/** How a transaction locks and commits. A reader writes nothing. */
export type TxnPlanKind = 'reader' | 'two-phase' | 'async' | 'one-phase' | 'pessimistic';

export interface TxnPlan {
  readonly kind: TxnPlanKind;
  /** The keys to read at start_ts, in order. */
  readonly reads: string;
  /** The keys to write, one letter each, with the primary first. Each new value is the value read plus the client's number. */
  readonly writes: string;
}

export interface ModelProfile {
  readonly name: string;
  readonly plans: readonly TxnPlan[];
  /** Locks carry a min_commit_ts that readers may push. */
  readonly pushable?: boolean;
  /** Whether garbage collection runs once, with a safe point chosen at an arbitrary moment. */
  readonly gc?: boolean;
  /** Whether clients may crash. */
  readonly deaths?: boolean;
  /** Prewrites of an aborted transaction may still arrive. */
  readonly late?: boolean;
  /** Whether to compare each response with the model of the Percolator paper. */
  readonly naive?: boolean;
  readonly broken?: readonly string[];
  /** The maximum number of steps to explore. By default, every run is explored to its end. */
  readonly depth?: number;
}

const reader = (reads: string): TxnPlan => ({ kind: 'reader', reads, writes: '' });
const writer = (writes: string, reads = '', kind: TxnPlanKind = 'two-phase'): TxnPlan => ({
  kind,
  reads,
  writes,
});

const profile = (
  name: string,
  plans: readonly TxnPlan[],
  more: Partial<ModelProfile> = {},
): ModelProfile => ({ name, plans, ...more });

/** Options that compare every response with the Percolator paper's model, and allow late prewrites. */
const PAPER = { naive: true, late: true } as const;
const WITH_GC = { gc: true, deaths: true } as const;

/** Profiles that are small enough for every test run. */
export const SMALL: readonly ModelProfile[] = [
  profile('paper: two writers', [writer('ab'), writer('ba')], PAPER),
  profile('paper: writer and reader', [writer('ab'), reader('ba')], PAPER),
  profile('paper: two that read and write one key', [writer('a', 'a'), writer('a', 'a')], PAPER),
  profile('pushed: writer and reader', [writer('ab'), reader('ba')], { pushable: true }),
  profile('async: writer and reader', [writer('ab', '', 'async'), reader('ba')]),
  profile('one-phase: writer and reader', [writer('ab', 'a', 'one-phase'), reader('ba')]),
  profile('pessimistic: two writers of one key', [
    writer('a', '', 'pessimistic'),
    writer('a', 'a'),
  ]),
  profile('gc: writer and reader', [writer('a'), reader('a')], WITH_GC),
  profile('skew: each reads both and writes one', [writer('a', 'ab'), writer('b', 'ab')]),
  profile(
    'paper: two writers and a reader, up to a bound',
    [writer('ab'), writer('b', 'b'), reader('ab')],
    { ...PAPER, depth: 10 },
  ),
];

/** Larger scenarios for model-check.ts: three transactions on two keys, explored fully or up to the state limit. */
export const LARGE: readonly ModelProfile[] = [
  profile('paper: two writers and a reader', [writer('ab'), writer('b', 'b'), reader('ab')], PAPER),
  profile('paper: three writers', [writer('ab'), writer('ba'), writer('a', 'a')], PAPER),
  profile('pushed: two writers and a reader', [writer('ab'), writer('b', 'b'), reader('ba')], {
    pushable: true,
  }),
  profile('async: two writers and a reader', [
    writer('ab', '', 'async'),
    writer('b', 'b', 'async'),
    reader('ba'),
  ]),
  profile('mixed: async, two-phase, one-phase', [
    writer('ab', '', 'async'),
    writer('ba'),
    writer('b', 'b', 'one-phase'),
  ]),
  profile('pessimistic: two writers of both keys, and a reader', [
    writer('ab', '', 'pessimistic'),
    writer('ba', '', 'pessimistic'),
    reader('ab'),
  ]),
  profile('gc: two writers and a reader', [writer('ab'), writer('a'), reader('a')], WITH_GC),
];

/** For each injected bug, the invariants that may be the first to fail, and a scenario that exposes it. */
export const MUTATED: readonly (readonly [string, readonly string[], ModelProfile])[] = [
  [
    'mut:M19',
    ['M8'],
    profile('no write-conflict check', [writer('a', 'a'), writer('a', 'a')], { depth: 12 }),
  ],
  ['mut:M20', ['M10'], profile('readers ignore locks', [writer('a'), reader('a')], { depth: 10 })],
  ['mut:M21', ['M4'], profile('a secondary may commit first', [writer('ab')], { depth: 8 })],
  ['mut:M22', ['M10'], profile('an early commit_ts', [writer('a'), reader('a')], { depth: 10 })],
  [
    'mut:M23',
    ['M5'],
    profile('nobody asks the primary', [writer('ab'), reader('b')], { depth: 12 }),
  ],
  [
    'mut:M24',
    ['M3', 'M5'],
    profile('collecting before resolving', [writer('ab'), writer('a')], {
      ...WITH_GC,
      depth: 14,
    }),
  ],
  [
    'mut:M25',
    ['M3'],
    profile('a commit without its lock', [writer('a'), reader('a')], { depth: 10 }),
  ],
  [
    'mut:M26',
    ['M5'],
    profile('a rollback without a mark', [writer('ab'), reader('b')], { depth: 12 }),
  ],
  [
    'mut:M27',
    ['M10'],
    profile('commit_ts below a read', [writer('ab', '', 'async'), reader('a')], { depth: 12 }),
  ],
  [
    'mut:M28',
    ['M9'],
    profile('collecting under a reader', [writer('a'), reader('a'), writer('a')], {
      gc: true,
      depth: 13,
    }),
  ],
];
