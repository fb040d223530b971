// The rules that can be switched off, and the names that people may use for them: `M03`, `mut:M03`, `raft/vote-log`.

import { CORRECTIONS } from '../tikv/editions.ts';
import { RAFT_MUTATIONS, RULE_IDS } from '../tikv/raft/old-lists.ts';
import { PD_MUTATIONS, PD_RULES } from '../tikv/pd/old-lists.ts';
import {
  MERGE_RULES,
  RECOVERY_RULES,
  SAFE_TS_RULES,
  STORE_MUTATIONS,
  STORE_RULES,
} from '../tikv/raftstore/old-lists.ts';
import { TXN_MUTATIONS } from '../tikv/txn/old-lists.ts';

const KNOWN: ReadonlySet<string> = new Set([
  ...RAFT_MUTATIONS,
  ...Object.keys(STORE_MUTATIONS),
  ...Object.keys(PD_MUTATIONS),
  ...Object.keys(TXN_MUTATIONS),
  ...RULE_IDS,
  ...STORE_RULES,
  ...MERGE_RULES,
  ...PD_RULES,
  ...RECOVERY_RULES,
  ...Object.values(TXN_MUTATIONS),
  'txn/max-ts-synced',
  ...SAFE_TS_RULES,
  ...CORRECTIONS,
]);

/** All of them, with the mutations first. */
export const RULE_NAMES: readonly string[] = [...KNOWN];

/** The names of all mutations, for the error message about an unknown one. */
export const MUTATION_NAMES = 'M01 to M16, M18 to M29, D1 to D5';

/** The id under which the engine knows a rule; null if there is none of that name. */
export function ruleIdOf(name: string): string | null {
  if (KNOWN.has(name)) return name;
  const mutation = `mut:${name.replace(/^mut:/i, '').toUpperCase()}`;
  return KNOWN.has(mutation) ? mutation : null;
}
