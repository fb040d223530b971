// Proofreads lessons. It checks that their statements match the cluster on screen, and that glossary links point to the
// intended meaning.

import type { Scene } from '../../../scenes/scene-format.ts';
import { versionsNow } from '../../../projections/topics/transactions/key-lookup.ts';
import { isAlive, leadersOf, replicasOf } from '../../../projections/topics/cluster/selectors.ts';
import { newestValue } from '../../../projections/state/mvcc.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { textSpansOf } from '../../../scenes/scene-words.ts';
import { termsIn } from '../../../projections/topics/wording/terms.ts';
import { mainText } from '../../../language/authored.ts';

/** A phrase, and a check that receives the phrase's capture groups and must return true. */
type Claim = readonly [RegExp, (world: World, ...parts: string[]) => boolean];

const COUNTS: Readonly<Record<string, number>> = { one: 1, two: 2, three: 3, four: 4, five: 5 };
const count = (word: string): number => COUNTS[word.toLowerCase()] ?? Number(word);

const replicasOn = (world: World, store: string): Replica[] =>
  Object.values(world.replicas[store.toLowerCase()] ?? {});

const hasWrite = ({ log }: Replica, key: string): boolean =>
  log.entries.some(({ content }) => content.type === 'put' && content.key === key);

const disksWith = (world: World, index: string): number =>
  replicasOf(world, 1).filter(({ persistedIndex }) => persistedIndex >= Number(index)).length;

const hasLocks = (world: World): boolean => versionsNow(world).some(({ lock }) => lock !== null);

const CLAIMS: readonly Claim[] = [
  [
    /(S\d) is (?:still )?the (?:new )?leader(?: again, now)? in term (\d+)/g,
    (world, store, term) =>
      leadersOf(world, 1).some((each) => each.store === store.toLowerCase() && each.term === +term),
  ],
  [
    /(?:^|[.,;] |Now )(S\d) is (?:still )?the (?:new )?leader/g,
    (world, store) => replicasOn(world, store).some(({ role }) => role === 'leader'),
  ],
  [
    /(?:^|\. )(S\d) (?:is down|loses power|has lost power)/g,
    (world, store) => !isAlive(world, store.toLowerCase()),
  ],
  [/(S\d) has none\b/g, (world, store) => replicasOn(world, store).length === 0],
  [
    /(S\d) is empty/g,
    (world, store) => replicasOn(world, store).every(({ applied }) => applied === 0),
  ],
  [
    /entry after (\d+)\W+(?:but )?no (?:log|store) has it/gi,
    (world, index) =>
      replicasOf(world, 1).every(
        ({ log }) => log.firstIndex > +index + 1 || log.lastIndex <= +index,
      ),
  ],
  [
    /entry (\d+) is on (?:all )?(two|three|four|five) /gi,
    (world, index, disks) => disksWith(world, index) >= count(disks),
  ],
  [
    /entry (\d+) is on every disk/gi,
    (world, index) => disksWith(world, index) === replicasOf(world, 1).length,
  ],
  [
    /the others’ is from term (\d+)/g,
    (world, term) =>
      replicasOf(world, 1).filter(({ log }) => log.entries.at(-1)?.term !== +term).length === 1,
  ],
  [
    /(S\d) (?:gets|has) (ann|bob|joe)\b/g,
    (world, store, key) => replicasOn(world, store).some((each) => hasWrite(each, key)),
  ],
  [
    /(?:There are|now has) (two|three|four) Regions/g,
    (world, regions) => Object.keys(world.regions).length === count(regions),
  ],
  [/Nothing is committed/g, ({ transactions }) => transactions.list.at(-1)?.committedAt === null],
  [/the transfer is done/g, (world) => !hasLocks(world)],
  [
    /[Bb]oth accounts are locked/g,
    (world) => versionsNow(world).every(({ lock }) => lock !== null),
  ],
  [
    /(ann|bob) (?:still )?has (\d+)/g,
    (world, key, value) =>
      versionsNow(world).some((each) => each.key === key && newestValue(each) === value),
  ],
];

/**
 * Lists the text's claims that are false for this cluster state. Only the phrases in `CLAIMS` are recognized, so others
 * need an `expect`.
 */
export const falseClaims = (world: World, text: string): string[] =>
  CLAIMS.flatMap(([phrase, holds]) =>
    [...text.matchAll(phrase)].flatMap(([claim, ...parts]) =>
      holds(world, ...parts) ? [] : [claim],
    ),
  );

/**
 * Lists glossary links whose tooltip has the wrong sense, such as the MVCC meaning of “version” in a lesson without
 * transactions.
 */
export function misreadTerms({ id, script }: Scene): string[] {
  const hasVersions = script.some((step) => step.do.some((line) => /\bbegin\b/.test(line)));
  const texts = script.flatMap(({ say, ask }) => [
    say,
    ask?.rule ?? '',
    ...(ask?.options.map(({ why }) => why ?? '') ?? []),
  ]);
  // The page looks for terms in each stretch between a sentence's highlights.
  const stretches = texts.flatMap((text) =>
    textSpansOf(mainText(text ?? '').replaceAll(/\{\{.*?\}\}/g, '1')),
  );
  return stretches.flatMap(({ text, ref }) =>
    termsIn(ref === null ? text : '').flatMap(({ text: word, term }) => {
      const isWrong =
        (term === 'version' && (!hasVersions || /of its Region/.test(text))) ||
        (term === 'snapshot' && hasVersions) ||
        (term === 'heartbeat' && /\bPD\b/.test(text)) ||
        (term === 'vote' && word.startsWith('voter'));
      return isWrong ? [`${id}: ${word} in “${text}”`] : [];
    }),
  );
}
