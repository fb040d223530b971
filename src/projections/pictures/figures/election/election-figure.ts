// Defines the Election figure, which shows each store's timer as a bar and the newest voting rounds as stacks of ballots.

import { t } from '../../../../language/translate.ts';
import type { FigureDef, Hue } from '../kit/figure.ts';
import { electionFacts, type ElectionFacts } from './election-facts.ts';
import { electionText, electionVerdict } from './election-words.ts';

export const ELECTION: FigureDef<ElectionFacts> = {
  title: () => t('Election'),
  parts: {
    plain: () => t('Leaves out pre-votes that succeed, and does not name those that fail'),
    'no-terms': () => t('Leaves the term out of each round’s title'),
    'no-ballots': () => t('Leaves out the stacks of ballots'),
    'only-stores': () =>
      t('Only the stores and their newest value, for a step that has not introduced timers'),
    'store-terms': () => t('The term that each store is in'),
    heartbeats: () => t('The leader’s messages, which reset the timers'),
    client: () => t('A lane for the first client’s requests'),
  },
  marks: {
    timers: { hue: 'cloth', about: () => t('The timers that are running') },
    first: { hue: 'election', about: () => t('The timer that ran out and began the newest round') },
    ballots: { hue: 'election', about: () => t('The votes counted in the newest round') },
    requests: { hue: 'cloth', about: () => t('The requests for votes that are on their way') },
    refusals: { hue: 'fault', about: () => t('The votes that were refused') },
    majority: { hue: 'election', about: () => t('The line that a stack must reach') },
    leader: { hue: 'ink', about: () => t('The leader’s card') },
    terms: { hue: 'election', about: () => t('The term of each store') },
    heartbeats: { hue: 'replication', about: () => t('The leader’s heartbeats') },
    cut: { hue: 'fault', about: () => t('The time in which a store is cut off') },
    request: { hue: 'lock', about: () => t('The client’s newest request') },
  },
  handles: {
    timer: () => t('The end of a store’s timer. Its values are milliseconds'),
    heal: () => t('The moment at which a store returns, in milliseconds after the try begins'),
  },
  handleUnits: { timer: 'ms', heal: 'ms' },
  facts: electionFacts,
  verdict: electionVerdict,
  text: electionText,
  hues: ({ roundsWithBallots, stores }) =>
    Object.fromEntries([
      ...roundsWithBallots.map(({ term }): [string, Hue] => [`term:${term}`, 'election']),
      ...stores.map(({ store }): [string, Hue] => [`timer:${store}`, 'cloth']),
    ]),
};
