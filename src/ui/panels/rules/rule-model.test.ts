// Tests how the rule panel shows a rule's code with a decision's values, and how it hides rules that are the answer to
// an unsolved exercise.

import { RULE_CODE } from 'virtual:rule-code';
import { expect, test, vi } from 'vitest';
import { must } from '../../../base/assert.ts';
import { builtInExercises } from '../../../exercises/catalog.ts';
import { readCustomRule } from '../../../grading/custom-rule.ts';
import { recordsOf, type Query } from '../../../projections/topics/journal/search.ts';
import type { Decision } from '../../../projections/topics/rules/decision.ts';
import { decisionsIn, ruleStatus } from '../../../projections/topics/rules/decisions.ts';
import type { ShownCode } from '../../../projections/topics/rules/rule-code.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { inScrambled } from '../../../testing/scrambled-language.ts';
import { ALL_RULES } from '../../../tikv/node/all-rules.ts';
import { storeExercise } from '../../state/library/custom-exercises.ts';
import { noteWork } from '../../state/library/rule-work.ts';
import { noteAssignment } from '../../state/library/unsolved-rules.ts';
import { clausesOf, type Clause } from './clauses.ts';
import { ruleModel, type RuleModel } from './rule-model.ts';

// Stub `addEventListener`, because the modules that store a student's work listen for other tabs as soon as they are
// imported.
vi.hoisted(() => vi.stubGlobal('addEventListener', () => undefined));

const VOTE_LOG = 'term > myTerm || (term === myTerm && index >= myIndex)';

async function after(...lines: string[]): Promise<Query> {
  const records: JournalRecord[] = [];
  const lab = await labOf(2, {}, (more) => void records.push(...more));
  await runAll(lab, lines);
  return { world: lab.world, records: recordsOf(records), now: lab.conductor.now };
}

function modelOf(query: Query, id: string, change: Partial<Decision> = {}): RuleModel {
  const decision =
    Array.from({ length: query.world.records }, (_, n) => query.records.numbered(n))
      .flatMap((record) => (record === null ? [] : decisionsIn(query, record)))
      .findLast(({ rule }) => rule === id) ?? ruleStatus(query, id);
  return ruleModel(query, must(RULE_CODE[id], id), { ...decision, ...change });
}

const textOf = (code: ShownCode | null) => code?.pieces.map(({ text }) => text).join('');
const filled = (code: ShownCode | null) =>
  code?.pieces.map(({ text, value }) => value ?? text).join('');

const hiddenIn = (query: Query): string[] =>
  ALL_RULES.map(({ id }) => id)
    .filter(
      (id) => ruleModel(query, must(RULE_CODE[id], id), ruleStatus(query, id)).declared === null,
    )
    .toSorted();

test('a decision shows its values, and a rule without one says why it has none', async () => {
  const query = await after('wait 3s');
  const { ran, finding, note } = modelOf(query, 'raft/vote-log');
  expect([textOf(ran), filled(ran)]).toEqual([VOTE_LOG, '5 > 5 || (5 === 5 && 5 >= 5)']);
  expect([ran?.result, note]).toEqual([true, null]);
  expect(finding).toMatch(/^S\d decided this at .*entry 5 of term 5/);
  const bare = modelOf(query, 'raft/vote-log', { values: null });
  expect([filled(bare.ran), bare.ran?.result]).toEqual([VOTE_LOG, null]);
  expect(bare.note).toMatch(/does not record/);
  expect(modelOf(query, 'txn/gc-removes-version').note).toBe(bare.note);
  const procedure = must(
    ALL_RULES.find(({ holds }) => holds === undefined),
    'a procedure',
  );
  expect(modelOf(query, procedure.id).note).toMatch(/series of steps/);
  const old = modelOf(query, 'client/bound-retries', { override: { type: 'edition', edition: 1 } });
  expect([textOf(old.ran), old.change]).toEqual(['false', expect.stringContaining('edition 1')]);
});

test.each([
  ['mutate raft/vote-log on', 'true', /switched off/],
  ['mutate M01 on', 'true', /switched off/],
  ['mutate M02 on', '5 >= 5', /M02 weakens/],
  ['rule raft/vote-log {term>=myTerm}', '5>=5', /Your rule/],
])('after `%s`, the panel shows what ran and what normally does', async (line, code, words) => {
  const { ran, usual, change } = modelOf(await after(line, 'wait 3s'), 'raft/vote-log');
  expect([filled(ran), textOf(usual)]).toEqual([code, VOTE_LOG]);
  expect([filled(usual), usual?.result]).toEqual(['5 > 5 || (5 === 5 && 5 >= 5)', null]);
  expect(change).toMatch(words);
});

test('the usual code has no values unless the decision has all of them', async () => {
  const query = await after('mutate M02 on', 'wait 3s');
  const { usual } = modelOf(query, 'raft/vote-log', { values: { index: 5, myIndex: 5 } });
  expect(filled(usual)).toBe(VOTE_LOG);
});

test('the legend follows the expression’s order and the reader’s language', async () => {
  const query = await after();
  const legend = () => modelOf(query, 'raft/vote-log').meanings;
  expect(legend().map(({ name }) => name)).toEqual(['term', 'myTerm', 'index', 'myIndex']);
  expect(legend()[0]?.about).toBe('The term of the candidate’s last entry.');
  expect((await inScrambled(legend))[0]?.about).not.toContain('candidate');
});

test('a peer’s id comes with its store, and other numbers do not', async () => {
  const query = await after('wait 3s');
  const values = { vote: 102, candidate: 103, leader: 0, pre: false, term: 101, messageTerm: 101 };
  const both = 'Peer 102 is on S2. Peer 103 is on S3.';
  expect(modelOf(query, 'raft/vote-once', { values }).peers).toBe(both);
  const withoutRegion = { ...query, world: { ...query.world, regions: {} } };
  expect(modelOf(withoutRegion, 'raft/vote-once', { values }).peers).toBe(both);
  const override = { type: 'written', name: 'vote-again', text: 'votedFor == candidate' } as const;
  const answer = { override, values: { votedFor: 102, candidate: 103 } };
  expect(modelOf(query, 'raft/vote-once', answer).peers).toBe(both);
  expect(modelOf(query, 'raft/vote-once', { values: null }).peers).toBe('');
});

test('timestamps have the page’s numbers, unless those would change the result', async () => {
  const query = await after('wait 3s', 'begin', 'wait 1s');
  const { timestamp: ts, n } = must(query.world.transactions.given.at(-1), 'a timestamp');
  const conflict = (values: Decision['values'], override: Decision['override'] = null) =>
    filled(modelOf(query, 'txn/write-conflict', { holds: true, values, override }).ran);
  expect(conflict({ conflictCommitTs: ts + 1, ts })).toBe(`${n}½ > ${n}`);
  expect(conflict({ conflictCommitTs: 'max', ts })).toBe(`TS_MAX > ${n}`);
  expect(conflict({ conflictCommitTs: ts + 2, ts: ts + 1 })).toBe(`${ts + 2} > ${ts + 1}`);
  const legend = (values: Decision['values']) =>
    modelOf(query, 'txn/write-conflict', { holds: true, values }).meanings.map(({ name }) => name);
  const names = ['conflictCommitTs', 'ts'];
  expect(legend({ conflictCommitTs: 'max', ts: ts + 1 })).toEqual(['TS_MAX', `${n}½`, ...names]);
  expect(legend({ conflictCommitTs: ts + 2, ts: ts + 1 })).toEqual(names);
  const written = (text: string) =>
    conflict({ myStart: ts }, { type: 'written', name: 'conflict', text });
  expect(written('myStart > 0')).toBe(`${n} > 0`);
  expect(written('myStart > 100')).toBe(`${ts} > 100`);
  const values = { lockTs: 7 * 2 ** 18, ttl: 30, currentTs: 50 * 2 ** 18 + 1 };
  expect(filled(modelOf(query, 'txn/lock-expired', { holds: true, values }).ran)).toBe(
    '7 + 30 < 50',
  );
});

test('a line breaks at the weakest operator first', async () => {
  const { ran } = modelOf(await after(), 'raft/vote-log');
  const flat = (clause: Clause): string =>
    Array.isArray(clause) ? clause.map(flat).join('') : clause.text;
  const clauses = clausesOf(ran?.pieces ?? []);
  expect(clauses.map(flat)).toEqual(['term > myTerm || ', '(term === myTerm && index >= myIndex)']);
  expect((clauses[1] as Clause[]).map(flat)).toEqual(['(term === myTerm && ', 'index >= myIndex)']);
});

test('an attempt hides its rule in every cluster, until the exercise is solved', async () => {
  noteWork('vote', { text: 'index >= myIndex' });
  noteWork('conflict', { hints: 1 });
  const query = await after('rule vote {index >= myIndex}', 'wait 3s');
  const model = modelOf(query, 'raft/vote-log');
  expect(filled(model.ran)).toBe('5 >= 5');
  expect(JSON.stringify(model)).not.toMatch(/myTerm|up to date/);
  expect(hiddenIn(await after())).toEqual(['raft/vote-log']);
  noteWork('vote', { solved: VOTE_LOG });
  expect(textOf(modelOf(query, 'raft/vote-log').usual)).toBe(VOTE_LOG);
});

test('an assignment hides the rules that it asks for, their mutations, and other rules with the same code', async () => {
  const query = await after('mutate M02 on', 'wait 3s');
  const assign = (id: string): void =>
    noteAssignment({ tasks: [{ kind: 'rule', id, own: null }] }, '1.a', 'ann');
  expect(hiddenIn(query)).toEqual([]);
  for (const { name } of builtInExercises()) {
    assign(name);
    const hidden = hiddenIn(query);
    const answers = hidden.map((id) => RULE_CODE[id]?.holds?.text);
    const twins = Object.keys(RULE_CODE).filter((id) =>
      answers.includes(RULE_CODE[id]?.holds?.text),
    );
    expect(hidden, name).not.toEqual([]);
    expect(twins.toSorted()).toEqual(hidden);
  }
  assign('vote');
  expect(modelOf(query, 'raft/vote-log')).toMatchObject({
    ran: null,
    usual: null,
    words: null,
    reason: null,
    finding: null,
    meanings: [],
    exercise: { route: { screen: 'task', body: '1.a', task: 'rule:vote' } },
  });
});

const CUSTOM_EXERCISE = JSON.stringify({
  format: 'loom-rule/1',
  name: 'epochs',
  title: 'Is the route current?',
  intro: 'Regions split.',
  prompt: 'Serve the request if',
  rule: 'raftstore/epoch-current',
  answer: 'version == currentVersion',
  facts: { version: 'the request’s version', currentVersion: 'the Region’s version' },
});

test.each<[string, () => unknown]>([
  [
    'stored and started',
    () => [storeExercise(CUSTOM_EXERCISE), noteWork('epochs', { text: 'true' })],
  ],
  [
    'tested before a reload',
    () => noteWork('epochs-1', { tries: 1, rule: 'raftstore/epoch-current' }),
  ],
  [
    'assigned',
    () => {
      const read = readCustomRule(CUSTOM_EXERCISE);
      if (!read.ok) throw new Error(read.reason);
      noteAssignment({ tasks: [read.task] }, '1.a', 'ann');
    },
  ],
])('a teacher’s exercise that was %s hides its rule', async (_, pose) => {
  const query = await after();
  expect(hiddenIn(query)).toEqual([]);
  pose();
  expect(hiddenIn(query)).toEqual(['raftstore/epoch-current']);
});
