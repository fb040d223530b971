// Computes the links under the narrator's headline: the subject for the “Why?” explanation, and a figure (diagram) that
// illustrates it. Both follow from the headline's claims, the structured facts behind its text.

import { t } from '../../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { operation } from '../../topics/cluster/selectors.ts';
import { isStaleRead } from '../../topics/transactions/staleness.ts';
import { txnOf } from '../../topics/transactions/transaction.ts';
import type { Claim, NarrationKind, Narration } from '../narrator/narration.ts';

const LABELS = {
  election: () => t('See the election'),
  logs: () => t('See the logs'),
  majority: () => t('See the majority'),
  race: () => t('See the locks'),
  timestamps: () => t('See the timestamps'),
  merge: () => t('See who serves each key'),
  freshness: () => t('See how fresh it is'),
} as const;

type Figure = keyof typeof LABELS;
type Subject = NarrationKind | Extract<Claim, { type: 'event' }>['event'];

/** The kinds of headline and event that each figure illustrates. */
const FIGURE_SUBJECTS: readonly (readonly [Figure, readonly Subject[]])[] = [
  [
    'election',
    [
      'leader-out',
      'electing',
      'tied',
      'taken-over',
      'unled',
      'key-leader-out',
      'safe',
      'resumed',
      'elections',
    ],
  ],
  [
    'logs',
    [
      'calm',
      'sending',
      'copying',
      'returning',
      'back',
      'caught-up',
      'moving',
      'filled',
      'replica-moves',
    ],
  ],
  ['majority', ['written', 'store-out', 'stopped']],
  [
    'race',
    ['locking', 'locked', 'committed', 'finished', 'undone', 'abandoned', 'unknown', 'torn'],
  ],
  [
    'race',
    [
      'held',
      'racing',
      'lock-wait',
      'deadlock',
      'starting-over',
      'both-finished',
      'lock-met',
      'lock-settled',
    ],
  ],
  ['timestamps', ['reading', 'open', 'pd-out', 'pd-leader']],
  ['merge', ['splitting', 'split', 'splits', 'merges', 'merge-rolled-back']],
];

export interface HeadlineLinks {
  readonly why:
    | { readonly type: 'operation'; readonly op: number }
    | { readonly type: 'event'; readonly key: string }
    | { readonly type: 'region'; readonly region: RegionId }
    | { readonly type: 'node'; readonly node: NodeId }
    | { readonly type: 'traffic' }
    | null;
  /** If `at` is set, the figure opens at that past time, because a discarded entry is no longer in any log. */
  readonly figure: {
    readonly name: Figure;
    readonly label: string;
    readonly at: Micros | null;
  } | null;
  /** The Region that the headline is about, if it names one. */
  readonly region: RegionId | null;
}

export function headlineLinks(world: World, narration: Narration): HeadlineLinks {
  const { claims } = narration;
  const [region = null] = claims.flatMap((claim) => {
    if (claim.type === 'operator') return world.pd.operators[claim.id]?.plan.regionId ?? [];
    return 'region' in claim ? claim.region : [];
  });
  const [discardedAt] = claims.flatMap((claim) =>
    claim.type === 'event' && claim.event === 'discarded' ? claim.at : [],
  );
  const name = figureOf(world, narration);
  // If two transfers competed (a `met` claim), explain the one that had to wait or retry.
  const loser = txnOf(world, claims.find((claim) => claim.type === 'met')?.startTs ?? -1);
  const op = loser?.move ? loser.lastOp : claims.find((claim) => claim.type === 'op')?.op;
  const clientOp = operation(world, op ?? -1);
  return {
    why: clientOp ? { type: 'operation', op: clientOp.op } : subjectOf(world, claims, region),
    figure: name
      ? { name, label: LABELS[name](), at: discardedAt === undefined ? null : discardedAt - 1 }
      : null,
    region: region ?? clientOp?.region ?? null,
  };
}

function subjectOf(
  world: World,
  claims: readonly Claim[],
  region: RegionId | null,
): HeadlineLinks['why'] {
  const violation = claims.find((claim) => claim.type === 'violation');
  if (violation !== undefined) return { type: 'event', key: `${violation.record}` };
  const diagnosis = claims.find((claim) => 'limit' in claim);
  if (diagnosis !== undefined)
    return diagnosis.limit.type === 'stopped' ? null : { type: 'traffic' };
  const event = claims.find((claim) => claim.type === 'event');
  const item = event && world.history.findLast(({ at }) => at === event.at);
  if (item) return { type: 'event', key: `${item.record}` };
  // Offer no “Why?” link for a move or a split, because the explanation for a Region is only about its leader.
  if (claims.some(({ type }) => type === 'operator' || type === 'entry')) return null;
  if (region !== null) return { type: 'region', region };
  const node = claims.find((claim) => 'node' in claim)?.node;
  return node === undefined ? null : { type: 'node', node };
}

function figureOf(world: World, { kind, claims }: Narration): Figure | undefined {
  const subjects: Subject[] = [kind];
  for (const claim of claims) {
    if (claim.type === 'stranded' || claim.type === 'discarded') return 'logs';
    if (claim.type === 'event' && (kind === 'news' || kind === 'moving'))
      subjects.unshift(claim.event);
    const clientOp =
      claim.type === 'op' && claim.is !== 'failed' ? operation(world, claim.op) : null;
    if (clientOp && isStaleRead(clientOp.request)) return 'freshness';
  }
  return subjects.flatMap(
    (subject) => FIGURE_SUBJECTS.find(([, all]) => all.includes(subject))?.[0] ?? [],
  )[0];
}
