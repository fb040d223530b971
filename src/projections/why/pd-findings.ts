// One thing that PD would do with a Region, cannot do, or has no reason to do.

import { t } from '../../language/translate.ts';
import { isUnwell } from '../../tikv/pd/regions.ts';
import { barToLeadingByRule } from '../../tikv/pd/rule-checker.ts';
import type { Peer } from '../../tikv/raftstore/region.ts';
import { statements } from '../clients/failure-words.ts';
import { capital, listed } from '../state/format.ts';
import { asSentence } from '../wording/line.ts';
import { answer, type Cause, type Root } from './cause.ts';
import type { Claim } from './claims.ts';
import type { Filtered, Hindrance } from './pd-bars.ts';
import type { Probe } from './pd-view.ts';
import { commandOf, isFault } from './suspects.ts';

export interface Finding {
  /** `moving`: PD is acting. `due`: it would act now. `barred`: it has a reason to act, and cannot. `even`: it has no reason. */
  readonly state: 'moving' | 'due' | 'barred' | 'even';
  readonly root: Root;
  /** The finding as a clause, for the brief. */
  readonly effect: string;
  readonly causes: readonly Cause[];
}

interface Grounds extends Partial<Pick<Finding, 'effect' | 'causes'>> {
  /** More causes, which only the details show, unless there are no others. */
  readonly history?: readonly Cause[];
  readonly claims?: readonly Claim[];
}

/** `sentences` have no final periods. */
export function finding(
  state: Finding['state'],
  sentences: readonly [string, ...(string | null)[]],
  { effect = sentences[0], causes = [], history = [], claims = [] }: Grounds = {},
): Finding {
  const root = answer(null, asSentence(statements(...sentences)), () => [...causes, ...history]);
  return { state, root: { ...root, claims }, effect, causes: causes.length > 0 ? causes : history };
}

export const UNTOLD: Claim = { type: 'cannot-tell', isKept: true };

const clausesOf = (bars: readonly Hindrance[]): string => listed(bars.map(({ clause }) => clause));
export const causesOf = (bars: readonly Hindrance[]): Cause[] =>
  bars.flatMap(({ causes }) => causes);

/** `need` says why PD would act, and `statement` what it cannot do. */
export function barred(
  need: Hindrance,
  statement: string,
  bars: readonly Hindrance[],
  advice: string | null = null,
): Finding {
  const effect = t('{statement}, because {because}', { statement, because: clausesOf(bars) });
  return finding('barred', [capital(need.clause), effect, advice], {
    effect,
    causes: causesOf(bars),
    history: need.causes,
  });
}

/** What else would be in the way is worth knowing, but it is not the reason. */
export const even = (evidence: string, statement: string, bars: readonly Hindrance[]): Finding =>
  finding(
    'even',
    [
      t('{statement}, because {because}', { statement, because: evidence }),
      bars.length === 0 ? null : t('Besides, {hindrances}', { hindrances: clausesOf(bars) }),
    ],
    { effect: evidence, history: causesOf(bars).filter((each) => !isFault(commandOf(each))) },
  );

export const followersOf = ({ known }: Probe): Peer[] =>
  known.region.peers.filter(({ id }) => id !== known.leader?.id);

export const heirsOf = (probe: Probe, peers: readonly Peer[] = followersOf(probe)): Filtered[] =>
  peers.map((peer) => ({
    store: peer.storeId,
    bar: barToLeadingByRule(probe.view, probe.known, peer),
  }));

export const unwell = ({ known }: Probe, peers: readonly Peer[] = known.region.peers): Filtered[] =>
  peers
    .filter((peer) => isUnwell(known, peer))
    .map(({ storeId: store }) => ({ store, bar: 'unwell' }));
