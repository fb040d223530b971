// What a box of the figure Merge says, in wordings from the fullest to the shortest.

import { t } from '../../../../language/translate.ts';
import {
  isSplitAfter,
  type MergeFacts,
} from '../../../../projections/figures/merge/merge-facts.ts';
import { duration, nodeName } from '../../../../projections/state/format.ts';
import { leastType } from '../kit/drawing.ts';
import type { MergeProps, PlacedBox } from './merge-layout.ts';
import type { Line, Tally, Words } from './merge-placer.ts';

/** The sizes of a thing's name, from the largest that it may take. */
export function sizesOf(narrow: boolean, isMarked: boolean): number[] {
  const small = leastType(narrow);
  return [...(isMarked ? (narrow ? [22, 17] : [30, 24, 20]) : []), small + 2, small];
}

const hasEpochs = ({ show, boxes, from }: MergeFacts): boolean =>
  show.includes('epochs') || boxes.some(isSplitAfter(from));

function noteOf({ facts: { subject, show, from } }: MergeProps, box: PlacedBox): string[] {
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

function tallyOf({ facts: { subject, show }, isSecret }: MergeProps, box: PlacedBox) {
  if (subject?.kind !== 'merge' || isSecret) return null;
  const { doubts, voters, stores } = subject;
  if (box.origin === 'frozen' && show.includes('ballots') && doubts.length > 0) {
    const isDone = (voter: string) => doubts.some(({ store }) => store === voter);
    const tiles = voters.map((store) => ({ store, isDone: isDone(store) }));
    const about = t('Asked to roll back ({needed} of {total} needed):', {
      needed: Math.floor(voters.length / 2) + 1,
      total: voters.length,
    });
    return { kind: 'ballots', tiles, about, brief: t('Asked to roll back:') } as const;
  }
  if (box.origin !== 'merged' || !show.includes('stores')) return null;
  const tiles = stores.map(({ store, hasMerged }) => ({ store, isDone: hasMerged }));
  return {
    kind: 'stores',
    tiles,
    about: t('Stores that have merged:'),
    brief: t('Merged on:'),
  } as const;
}

/** Each stack comes with the tally in all its sizes, before any comes without it. */
function withTally(props: MergeProps, box: PlacedBox, stacks: readonly Line[][]): Line[][] {
  const tally = tallyOf(props, box);
  if (tally === null) return [...stacks];
  const { kind, tiles, about, brief } = tally;
  const small = leastType(props.narrow);
  const isMarked =
    kind === 'ballots'
      ? props.isMarked('mark:ballots')
      : tiles.some(({ store }) => props.isMarked(`store:${store}`));
  const rows = (isMarked ? [props.narrow ? 16 : 24, small + 2, small] : [small]).map(
    (size): Tally => ({ kind, tiles, size }),
  );
  const tallied = rows.flatMap((row) =>
    [...stacks, []].flatMap((stack) =>
      [about, brief].map((text) => [...stack, { text, size: small }, row]),
    ),
  );
  const named = tallied.filter((stack) => stack.length > 2);
  return [...named, ...tallied, ...stacks];
}

function frozenStacks({ facts, narrow, isSecret }: MergeProps, box: PlacedBox): Line[][] {
  const { subject, breach, to } = facts;
  const small = leastType(narrow);
  const lasted = (box.to ?? to) - box.from;
  const heads = [
    ...(box.to === null ? [] : [t('Frozen for {time}', { time: duration(lasted) })]),
    t('Frozen'),
  ];
  const merge = subject?.kind === 'merge' && subject.source === box.region ? subject : null;
  const isUnserved = merge?.lease === null && breach === null;
  const nobody = isUnserved ? [t('Nobody serves these keys.')] : [];
  const promise =
    merge === null || isSecret || !hasEpochs(facts)
      ? []
      : [
          t('They can go only to Region {target} at epoch {epoch}.', {
            target: merge.target,
            epoch: merge.epoch,
          }),
        ];
  const notes = [...(isUnserved ? [[...nobody, ...promise]] : []), nobody, []];
  const sizes = sizesOf(narrow, box.isMarked);
  const stacksOf = (some: readonly number[]) =>
    notes.flatMap((lines) =>
      heads.flatMap((text) =>
        some.map((size): Line[] => [
          { text, size, weight: 700, hue: 'lock' },
          ...lines.map((line) => ({ text: line, size: narrow ? small : small + 1 })),
        ]),
      ),
    );
  return [...stacksOf(sizes.slice(0, -2)), ...stacksOf(sizes.slice(-2))];
}

export function boxStacks(props: MergeProps, box: PlacedBox): Line[][] {
  if (box.origin === 'frozen') return withTally(props, box, frozenStacks(props, box));
  const { narrow } = props;
  const { region, isMarked } = box;
  const notes = noteOf(props, box).map((text) => [{ text, size: leastType(narrow) }]);
  const stacks = [t('Region {region}', { region }), t('R{region}', { region })].flatMap((text) =>
    [...notes, []].flatMap((note) =>
      sizesOf(narrow, isMarked).map((size): Line[] => [{ text, size, weight: 600 }, ...note]),
    ),
  );
  return withTally(props, box, stacks);
}

/** Only the epochs that decide something are shown: those of the target, or of the Region that splits. */
export function epochStacks({ facts, narrow, isMarked }: MergeProps, box: PlacedBox): Words[][] {
  const { subject } = facts;
  const about = subject?.kind === 'merge' ? subject.target : (subject?.region ?? box.region);
  if (box.region !== about || box.origin === 'merged' || !hasEpochs(facts)) return [];
  const isChanged = box.origin === 'split' && box.from > facts.from;
  const ref = isChanged ? 'mark:changed' : 'mark:epoch';
  const text = t('epoch {epoch}', { epoch: box.epoch });
  const hue = isChanged ? 'fault' : 'ink';
  return sizesOf(narrow, isMarked(ref)).map((size) => [
    { text, size, weight: 700, hue, refs: [ref] },
  ]);
}
