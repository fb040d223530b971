// The text inside the Merge figure's Region boxes, with wordings from longest to shortest.

import { wrapped } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Hue } from '../../../../projections/pictures/figures/kit/figure.ts';
import {
  isSplitAfter,
  type MergeFacts,
} from '../../../../projections/pictures/figures/merge/merge-facts.ts';
import { duration, nodeName } from '../../../../projections/state/format.ts';
import type { NoteRequest } from '../kit/notes.tsx';
import type { MergeProps, PlacedBox } from './merge-layout.ts';

const hasEpochs = ({ show, boxes, from }: MergeFacts): boolean =>
  show.includes('epochs') || boxes.some(isSplitAfter(from));

export function remarksOf({ subject, show, from }: MergeFacts, box: PlacedBox): string[] {
  const { origin, region, leader, refs } = box;
  if (show.includes('leaders') && leader !== null)
    return [t('led by {store}', { store: nodeName(leader) })];
  if (refs.includes('mark:source')) return [t('the source'), t('source')];
  if (refs.includes('mark:target')) return [t('the target'), t('target')];
  if (box.from === from) return [];
  if (origin === 'thawed') return [t('serves the same keys again'), t('serves again')];
  if (origin === 'born') return [t('new, from the split'), t('new')];
  if (origin !== 'merged' || subject?.kind !== 'merge' || subject.target !== region) return [];
  return [t('serves the keys of both Regions'), t('serves all these keys')];
}

/** A checklist of the stores, which shows whether each has merged, or has asked to roll the merge back. */
export interface Tally {
  readonly stores: readonly { readonly store: string; readonly isDone: boolean }[];
  readonly captions: readonly string[];
  /** The status label for a store that has completed the step. */
  readonly done: string;
  readonly hue: Hue;
  readonly refs: readonly string[];
}

export function tallyOf(
  { facts: { subject, show }, isSecret }: MergeProps,
  box: PlacedBox,
): Tally | null {
  if (subject?.kind !== 'merge' || isSecret) return null;
  const { rollbackRequests, voters } = subject;
  if (box.origin === 'frozen' && show.includes('ballots') && rollbackRequests.length > 0) {
    const stores = voters.map((store) => ({
      store,
      isDone: rollbackRequests.some((each) => each.store === store),
    }));
    const about = t('Asked to roll back ({needed} of {total} needed):', {
      needed: Math.floor(voters.length / 2) + 1,
      total: voters.length,
    });
    const captions = [about, t('Asked to roll back:')];
    return { stores, captions, done: t('asked'), hue: 'election', refs: ['mark:ballots'] };
  }
  if (box.origin !== 'merged' || !show.includes('stores')) return null;
  const stores = subject.stores.map(({ store, hasMerged }) => ({ store, isDone: hasMerged }));
  const captions = [t('Stores that have merged:'), t('Merged on:')];
  return { stores, captions, done: t('merged'), hue: 'commit', refs: [] };
}

export function frozenWords({ facts, isSecret }: MergeProps, box: PlacedBox): string[] {
  const { subject, breach } = facts;
  const headings = [
    ...(box.to === null ? [] : [t('Frozen for {time}', { time: duration(box.to - box.from) })]),
    t('Frozen'),
  ];
  const merge = subject?.kind === 'merge' && subject.source === box.region ? subject : null;
  if (merge?.lease !== null || breach !== null) return headings;
  const { target, epoch } = merge;
  const nobody = t('Nobody serves these keys.');
  const condition = t('They can go only to Region {target} at epoch {epoch}.', { target, epoch });
  const remarks = [...(isSecret || !hasEpochs(facts) ? [] : [[nobody, condition]]), [nobody], []];
  return remarks.flatMap((sentences) => {
    const lines = sentences.flatMap((sentence) => wrapped(sentence, 15, box.box.width - 24));
    return headings.map((head) => [head, ...lines].join('\n'));
  });
}

/** Shows only the epochs that matter: those of the merge target, or of the Region that splits. */
export function epochWords(
  { facts, isMarked }: MergeProps,
  box: PlacedBox,
): Omit<NoteRequest, 'spots'> {
  const { subject } = facts;
  const about = subject?.kind === 'merge' ? subject.target : (subject?.region ?? box.region);
  if (box.region !== about || box.origin === 'merged' || !hasEpochs(facts)) return { texts: [] };
  const isChanged = box.origin === 'split' && box.from > facts.from;
  const ref = isChanged ? 'mark:changed' : 'mark:epoch';
  const texts = [t('epoch {epoch}', { epoch: box.epoch })];
  return { texts, hue: isChanged ? 'fault' : 'ink', refs: [ref], isMarked: isMarked(ref) };
}
