// Tests that “Why?” cites the engine rule behind an event, with the values that the rule’s decision was based on.
import { expect, test } from 'vitest';
import type { ClusterLab } from '../../../lab/lab.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { whyOf } from '../../../testing/harness/drivers/why-of.ts';
import { ALL_RULES } from '../../../tikv/node/all-rules.ts';
import type { Decision } from '../../topics/rules/decision.ts';
import { ruleStatus } from '../../topics/rules/decisions.ts';
import { sourceWords } from '../../topics/rules/source-words.ts';

const run = (lab: ClusterLab, lines: string): Promise<void> => runAll(lab, lines.split('; '));

/** Runs the lines on a cluster in which S1 leads and the accounts ann and bob exist. */
async function labAfter(lines: string): Promise<ClusterLab> {
  const lab = await labOf();
  await run(
    lab,
    `wait 3s; transfer-leader s1; wait 1s; begin; put ann 90; put bob 90; commit; wait 1s; ${lines}`,
  );
  return lab;
}

const lastEvent = (lab: ClusterLab, type: string): string =>
  `event ${lab.journal.ofType(type).at(-1)?.n}`;

async function decisionsOn(lab: ClusterLab, subject: string): Promise<Decision[]> {
  const { reasons } = await whyOf(lab, `why ${subject}`);
  return reasons.flatMap(({ decision }) => decision ?? []);
}

/** Expects each subject's explanation to begin with this rule decision, including the values that it was based on. */
async function expectFirst(
  lab: ClusterLab,
  subjects: readonly string[],
  wanted: Partial<Decision>,
): Promise<void> {
  for (const subject of subjects) {
    const [first] = await decisionsOn(lab, subject);
    expect.soft(first, subject).toMatchObject({ override: null, ...wanted });
    expect.soft(first?.values, subject).toBeTruthy();
  }
}

const STALE_CANDIDATE =
  'isolate s3; put a 1; wait 500ms; kill s1; wait 3s; heal; campaign s3; wait 90ms';

test('a rejected vote is explained by the log comparison', async () => {
  const lab = await labAfter(STALE_CANDIDATE);
  const [voted, heard] = ['raft/voted', 'raft/vote-received'].map((type) =>
    lab.journal.ofType(type).findLast(({ event }) => 'granted' in event && !event.granted),
  );
  const subjects = [
    'vote s2',
    'r1',
    `event ${voted?.n}`,
    `event ${heard?.n}`,
    `message s2#${heard?.cause?.n}`,
  ];
  await expectFirst(lab, subjects, { rule: 'raft/vote-log', holds: false });
  expect((await whyOf(lab, 'why vote s2')).text).toContain('Raft §5.4.1 · raft-rs is_up_to_date');
});

test.each([
  ['mutate M01 on', 'mutate M01 off', { type: 'switch', name: 'mut:M01' }, 'Switched off'],
  [
    'rule vote {term >= myTerm}',
    'rule vote off',
    { type: 'written', name: 'vote', text: 'term >= myTerm' },
    'Replaced',
  ],
] as const)(
  'a vote cast under `%s` still mentions it after the rule is restored',
  async (change, undo, override, words) => {
    const lab = await labAfter(`${change}; ${STALE_CANDIDATE}; ${undo}`);
    await expectFirst(lab, ['vote s2'], { rule: 'raft/vote-log', holds: true, override });
    const { text, reasons } = await whyOf(lab, 'why vote s2');
    expect(reasons[0]?.rule).toBeNull();
    expect(text).toContain(words);
    expect(text).not.toContain('at least as');
  },
);

test('a commit is explained by the number of copies', async () => {
  const lab = await labAfter('put a 1; wait 1s');
  const entry = (): string => `entry ${lab.world.replicas['s1']?.[1]?.log.lastIndex}`;
  const rule = 'raft/commit-quorum';
  const quorum = { rule, holds: true, values: { voters: 3 } };
  await expectFirst(lab, ['c1', 'op 4', entry()], quorum);
  for (const mode of ['', 'pessimistic', 'async', '1pc']) {
    await run(lab, `move 1 ann bob ${mode} as T; wait 2s`);
    await expectFirst(lab, ['c1', 'txn T'], quorum);
  }
  await run(lab, 'kill s2; kill s3; put a 2; wait 200ms');
  await expectFirst(lab, ['c1', entry()], { rule, holds: false, values: { holders: 1 } });
  await run(lab, 'mutate M10 on; c2: put b 3; wait 300ms');
  const override = { type: 'switch', name: 'mut:M10' } as const;
  await expectFirst(lab, ['c2', entry()], {
    rule,
    override,
    values: { holders: 1, leaderHasIt: true },
  });
  expect((await whyOf(lab, `why ${entry()}`)).text).not.toContain('a majority had');
});

test('a write conflict is found from the operation, the transaction and the event', async () => {
  const lab = await labAfter(
    'begin as T; put ann 1; wait 1s; c2: move 1 ann bob; wait 2s; commit; wait 1s',
  );
  const conflict = { rule: 'txn/write-conflict', holds: true };
  await expectFirst(lab, ['c1', 'txn T', lastEvent(lab, 'txn/prewrite-rejected')], conflict);
});

test.each(['read ann bob', 'begin; c2: get bob', 'begin; c2: scan a z'])(
  '`%s` at a lock names the rule while it waits, and afterward',
  async (read) => {
    const lab = await labAfter(
      `kill c1 at before-primary-commit; move 1 ann bob as T; wait 1s; c2: ${read}`,
    );
    for (const wait of ['wait 500ms', 'wait 8s']) {
      await run(lab, wait);
      const subjects = ['c2', 'key bob', lastEvent(lab, 'mvcc/read-blocked')];
      await expectFirst(lab, subjects, {
        rule: 'mvcc/lock-blocks-read',
        holds: true,
        values: { isBypassed: false },
      });
    }
  },
);

test.each([
  ['begin as W; c2: put ann 1; c2: commit', 'txn/prewrite-rejected'],
  ['move 1 ann bob pessimistic as W', 'txn/lock-wait-started'],
])('`%s` at a lock names the rule that stops a writer', async (write, event) => {
  const lab = await labAfter(
    `kill c1 at before-primary-commit; move 1 ann bob; wait 1s; c2: ${write}; wait 700ms`,
  );
  const subjects = ['c2', 'txn W', lastEvent(lab, event)];
  await expectFirst(lab, subjects, { rule: 'txn/lock-blocks-write', holds: true });
});

test('a snapshot is explained by the compacted log, unless the follower requested it', async () => {
  const lab = await labAfter(
    'config set raftstore.raft-log-gc-count-limit 10; kill s3; load uniform 20/s for 2s; wait 8s; hold snapshot-chunk; restart s3; wait 2s',
  );
  const decision = { rule: 'raft/needs-snapshot', holds: true };
  await expectFirst(lab, [lastEvent(lab, 'raft/snapshot-sent')], decision);
  expect((await whyOf(lab, 'why s3')).chain[0]?.decision).toMatchObject(decision);
  await run(lab, 'release all; wait 3s; snapshot s2 r1; wait 2s');
  expect(await decisionsOn(lab, lastEvent(lab, 'raft/snapshot-sent'))).toEqual([]);
});

test.each([
  ['kill s1; put a 1', ['r1', 'c1']],
  ['isolate s1', ['r1']],
  ['pause s1', ['r1']],
])('the election after `%s` is explained by the timeout', async (lines, subjects) => {
  const lab = await labAfter(
    `${lines}; wait until {['s2', 's3'].some(s => peer(s).role != 'follower')}`,
  );
  await expectFirst(lab, subjects, { rule: 'raft/election-timeout', holds: true });
});

test('a writer removes an expired lock', async () => {
  const lab = await labAfter(
    'kill c1 at before-primary-commit; move 1 ann bob as T; wait 9s; c2: begin; c2: put ann 1; c2: commit; wait 2s',
  );
  await expectFirst(lab, ['c2', 'txn T', lastEvent(lab, 'txn/status-checked')], {
    rule: 'txn/lock-expired',
    holds: true,
  });
});

test.each([
  [
    'config set resolved-ts.enable true; wait 3s; read ann --stale 0s --store s2',
    'resolved-ts/read-within-safe-ts',
  ],
  ['put a 1; wait 1s; split m; wait 2s; put a 2', 'raftstore/epoch-current'],
])('after `%s`, the rejection is explained by %s', async (lines, rule) => {
  const lab = await labAfter(`${lines}; wait 1s`);
  await expectFirst(lab, ['c1'], { rule, holds: false });
});

test('`rules` lists every rule, its source, and any override', async () => {
  const lab = await labAfter('mutate M02 on; rule commit {copies > 1}');
  const answerTo = async (line: string): Promise<string> => JSON.stringify(await lab.run(line));
  for (const rule of ALL_RULES)
    expect(await answerTo(`rules ${rule.id}`)).toContain(sourceWords(rule));
  expect(await answerTo('rules raft/vote-log')).toContain('mutate M02 off');
  expect(await answerTo('rules raft/commit-quorum')).toContain('copies > 1');
  expect(await answerTo('mutate txn/lock-expired on')).toContain('cannot be switched off');
  const old = { world: lab.world, records: lab.journal, firstEdition: 2 };
  expect(ruleStatus(old, 'client/bound-retries').override).toEqual({ type: 'edition', edition: 2 });
});

test('without a leader, `why leader` suggests a store that is running', async () => {
  const lab = await labAfter('kill s1');
  expect(await lab.run('why leader')).toMatchObject({ reason: expect.stringMatching(/: s2$/) });
});

test('an old vote names the candidate’s store after its replica has been removed', async () => {
  const lab = await labAfter('join s4; wait 2s');
  const vote = lastEvent(lab, 'raft/voted');
  await run(lab, 'operator add transfer-peer 1 1 4; wait 20s');
  expect(lab.world.replicas['s1']?.[1]).toBeUndefined();
  const answer = await whyOf(lab, `why ${vote}`);
  expect(answer.main?.heading).toContain('voted for S1');
  expect(JSON.stringify(answer)).not.toMatch(/peer \d/);
});
