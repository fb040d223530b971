// Defines the Majority figure: a card for each store of one Region, with outlines around the deciding groups.

import { t } from '../../../../language/translate.ts';
import type { FigureDef } from '../kit/figure.ts';
import { majorityFacts, type MajorityFacts, type MajorityPart } from './majority-facts.ts';
import { majorityVerdict } from './majority-verdict.ts';
import { majorityText } from './majority-words.ts';

const PARTS: Readonly<Record<MajorityPart, () => string>> = {
  values: () => t('each store’s value of the key that was written last'),
  saved: () => t('an outline around the stores that saved the last committed write'),
  elected: () => t('an outline around the stores that elected the leader'),
  voters: () => t('an outline around the voters, or two while they change'),
  lists: () => t('the list of voters, or a row for each if the replicas disagree'),
  stacks: () => t('how many failures each number of replicas survives'),
  client: () => t('the newest read or write of a client'),
  'all-stores': () => t('cards for the stores that have no replica, too'),
  zones: () => t('each store’s zone label'),
  delays: () => t('each store’s delay from the leader, and how long the last write took'),
  peers: () => t('the peer id of each replica'),
  hashes: () => t('each replica’s hash in its newest consistency check'),
  tombstones: () => t('which stores have deleted a replica'),
  pd: () => t('which replica PD moves, and which stores it misses'),
  region: () => t('the Region’s name, even if it is the only one'),
  'at-risk': () => t('the Region that is closest to losing its majority'),
};

export const MAJORITY: FigureDef<MajorityFacts> = {
  title: () => t('Majority'),
  parts: PARTS,
  marks: {
    saved: { hue: 'commit', about: () => t('the stores that saved the last committed write') },
    elected: { hue: 'election', about: () => t('the stores that elected the leader') },
    both: { hue: 'ink', about: () => t('the stores that are in both groups') },
    voters: { hue: 'election', about: () => t('the voters, or the newest list of them') },
    'old-voters': { hue: 'lock', about: () => t('the old voters, or another list of them') },
    open: { hue: 'replication', about: () => t('the values that are not committed') },
    spare: { hue: 'commit', about: () => t('the replicas to spare, in the stacks') },
  },
  handles: {
    power: () =>
      t('a store’s power button, as in `power:s1`, with the values `kill` and `restart`'),
    link: () =>
      t('a store’s network button, as in `link:s1`, with the values `isolate` and `heal`'),
    replicas: () => t('the slider below the stacks, with numbers of replicas as its values'),
  },
  facts: majorityFacts,
  verdict: majorityVerdict,
  text: majorityText,
};
