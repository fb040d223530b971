// Checks every rule decision in randomized fault runs: the rule's code, evaluated on the values that the page shows, must
// give the recorded verdict. Values that the page derives from other events must match those that the engine used.
// LOOM_DECISION_STORMS sets the number of runs, and LOOM_DECISION_SEED the first seed.

import { isDeepStrictEqual } from 'node:util';
import { createContext, runInContext } from 'node:vm';
import { RULE_CODE } from 'virtual:rule-code';
import { expect, onTestFinished, test } from 'vitest';
import { recordsOf, type Query } from '../../projections/topics/journal/search.ts';
import type { Decision } from '../../projections/topics/rules/decision.ts';
import { decisionsIn, verdictsIn } from '../../projections/topics/rules/decisions.ts';
import { shownCode, type CodePiece } from '../../projections/topics/rules/rule-code.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { RULE_ANSWERS } from '../../testing/fixtures/rule-answers.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { decodeBytes } from '../../tikv/mvcc/key.ts';
import { ruleById } from '../../tikv/node/all-rules.ts';
import type { Rule } from '../../tikv/rules/rule.ts';
import { stormKindOf } from '../profiles/kinds.ts';
import { BANK_PROFILES, PROFILES, STORES_IN_TURN } from '../profiles/profiles.ts';
import { Storm, type StormKind } from '../run/storm-run.ts';
import { SwarmStorm } from './mixed-storm.ts';
import { drawMix } from './mix.ts';

const STORMS = Number(process.env['LOOM_DECISION_STORMS'] ?? sampled(6, 20));
const FIRST_SEED = Number(process.env['LOOM_DECISION_SEED'] ?? 0);
/** With this seed and the injected bug M06, a leader counts its own copy of an entry before it is on disk. */
const EARLY_COUNT_SEED = 3053;
const SEEDS = [...Array.from({ length: STORMS }, (_, i) => FIRST_SEED + i), EARLY_COUNT_SEED];
/** Cap the journal, because a wrong rule can make the stores exchange messages forever. */
const RECORDS_MAX = 100_000;

/** The first few profiles are enough to exercise all the main rules. */
const ALL_PROFILES = [
  'swarm',
  'elections',
  'bank',
  'regions',
  'garbage',
  'swarm',
  'late',
  'readers',
  'splits',
  'generic',
  'liars',
  'swarm',
  'swarm',
  ...PROFILES.filter((profile) => profile !== 'elections' && profile !== 'regions'),
] as const;

const SWITCHES = [
  ['mut:M02', 'mut:M10', 'mut:M19', 'mut:M13'],
  ['mut:M01', 'mut:M02', 'mut:D5', 'mut:M20', 'mut:M18', 'mut:M12'],
  ['mut:M02', 'raft/vote-log', 'mut:M03', 'mut:M25', 'mut:M26', 'resolved-ts/read-within-safe-ts'],
  ['raft/vote-once', 'mut:M07', 'mut:M15', 'txn/write-conflict', 'mut:M06', 'mut:M09'],
];

const WRITTEN_BY_ID = {
  'raft/vote-log': 'term >= myTerm',
  'raft/vote-once': 'vote == 0 || vote == candidate || pre',
  'raft/commit-current-term': 'entryTerm >= term',
  'raftstore/epoch-current': 'version >= currentVersion',
  'raftstore/lease-valid': "lease == 'valid'",
  'pd/heartbeat-fresh': 'knownTerm == null || term > knownTerm',
};

/** Returns the rule changes for a seed: built-in rules disabled, rules replaced by exercise answers, both or neither. */
function changesOf(seed: number, on: boolean): Command[] {
  const turn = Math.floor(seed / 4);
  const switches = seed % 2 === 1 ? SWITCHES[turn % SWITCHES.length]! : [];
  const answers = [...new Set(RULE_ANSWERS.map(({ exercise }) => exercise))].map((name, i) => {
    const wanted = i === turn % 10 ? 'unsafe' : 'right';
    const texts = RULE_ANSWERS.filter(({ exercise, kind }) => exercise === name && kind === wanted);
    return [name, texts[turn % texts.length]!.text] as const;
  });
  const byId = Object.entries(WRITTEN_BY_ID);
  const written = [[], [], answers, turn % 2 === 0 ? byId : [...byId, ...answers]][seed % 4]!;
  return [
    ...switches.map((rule): Command => ({ type: 'mutate', rule, on })),
    ...written.map(([rule, text]): Command => ({
      type: 'write-rule',
      rule,
      text: on ? text : null,
    })),
  ];
}

/**
 * Plays a randomized run. Rules are changed only for the middle part of the run, so that the page cannot rely on the
 * final state to tell which rule applied.
 */
async function play(
  seed: number,
  watch: (batch: readonly JournalRecord[]) => void,
): Promise<Pick<Query, 'world' | 'edition'>> {
  const profile = ALL_PROFILES[seed % ALL_PROFILES.length]!;
  const stores = STORES_IN_TURN[seed % 3]!;
  // Run the transactional profiles longer, so that their locks have time to expire.
  const seconds = profile === 'readers' || BANK_PROFILES.some((bank) => bank === profile) ? 60 : 20;
  const kind: StormKind =
    profile === 'swarm'
      ? new SwarmStorm(
          seed,
          { ...drawMix(seed, { 'resolved-ts': true, 'stale-reads': true, '2pc': true }), seconds },
          [],
        )
      : stormKindOf({ seed, profile, seconds, stores });
  const edition = seed % 5 === 4 ? 1 + (seed % (NEWEST_EDITION - 1)) : NEWEST_EDITION;
  const watchBoth = (batch: readonly JournalRecord[]): void => {
    kind.watch?.(batch);
    watch(batch);
  };
  const storm = await Storm.start(seed, kind.cluster, watchBoth, edition);
  storm.recordsMax = RECORDS_MAX;
  const { conductor } = storm;
  for (const [share, commands] of [
    [0.3, changesOf(seed, true)],
    [0.8, changesOf(seed, false)],
    [1, []],
  ] as const) {
    while (conductor.now < share * seconds * 1_000_000 && !storm.isCutOff) await kind.act(storm);
    for (const command of commands)
      expect(await conductor.give(command)).toMatchObject({ ok: true });
  }
  return { world: storm.world, edition };
}

const CONTEXT = createContext({ TS_MAX: Infinity });
const results = new Map<string, boolean | string>();

/**
 * Evaluates the displayed code with the displayed values substituted for its variables. Returns an error message if one
 * has no value.
 */
function evaluate(pieces: readonly CodePiece[], isWritten: boolean): boolean | string {
  const shown = pieces
    .map(({ text, value }) => (value === null ? text : `(${value.replace(/(?<=^\d+)½$/, '.5')})`))
    .join('');
  // In a student's rule, null is neither less nor greater than any number. In JavaScript, only undefined behaves that
  // way.
  const code = isWritten ? shown.replaceAll('null', 'undefined') : shown;
  try {
    if (!results.has(code)) results.set(code, Boolean(runInContext(code, CONTEXT)));
  } catch (error) {
    results.set(code, `${code}: ${String(error)}`);
  }
  return results.get(code)!;
}

/**
 * The rules for which the page derives some values from other events. Wrong values could still give the right verdict, so
 * they are checked too.
 */
const DERIVED = [
  'raft/election-timeout',
  'raft/vote-majority',
  'raft/higher-term',
  'raft/append-term',
  'raft/commit-quorum',
  'raft/read-index-quorum',
  'raftstore/leader-only',
  'raftstore/epoch-current',
  'raftstore/lease-valid',
  'raftstore/split-size',
  'resolved-ts/read-within-safe-ts',
  'mvcc/lock-blocks-read',
  'txn/deadlock',
  'raft/needs-snapshot',
  'client/cache-covers-key',
  'client/outcome-unknown',
  'txn/lock-blocks-write',
  'txn/self-rolled-back',
  'txn/commit-ts-after-prewrite',
  'txn/primary-first',
];

type Facts = Readonly<Record<string, unknown>>;
type RuleCall = readonly [rule: string, facts: Facts];

/** Spies on the `DERIVED` rules, and returns a list that collects the facts that the engine passes to them. */
function spyOnRules(): RuleCall[] {
  const calls: RuleCall[] = [];
  for (const id of DERIVED) {
    const rule = ruleById(id) as Rule<Facts>;
    const { holds } = rule;
    const listening = (facts: Facts): boolean => {
      calls.push([id, { ...facts }]);
      return holds(facts);
    };
    Object.assign(rule, { holds: listening });
    onTestFinished(() => void Object.assign(rule, { holds }));
  }
  return calls;
}

/** Converts a fact to its displayed form: the highest timestamp becomes `max`, and a route's keys are decoded. */
function asShown(rule: string, fact: unknown): unknown {
  if (rule === 'client/cache-covers-key') return decodeBytes(fact as string)?.slice(1) ?? fact;
  return fact === Infinity ? 'max' : fact;
}

const matchesRuleCall = ({ rule, values }: Decision, calls: readonly RuleCall[]): boolean =>
  calls.some(
    ([id, facts]) =>
      id === rule &&
      Object.entries(values ?? {}).every(
        ([name, value]) => !(name in facts) || isDeepStrictEqual(value, asShown(rule, facts[name])),
      ),
  );

const MAIN_OUTCOMES = [
  'raft/vote-log true',
  'raft/vote-log false',
  'raft/vote-once false',
  'raft/election-timeout true',
  'raft/vote-majority true',
  'raft/commit-quorum true',
  'raft/commit-quorum false',
  'raft/commit-current-term true',
  'raft/append-match false',
  'raftstore/epoch-current false',
  'resolved-ts/read-within-safe-ts false',
  'txn/write-conflict true',
  'txn/write-conflict false',
  'txn/commit-ts-after-prewrite false',
  'txn/primary-first false',
  'txn/lock-expired true',
  'txn/lock-blocks-write true',
  'raft/needs-snapshot true',
  'client/cache-covers-key true',
  'mvcc/lock-blocks-read true',
  'mvcc/lock-blocks-read false',
  'raft/vote-log switch',
  'raft/commit-quorum switch',
  'raft/commit-quorum written',
  'txn/write-conflict written',
];

test('the shown code gives the recorded verdict on the shown values', async () => {
  const counts: Record<string, Record<string, number>> = {};
  const count = (rule: string, column: string): void => {
    const row = (counts[rule] ??= {});
    row[column] = (row[column] ?? 0) + 1;
  };
  const wrong: string[] = [];
  const calls = spyOnRules();
  for (const seed of SEEDS) {
    const journal: (readonly [record: JournalRecord, from: number, to: number])[] = [];
    calls.length = 0;
    const end = await play(seed, (batch) => {
      const from = journal.at(-1)?.[2] ?? 0;
      for (const record of batch) journal.push([record, from, calls.length]);
    });
    const query = { ...end, records: recordsOf(journal.map(([record]) => record)) };
    for (const [record, from, to] of journal)
      for (const [i, decision] of decisionsIn(query, record).entries()) {
        const { rule, holds, values, override } = decision;
        count(rule, values === null ? 'no values' : String(holds));
        if (values === null) continue;
        if (override !== null) count(rule, override.type);
        const { pieces, result } = shownCode(RULE_CODE[rule]!, decision, query.world.transactions)!;
        const recorded = verdictsIn(record)[i]?.holds ?? holds;
        const found = evaluate(pieces, override?.type === 'written');
        // Transaction events are emitted only after the disk write. All other events immediately follow their rule
        // decision.
        const isLate = record.event.type.startsWith('txn/');
        const isReal =
          !DERIVED.includes(rule) ||
          override?.type === 'written' ||
          matchesRuleCall(decision, calls.slice(isLate ? 0 : from, to));
        if (found !== recorded || result !== recorded || !isReal)
          wrong.push(
            `Seed ${seed}, ${record.event.type}: ${JSON.stringify({ ...decision, found, isReal })}`,
          );
      }
  }
  if (process.env['LOOM_DECISION_STORMS']) console.table(counts);
  expect(wrong.slice(0, 20), `${wrong.length} wrong decisions`).toEqual([]);
  const seen = Object.entries(counts).flatMap(([rule, row]) =>
    Object.keys(row).map((column) => `${rule} ${column}`),
  );
  expect(MAIN_OUTCOMES.filter((outcome) => !seen.includes(outcome))).toEqual([]);
}, 3_600_000);
