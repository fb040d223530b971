// Decides which groups of stores get an outline in the Majority figure, and how each outline is labeled.

import { t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { counted, nodeName, nodeNames, shown } from '../../../state/format.ts';
import type { Hue } from '../kit/figure.ts';
import { shows, type MajorityFacts } from './majority-facts.ts';

export interface Outline {
  readonly mark: 'saved' | 'elected' | 'voters' | 'old-voters';
  readonly hue: Hue;
  readonly stores: readonly NodeId[];
  /** The text drawn on the outline. */
  readonly label: string;
  /** The same information for screen readers, including which stores are inside. */
  readonly sentence: string;
}

/** Checks that all of these stores are in the figure, because otherwise an outline around them would be incomplete. */
const hasAllCards = ({ cards }: MajorityFacts, stores: readonly NodeId[]): boolean =>
  stores.length > 0 && stores.every((store) => cards.some((card) => card.store === store));

function savedOutline(facts: MajorityFacts): Outline[] {
  const { saved, cards } = facts;
  if (saved === null || !shows(facts, 'saved')) return [];
  const { stores } = saved;
  const isFirst = cards.some(
    ({ store, copy }) => !stores.includes(store) && copy?.state === 'current',
  );
  // If a store already shows a later, uncommitted value, the label says that the outlined write came earlier.
  const isEarlier = cards.some(
    ({ store, copy }) => stores.includes(store) && copy?.state === 'open',
  );
  const when = isEarlier ? 'earlier' : isFirst ? 'first' : 'last';
  const key = shown(saved.key);
  const value = shown(saved.value);
  const count = stores.length;
  const word = counted(count);
  const label =
    shows(facts, 'delays') && !isEarlier
      ? t('{count, plural, one {This one} other {These {word}}} saved {key} = {value} in {ms} ms', {
          count,
          word,
          key,
          value,
          ms: Math.floor(saved.took / 1000),
        })
      : t(
          '{count, plural, one {This one} other {These {word}}} saved {key} = {value}{when, select, earlier { earlier} first { first} other {}}',
          { count, word, key, value, when },
        );
  const sentence = t('{stores} had {key} = {value} on disk when it was committed.', {
    key,
    value,
    stores: nodeNames(stores),
  });
  return [{ mark: 'saved', hue: 'commit', stores, label, sentence }];
}

function electedOutline(facts: MajorityFacts): Outline[] {
  if (facts.elected === null || !shows(facts, 'elected')) return [];
  const { stores } = facts.elected;
  const leader = nodeName(facts.elected.leader);
  const label = t('{count, plural, one {This one} other {These {word}}} elected {leader}', {
    count: stores.length,
    word: counted(stores.length),
    leader,
  });
  const sentence = t('{stores} elected {leader}.', { stores: nodeNames(stores), leader });
  return [{ mark: 'elected', hue: 'election', stores, label, sentence }];
}

/** The newest set of voters is drawn in the election color, and older sets in amber. */
const voterStyle = (age: number): Pick<Outline, 'mark' | 'hue'> =>
  age === 0 ? { mark: 'voters', hue: 'election' } : { mark: 'old-voters', hue: 'lock' };

function voterOutlines(facts: MajorityFacts): Outline[] {
  const sets = shows(facts, 'voters') ? (facts.count?.sets ?? []) : [];
  return sets.toReversed().map(({ stores, needed }, i) => {
    const side = sets.length === 1 ? 'only' : i === 0 ? 'new' : 'old';
    const all = counted(stores.length);
    return {
      ...voterStyle(i),
      stores,
      label: t(
        '{side, select, new {New: a} old {Old: a} other {A}} majority is {needed} of {all}',
        { side, needed: counted(needed), all },
      ),
      sentence: t(
        '{side, select, new {The new voters} old {The old voters} other {The voters}}: {stores}. A majority is {needed} of {all}.',
        { side, needed: counted(needed), all, stores: nodeNames(stores) },
      ),
    };
  });
}

function listOutlines(facts: MajorityFacts): Outline[] {
  const lists = shows(facts, 'lists') ? facts.lists : [];
  return lists.map(({ voters, holders }, i) => ({
    ...voterStyle(i),
    stores: voters,
    label:
      lists.length === 1
        ? t('The voters, on every list')
        : t('The voters, according to {holders}', { holders: nodeNames(holders) }),
    sentence: t('The voters, according to {holders}: {voters}.', {
      holders: nodeNames(holders),
      voters: nodeNames(voters),
    }),
  }));
}

/** Returns the outlines in priority order. The figure has room to draw only the first two. */
export const outlinesOf = (facts: MajorityFacts): Outline[] =>
  [savedOutline, electedOutline, voterOutlines, listOutlines]
    .flatMap((outlines) => outlines(facts))
    .filter(({ stores }) => hasAllCards(facts, stores));

/** Returns the stores that both saved the last write and elected the leader, or null unless both groups are outlined. */
export function overlapOf(facts: MajorityFacts): readonly NodeId[] | null {
  const [first, second] = outlinesOf(facts);
  return first?.mark === 'saved' && second?.mark === 'elected' ? facts.both : null;
}
