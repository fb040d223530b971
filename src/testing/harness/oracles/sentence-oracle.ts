// Checks the narrator's sentences about ongoing problems and PD's plans against the journal. A sentence that matches no
// pattern here counts as wrong.

import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { OperatorPlan } from '../../../tikv/pd/operator-types.ts';
import type { JournalFacts } from './journal-facts.ts';

/** Checks one sentence. `at` is the current time for the “Now” panel, and the displayed time for a line of the activity log. */
export type SentenceCheck = (facts: JournalFacts, found: string[], at: number) => boolean;
export type Claims = readonly (readonly [RegExp, SentenceCheck])[];

const WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];
/** Parses a count such as `1,200` or `three`. Returns -1 for an unknown word. */
export const parseCount = (word = ''): number =>
  /^\d/.test(word) ? Number(word.replaceAll(',', '')) : WORDS.indexOf(word.toLowerCase());
/** Extracts node ids from prose: `S1 and PD` gives `s1` and `pd1`. */
export const nodes = (names = ''): string[] =>
  (names.match(/S\d+|PD\d?|c\d/g) ?? []).map((name) =>
    name === 'PD' ? 'pd1' : name.toLowerCase(),
  );
export const node = (name = ''): string => nodes(name)[0] ?? '';

/** Whether a subject such as `Region 5` or `Four Regions` describes exactly these Regions. */
const names = (subject = '', ids: readonly number[]): boolean =>
  subject.startsWith('Region ')
    ? ids.length === 1 && subject === `Region ${ids[0]}`
    : ids.length > 1 && parseCount(subject.split(' ')[0]) === ids.length;

/**
 * Whether a phrase such as `S4 and S5 are down and S2 is cut off` is true, and names every unavailable voter of these
 * Regions.
 */
function namesOutages(facts: JournalFacts, words = '', regions: readonly number[]): boolean {
  const parts = [...words.matchAll(/(.+?) (?:is|are) (down|paused|cut off)/g)];
  const voters = regions.flatMap((id) => facts.holders(id, 'Learner'));
  const isUp = (store: string) => facts.status.get(store) === 'up';
  const holds = (store: string, state = '') =>
    state === 'cut off'
      ? isUp(store) && voters.some((other) => isUp(other) && !facts.talk(store, other))
      : facts.status.get(store) === state;
  return (
    parts.length > 0 &&
    parts.every(([, who, state]) => nodes(who).every((store) => holds(store, state))) &&
    voters.every((store) => isUp(store) || nodes(words).includes(store))
  );
}

export function matchesRequest(request: ClientRequest | undefined, words = ''): boolean {
  if (request?.type === 'put') return words.endsWith(` ${request.key} = ${request.value}`);
  if (request?.type === 'get') return words.startsWith(`read ${request.key}`);
  if (request?.type === 'move') return new RegExp(`^moved? ${request.amount}\\b`).test(words);
  return request?.type === 'gc' && words.startsWith('collect');
}

/** Returns the stores that an operator's steps of this type act on. */
export const storesIn = ({ steps }: OperatorPlan, type: string): string[] =>
  steps.flatMap((step) => {
    if (step.type !== type) return [];
    return `s${'toStore' in step ? step.toStore : 'fromStore' in step ? step.fromStore : 0}`;
  });

const membersOfPd = (facts: JournalFacts): string[] =>
  [...facts.status.keys()].filter((each) => each.startsWith('pd'));

function canElectPd(facts: JournalFacts): boolean {
  const all = membersOfPd(facts);
  const up = all.filter((each) => facts.status.get(each) === 'up');
  return up.some((a) => up.filter((b) => a === b || facts.talk(a, b)).length > all.length / 2);
}

const SUBJECT = String.raw`(Region \d+|\w+ Regions)`;
const TROUBLE = String.raw`(.+ (?:down|paused|cut off))`;

const NOW_PANEL_CHECKS: Claims = [
  [
    /^(\w+) of \w+ (?:is|are) down\.$/,
    (facts, [down]) =>
      facts
        .stopped()
        .some(
          (id) =>
            facts.holders(id, 'Learner').filter((store) => facts.status.get(store) === 'down')
              .length === parseCount(down),
        ),
  ],
  [RegExp(`^${SUBJECT} ha(?:s|ve) stopped\\.$`), (facts, [who]) => names(who, facts.stopped())],
  [
    RegExp(`^${TROUBLE}, so (?:the Region has|these Regions have) no majority\\.$`),
    (facts, [why]) => namesOutages(facts, why, facts.stopped()),
  ],
  [/^No write to (its|their) keys can be committed\.$/, (facts) => facts.stopped().length > 0],
  [/^(PD has no leader|It issues no timestamps or new orders)\.$/, (facts) => facts.pd() === null],
  [/^Its members are electing one\.$/, (facts) => facts.pd() === null && canElectPd(facts)],
  [
    /^It needs (\d) of its (\d) members, running and connected/,
    (facts, [needed, of]) =>
      !canElectPd(facts) &&
      parseCount(of) === membersOfPd(facts).length &&
      parseCount(needed) === (parseCount(of) >> 1) + 1,
  ],
  [
    /^(PD\d) won the election, and waits until the lease of (PD\d|the old leader) /,
    (facts, [who]) =>
      facts.pd() === null && facts.all('pd/lease-awaited').at(-1)?.node === node(who),
  ],
  [
    /^PD is changing (Region \d+|\d+ Regions)\.$/,
    (facts, [who]) =>
      names(who, [...new Set([...facts.operators.values()].map(({ regionId }) => regionId))]),
  ],
  [
    /^It wants to (.*Region (\d+).*?), because /,
    (facts, [what, id]) =>
      [...facts.operators.values()].some(
        ({ regionId, steps }) =>
          regionId === parseCount(id) &&
          nodes(what).every((store) =>
            RegExp(`Store\\w*":\\[?${store.slice(1)}\\b|storeId":${store.slice(1)}\\b`).test(
              JSON.stringify(steps),
            ),
          ),
      ),
  ],
];

/** General explanations of Raft and TiKV, which claim nothing about this cluster. */
const EXPLANATIONS = /^Nothing can be read/;

/** Replaces nonbreaking spaces with ordinary ones. */
export const plain = (text: string): string => text.replaceAll('\u00a0', ' ');

/** Returns whether the sentence is true, or null if no pattern matches it. */
export function verdict(
  claims: Claims,
  facts: JournalFacts,
  text: string,
  at: number,
): boolean | null {
  for (const [pattern, check] of claims) {
    const found = pattern.exec(text);
    if (found !== null) return check(facts, found.slice(1), at);
  }
  return null;
}

/** Returns the false sentences in a text from the “Now” panel. */
export const wrongSentences = (facts: JournalFacts, text: string, at: number): string[] =>
  plain(text)
    .split(/(?<=\.) /)
    .filter(
      (sentence) =>
        !(verdict(NOW_PANEL_CHECKS, facts, sentence, at) ?? EXPLANATIONS.test(sentence)),
    );
