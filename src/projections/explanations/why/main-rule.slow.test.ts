// Tests which engine rule a “Why?” explanation presents as the main reason, and how it summarizes the rule’s decision.
import { expect, test } from 'vitest';
import type { ClusterLab } from '../../../lab/lab.ts';
import { queryOf } from '../../../lab/explain/why-context.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces, whyOf } from '../../../testing/harness/drivers/why-of.ts';
import { subjectsOf, whyRun } from '../../../testing/harness/drivers/why-runs.ts';
import { decisionsIn } from '../../topics/rules/decisions.ts';
import { momentWords, reasonSentence } from './answer/summary.ts';
import { why, type WhyAnswer } from './why.ts';

async function labAfter(lines: string, seed = 7): Promise<ClusterLab> {
  const lab = await labOf(seed);
  const setup =
    'wait 400ms; set-timer r1 s1 1100ms s2 1900ms s3 1900ms; wait 3s; begin; put ann 90; put bob 90; put zoe 90; commit; wait 1s';
  await runAll(lab, `${setup}; ${lines}`.split('; '));
  return lab;
}

const leadOf = ({ brief }: WhyAnswer): string => plainSpaces(reasonSentence(brief.reason));

const RULES_BY_LEAD: readonly (readonly [RegExp, RegExp])[] = [
  [/start over/, /^txn\/(write-conflict|lock-blocks-write)$/],
  [/\block\b/, /lock-blocks-(read|write)$/],
];

test.each([
  ['', 'ann bob', ['txn/lock-blocks-write', 'txn/write-conflict']],
  ['async', 'ann bob', ['txn/lock-blocks-write']],
  ['1pc', 'ann bob', ['txn/write-conflict']],
  ['pessimistic', 'ann bob', ['txn/lock-blocks-write']],
  ['pessimistic', 'zoe ann', ['txn/lock-blocks-write']],
])(
  'the loser of two %s transfers (%s) shows the rule that stopped it',
  async (mode, keys, wanted) => {
    const seen = new Set<string | undefined>();
    for (let seed = 1; seed <= 16; seed++) {
      const gap = seed <= 8 ? '' : `wait ${(seed - 8) * 45}ms; `;
      const lab = await labAfter(
        `move 30 ann zoe ${mode} as T; ${gap}c2: move 20 ${keys} ${mode} as U; wait 5s`,
        seed,
      );
      for (const subject of ['c1', 'c2', 'txn T', 'txn U']) {
        const answer = await whyOf(lab, `why ${subject}`);
        const rule = RULES_BY_LEAD.find(([lead]) => lead.test(leadOf(answer)))?.[1];
        if (rule === undefined) continue;
        expect(answer.main?.decision, `seed ${seed}, ${subject}: ${leadOf(answer)}`).toMatchObject({
          rule: expect.stringMatching(rule),
          holds: true,
          values: expect.anything(),
        });
        seen.add(answer.main?.decision.rule);
      }
    }
    expect([...seen]).toEqual(expect.arrayContaining(wanted));
  },
);

test.each([
  ['kill s1; put a 1; wait 9s', 'raft/vote-majority'],
  ['pause s2; pause s3; put a 1; wait 600ms; resume s2; wait 1s', 'raft/commit-quorum'],
  [
    'begin; put ann 1; wait 1s; c2: begin; c2: put ann 2; kill c2 at before-primary-commit; c2: commit; wait 1s; commit; wait 1s',
    'txn/lock-blocks-write',
  ],
  [
    'begin pessimistic; lock ann; c2: begin pessimistic; c2: lock bob; wait 1s; c2: lock ann; wait 200ms; lock bob; wait 1s',
    'txn/deadlock',
  ],
  ['pause pd; move 1 ann bob; wait 900ms; resume pd; wait 3s', undefined],
])(
  'after `%s`, the main rule is the one that caused the wait or the failure',
  async (lines, rule) => {
    const { main, text } = await whyOf(await labAfter(lines), 'why c1');
    expect(main?.decision.rule, text).toBe(rule);
  },
);

const STALE = 'isolate s3; put a 1; wait 500ms; kill s1; wait 3s; heal; campaign s3; wait 90ms';
const LOCKED = 'kill c1 at before-primary-commit; move 1 ann bob as T; wait 1s';

test.each([
  [STALE, 'raft/voted', /^S2 refused S3 a pre-vote in term \d+: .*log ends/],
  [STALE, 'raft/vote-received', /^S2 refused S3 a pre-vote in term \d+: .*log ends/],
  ['campaign s3; wait 90ms', 'raft/vote-ignored', /^S\d ignored S3’s vote request for term \d+: /],
  [
    `${LOCKED}; c2: begin as U; c2: put ann 1; c2: commit; wait 700ms`,
    'txn/prewrite-rejected',
    /^S1 rejected transaction U’s prewrite of ann: transaction T held the lock/,
  ],
  [
    `${LOCKED}; c2: move 1 ann bob pessimistic as U; wait 700ms`,
    'txn/lock-wait-started',
    /^S1 made transaction U wait for ann: transaction T held the lock/,
  ],
  [
    `${LOCKED}; c2: read ann bob; wait 9s`,
    'txn/status-checked',
    /^S1 checked the lock of transaction T on ann: /,
  ],
])(
  'after `%s`, the explanation of %s starts with the rule’s finding',
  async (lines, type, lead) => {
    const lab = await labAfter(lines);
    const record = lab.journal
      .ofType(type)
      .findLast(({ event }) => !('granted' in event && event.granted));
    const answer = await whyOf(lab, `why event ${record?.n}`);
    expect(leadOf(answer)).toMatch(lead);
    expect(answer.brief.steps.map(({ n }) => n)).toContain(answer.main?.decision.record);
  },
);

test('a check that did not cause the event is not given as its reason', async () => {
  const lab = await labAfter('transfer-leader s2; wait 1s');
  for (const type of ['raft/transfer-started', 'txn/committed'])
    expect(leadOf(await whyOf(lab, `why event ${lab.journal.ofType(type).at(-1)?.n}`))).toMatch(
      /^You /,
    );
});

test('a command’s time is not presented as the event’s time', async () => {
  const lab = await labAfter('move 1 ann bob; wait 1s');
  const { brief } = await whyOf(
    lab,
    `why event ${lab.journal.ofType('client/txn-ended').at(-1)?.n}`,
  );
  expect(momentWords(brief.steps[0]!)).toBe('This is when the command was given.');
});

test.each([3, 133, 100_019])(
  'in run %i, each decision has one short sentence as its heading',
  async (seed) => {
    const headings = new Set<string>();
    for await (const { lab, isOver } of whyRun(seed)) {
      const asked = queryOf(lab.world, lab.journal, lab.conductor.now);
      const subjects = subjectsOf(lab, isOver ? 0 : lab.conductor.now).map(
        ([, subject]) => subject,
      );
      const types = new Set<string>();
      for (let n = isOver ? 0 : Infinity; n < lab.world.records; n++) {
        const record = asked.records.numbered(n);
        if (!record || types.has(record.event.type) || decisionsIn(asked, record).length === 0)
          continue;
        types.add(record.event.type);
        subjects.push({ type: 'event', n });
      }
      for (const { reasons, chain, main } of subjects.map((subject) => why(asked, subject)))
        for (const each of [...reasons, ...chain, main])
          if (each?.decision) headings.add(each.heading);
    }
    const isPoor = (heading: string): boolean =>
      !/^.{15,100}\.$/.test(heading) || /\. |rejected it|applied this rule/.test(heading);
    expect([...headings].filter(isPoor)).toEqual([]);
  },
);

const RACE = 'move 30 ann zoe; wait 100ms; c2: move 20 ann bob; wait 5s';
const LOST =
  'isolate s3; put a 1; wait 500ms; kill s1; set-timer r1 s2 1900ms; wait 1200ms; heal; campaign s3; wait 4s; get a; wait 3s';
const ALONE = 'kill s2; kill s3; put a 1; wait 500ms';
const HALF =
  'split m --txn; wait 2s; read ann zoe; wait 2s; kill c1 at before-answer; move 1 ann zoe; wait 2s';

test.each([
  ['mutate M19 on', RACE, 'txn/write-conflict', false],
  ['mutate txn/write-conflict on', RACE, 'txn/write-conflict', false],
  ['mutate M19 on', `${RACE}; mutate M19 off`, 'txn/write-conflict', false],
  ['rule conflict {theirCommit < 0}', RACE, 'txn/write-conflict', false],
  ['mutate M01 on', LOST, 'raft/vote-log', true],
  ['mutate M10 on', ALONE, 'raft/commit-quorum', true],
  ['mutate M20 on', `${HALF}; c2: read ann zoe; wait 2s`, 'mvcc/lock-blocks-read', false],
])('a summary that blames `%s` shows that rule (%#)', async (change, lines, rule, holds) => {
  const lab = await labAfter(`${change}; ${lines}`);
  let blamed = 0;
  const ops = lab.journal.ofType('client/op-started').map((_, i) => `op ${i + 1}`);
  for (const subject of [...ops, 'key ann', 'key zoe']) {
    const answer = await whyOf(lab, `why ${subject}`);
    if (!/^You (switched off|rewrote)/.test(leadOf(answer))) continue;
    blamed++;
    const { decision } = answer.main ?? {};
    expect(decision, answer.text).toMatchObject({ rule, holds, override: expect.anything() });
    expect(answer.text).toContain(`rule ${rule}`);
    const { conflictCommitTs = Infinity, ts = 0 } = decision?.values ?? {};
    expect(conflictCommitTs).toBeGreaterThan(Number(ts));
  }
  expect(blamed).toBeGreaterThan(0);
});

test('a read of the latest value has no timestamp and does not push a lock', async () => {
  const lab = await labAfter(`${LOCKED}; c2: read bob; wait 1s`);
  expect(lab.journal.ofType('txn/status-checked').at(-1)?.event).toMatchObject({
    verdicts: [{}, { rule: 'txn/push-min-commit-ts', holds: false }],
  });
  const { brief } = await whyOf(lab, 'why c2');
  expect.soft(brief.steps.map(({ sentence }) => sentence).join()).toContain('had not committed');
  const { text } = await whyOf(lab, `why event ${lab.journal.ofType('mvcc/read-blocked')[0]?.n}`);
  expect(text).toContain('asks for the latest value');
});
