// Chooses the figure (diagram) and the Region that the narrator's headline leads to, from the facts behind its text.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { hasManyRegions, operation } from '../../topics/cluster/selectors.ts';
import { regionOfKey } from '../../topics/transactions/key-lookup.ts';
import { txnOf } from '../../topics/transactions/transaction.ts';
import { isStaleRead } from '../../topics/transactions/staleness.ts';
import type { Claim, NarrationKind, Narration } from '../narrator/narration.ts';

const LABELS = {
  election: () => t('See the election'),
  majority: () => t('See the majority'),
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
  ['majority', ['written', 'store-out', 'stopped']],
  ['timestamps', ['reading', 'open', 'pd-out', 'pd-leader']],
  ['merge', ['splitting', 'split', 'splits', 'merges', 'merge-rolled-back']],
];

export interface HeadlineLinks {
  readonly figure: { readonly name: Figure; readonly label: string } | null;
  /** The Region that the headline is about, if it names one. */
  readonly region: RegionId | null;
}

export function headlineLinks(world: World, narration: Narration): HeadlineLinks {
  const { claims } = narration;
  const [region = null] = claims.flatMap((claim) => {
    if (claim.type === 'operator') return world.pd.operators[claim.id]?.plan.regionId ?? [];
    return 'region' in claim ? claim.region : [];
  });
  const name = figureOf(world, narration);
  const clientOp = operation(world, claims.find((claim) => claim.type === 'op')?.op ?? -1);
  return {
    figure: name ? { name, label: LABELS[name]() } : null,
    region: region ?? clientOp?.region ?? null,
  };
}

/** Returns the Region that a headline with these claims is about, if it is exactly one of several. */
export function onlyRegionOf(world: World, claims: readonly Claim[]): RegionId | null {
  const [region, ...others] = new Set(claims.flatMap((claim) => regionsIn(world, claim)));
  const isOne = region !== undefined && others.length === 0 && region in world.regions;
  return isOne && hasManyRegions(world) ? region : null;
}

function regionsIn(world: World, claim: Claim): RegionId[] {
  const regionsOf = (keys: readonly Bytes[]): RegionId[] =>
    keys.flatMap((key) => regionOfKey(world, key) ?? []);
  switch (claim.type) {
    case 'operator':
      return [world.pd.operators[claim.id]?.plan.regionId ?? []].flat();
    case 'op':
      return [operation(world, claim.op)?.region ?? []].flat();
    case 'txn': {
      const { buffer = [], move } = txnOf(world, claim.startTs) ?? {};
      return regionsOf(move ? [move.from, move.to] : buffer.map(([key]) => key));
    }
    case 'region': {
      // A split is about both of its parts.
      const split = world.timeline.splits.findLast(({ made }) => made === claim.region);
      return claim.is === 'split-off' && split ? [split.made, split.region] : [claim.region];
    }
    default:
      return 'region' in claim ? [claim.region] : [];
  }
}

function figureOf(world: World, { kind, claims }: Narration): Figure | undefined {
  const subjects: Subject[] = [kind];
  for (const claim of claims) {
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
