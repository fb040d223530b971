// `npm run storm -- --break all` shows that every rule is needed and that a judge notices its absence. Each rule is
// switched off under the profile for its chapter, seed after seed, until an invariant is violated.

import { HARMLESS_ALONE, RULE_NAMES } from '../sim/broken-rules.ts';
import { CORRECTIONS } from '../tikv/editions.ts';
import { PD_MUTATIONS } from '../tikv/pd/rules.ts';
import { STORE_MUTATIONS } from '../tikv/raftstore/rules.ts';
import { TXN_MUTATIONS } from '../tikv/txn/rules.ts';
import { STORES_IN_TURN, type Profile } from './storm-profiles.ts';
import { breachOf } from './storm-kinds.ts';
import type { Breach } from './storm-run.ts';
import { swarmBreach } from './swarm-storm.ts';

/** The others are needed where leaders change. */
const AIMED_AT: Readonly<Record<string, Profile>> = {
  'mut:M03': 'members',
  'mut:M11': 'members',
  'mut:M13': 'raft',
  'mut:M15': 'regions',
  'mut:M16': 'regions',
  'mut:M18': 'routes',
  'mut:M29': 'leases',
  'raft/campaign-pending-conf': 'stragglers',
  'raft/campaign-voter': 'members',
  'raft/commit-current-term': 'members',
  'raft/conf-one-voter': 'members',
  'raft/leader-counts-persisted': 'members',
  'raft/vote-stickiness': 'leases',
  ...Object.fromEntries(Object.keys(TXN_MUTATIONS).map((rule) => [rule, 'bank'])),
  'mut:M24': 'garbage',
  'mut:M25': 'late',
  'mut:M26': 'late',
  'mut:M28': 'garbage',
};

/** Rules that are identical to a mutation. Only the mutation is tried. */
const TWINS: ReadonlySet<string> = new Set(
  [TXN_MUTATIONS, STORE_MUTATIONS, PD_MUTATIONS].flatMap((names) => Object.values(names)),
);

/** Decoys change how something is done, and break no rule. */
const isTried = (rule: string): boolean => !rule.startsWith('mut:D') && !TWINS.has(rule);

/** Corrections are tried in mixed storms. Those aim at no rule in particular, so they get at least this many seeds. */
const MIXED_SEEDS = 200;
const isCorrection = (rule: string): boolean => CORRECTIONS.some((each) => each === rule);

/** What breaks in a mixed storm because the rule is off. A storm that also fails with the rule on says nothing about it. */
async function breachWithout(rule: string, seed: number): Promise<Breach | null> {
  const breach = await swarmBreach(seed, [rule]);
  return breach !== null && (await swarmBreach(seed, [])) === null ? breach : null;
}

/** One line for each rule: the profile, the seed, and the first violation. */
export async function* rulesAtWork(
  from: number,
  seeds: number,
  seconds: number,
  rules = RULE_NAMES,
): AsyncGenerator<{ readonly line: string; readonly found: boolean }> {
  for (const rule of rules.filter(isTried)) {
    const name = rule.replace(/^mut:/, '').padEnd(31);
    const harmless = HARMLESS_ALONE[rule];
    if (harmless !== undefined) {
      yield { line: `${name} does no harm alone: ${harmless}`, found: true };
      continue;
    }
    const profile = isCorrection(rule) ? 'swarm' : (AIMED_AT[rule] ?? 'elections');
    const tries = profile === 'swarm' ? Math.max(seeds, MIXED_SEEDS) : seeds;
    let told = `not found by ${tries} storms`;
    let found = false;
    for (let seed = from; seed < from + tries && !found; seed++) {
      const stores = STORES_IN_TURN[seed % STORES_IN_TURN.length] ?? 3;
      const plan = { seed, stores, clients: 3, seconds, broken: [rule] };
      const breach = await (profile === 'swarm'
        ? breachWithout(rule, seed)
        : breachOf({ ...plan, profile }));
      found = breach !== null;
      if (breach !== null) told = `seed ${seed}: ${breach}`;
    }
    yield { line: `${name} ${profile.padEnd(10)} ${told}`, found };
  }
}
