// Names and describes the mutations, which are deliberate bugs that make nodes break a rule.

import { paragraph, t } from '../../../language/translate.ts';
import { ruleIdOf } from '../../../sim/broken-rules.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import { ruleWords } from './rule-words.ts';

const MUTATIONS: Readonly<Record<string, () => string>> = {
  'mut:M01': () => t('Stores vote for any log, however old it is.'),
  'mut:M02': () => t('Stores compare only the lengths of logs, not their last terms.'),
  'mut:M03': () => t('A leader commits entries of older terms by counting their copies.'),
  'mut:M04': () => t('Stores do not write their votes to disk.'),
  'mut:M05': () => t('Stores do not write their terms to disk.'),
  'mut:M06': () => t('Stores acknowledge entries before they are on disk.'),
  'mut:M07': () => t('Followers append entries without checking the entry before them.'),
  'mut:M08': () =>
    t('Followers delete everything after each append, even where nothing conflicts.'),
  'mut:M09': () => t('Followers accept appends from older terms.'),
  'mut:M10': () => t('A leader commits entries that only it has.'),
  'mut:M11': () => t('Several voters change at once, without a joint configuration.'),
  'mut:M12': () => t('A vote that arrives twice counts twice.'),
  'mut:M13': () => t('A leader answers reads without knowing whether it is still the leader.'),
  'mut:M14': () => t('A new leader answers reads before it has committed an entry of its term.'),
  'mut:M15': () => t('Stores execute commands of an older epoch.'),
  'mut:M16': () => t('Stores install any snapshot, even one that overlaps another Region.'),
  'mut:M18': () => t('PD accepts every heartbeat as the newest, even one from a former leader.'),
  'mut:M19': () => t('A prewrite does not check for a write conflict: a newer commit of its key.'),
  'mut:M20': () => t('Reads ignore locks.'),
  'mut:M21': () => t('Secondaries may be committed before the primary.'),
  'mut:M22': () => t('A transaction takes its commit timestamp before everything is prewritten.'),
  'mut:M23': () => t('A lock is resolved without asking the primary.'),
  'mut:M24': () => t('Garbage collection does not wait for old locks.'),
  'mut:M25': () => t('A transaction commits a lock that is not its own.'),
  'mut:M26': () => t('A rollback leaves no record against a late prewrite.'),
  'mut:M27': () => t('A commit timestamp may be below a read that was already answered.'),
  'mut:M28': () => t('The safe point moves past readers that are still running.'),
  'mut:M29': () =>
    t('Stores vote right after a start, while the old leader may still hold its lease.'),
  'mut:D1': () => t('A new leader starts with a wrong next_idx. This looks dangerous, and is not.'),
  'mut:D2': () => t('Stores start elections without a pre-vote.'),
  'mut:D3': () => t('All election timeouts have the same length.'),
  'mut:D4': () => t('Followers answer each heartbeat one heartbeat late.'),
  'mut:D5': () => t('With an even number of voters, a leader commits what half of them have.'),
};

/**
 * Returns the mutation that has the same effect as switching this rule off, if there is one. Raft's rules are excluded,
 * because some of their mutations also change the store's behavior.
 */
export const equivalentMutation = (id: string): string | undefined =>
  id.startsWith('raft/') ? undefined : ruleById(id)?.mutation;

/** Returns the name that users type for a mutation or a rule, such as `M03` or `raft/vote-log`. */
export const brokenName = (id: string): string => id.replace(/^mut:/, '');

/** Describes how nodes misbehave while rule `id` is off or mutation `id` is on. Falls back to quoting the ignored rule. */
export function brokenWords(id: string): string {
  const mutation = id in HARMLESS_ALONE ? undefined : equivalentMutation(id);
  const known = MUTATIONS[mutation ?? id];
  if (known !== undefined) return known();
  const rule = ruleWords(id);
  if (rule === id) return '';
  return paragraph([t('No node follows this rule: {rule}', { rule }), breakingNote(id)]);
}

/** Says what is known about breaking a rule beyond its own sentence: that it is harmless, or which bug it is. */
export function breakingNote(id: string): string | null {
  const harmless = HARMLESS_ALONE[id];
  if (harmless !== undefined) return paragraph([t('That alone does no harm.'), harmless()]);
  return id in MUTATIONS ? null : (MUTATIONS[equivalentMutation(id) ?? '']?.() ?? null);
}

/** Every mutation in order, with its description. */
export const mutations = (): (readonly [id: string, words: string])[] =>
  Object.entries(MUTATIONS)
    .filter(([id]) => ruleIdOf(id) !== null)
    .map(([id, words]) => [id, words()]);

/** Breaking one of these rules does no harm as long as all other rules are on. Each entry explains why. */
export const HARMLESS_ALONE: Readonly<Record<string, () => string>> = {
  'client/options-in-transactions': () => t('The leader gives the same answer as a follower.'),
  'client/release-unanswered-locks': () => t('A lock that is left behind expires.'),
  'pd/name-holdup': () => t('It changes only which store a failed recovery names.'),
  'raft/append-commit-bound': () =>
    t('Appends begin where two logs part, so they leave nothing wrong behind.'),
  'raft/conf-change-joint': () => t('The store refuses such a change before Raft sees it.'),
  'raft/conf-change-pending': () => t('The store refuses such a change before Raft sees it.'),
  'raft/snapshot-member': () => t('The store refuses such a snapshot before Raft sees it.'),
  'raft/snapshot-newer': () => t('Snapshots arrive in the order in which they were sent.'),
  'raft/transfer-caught-up': () => t('A peer that lacks entries loses the election.'),
  'raft/vote-priority': () => t('All peers have the same priority.'),
  'raftstore/read-own-term': () => t('Raft checks the same before it answers.'),
};
