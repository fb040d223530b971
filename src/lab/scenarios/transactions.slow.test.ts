// Tests transactions on real in-memory nodes. A commit is visible immediately and everywhere, uncommitted writes never
// are, and a reader can resolve whatever a dead client leaves behind.
// @ci
import { describe, expect, test } from 'vitest';
import { MEANINGS } from '../dialects/meanings.ts';
import { below, between, newRng, type Rng } from '../../base/rng.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import type { ClientOutcome } from '../../tikv/client/request.ts';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import type { ClusterLab } from '../lab.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

async function labOf(seed = 7): Promise<ClusterLab> {
  const lab = await startInMemory({
    seed,
    cluster: { clients: 3 },
    dialect: MEANINGS.early.dialect,
  });
  await lab.until("leader('r1')");
  return lab;
}

/** Issues all the lines at once, and returns their operation numbers. */
async function issue(lab: ClusterLab, ...lines: string[]): Promise<number[]> {
  const ops: number[] = [];
  for (const line of lines) {
    const answer = await lab.run(line);
    expect(answer, line).toMatchObject({ ok: true });
    if (answer.ok && answer.kind === 'command' && answer.op !== null) ops.push(answer.op);
  }
  return ops;
}

/** Issues the lines, and waits for the last operation to end. */
async function finish(lab: ClusterLab, ...lines: string[]): Promise<ClientOutcome> {
  const op = (await issue(lab, ...lines)).at(-1) ?? 0;
  expect(await lab.until(`op(${op}).ended`, { within: '60s' })).toMatchObject({ met: true });
  return operation(lab.world, op)?.outcome as ClientOutcome;
}

const value = (text: string | null) => ({ status: 'ok', result: { type: 'get', value: text } });
const text = async (lab: ClusterLab, line: string): Promise<string> => {
  const answer = await lab.run(line);
  return answer.ok && answer.kind === 'text' ? answer.text : '';
};

describe('the first transaction', () => {
  test('both keys are there from the commit on, and not before', async () => {
    const lab = await labOf();
    await issue(lab, 'c2: begin as early');
    await lab.until("seen('client/txn-begun')");
    expect(await finish(lab, 'begin as t1', 'put ann 43', 'put bob 57', 'commit')).toMatchObject({
      status: 'ok',
      result: { type: 'commit' },
    });
    expect(await finish(lab, 'c2: get ann')).toEqual(value(null));
    expect(await finish(lab, 'c2: get bob')).toEqual(value(null));
    expect(await finish(lab, 'c2: commit', 'c2: begin', 'c2: get ann')).toEqual(value('43'));
    expect(await finish(lab, 'c2: scan a')).toMatchObject({
      result: {
        pairs: [
          ['ann', '43'],
          ['bob', '57'],
        ],
      },
    });
    expect(await finish(lab, 'c3: get ann')).toEqual(value(null));
  });

  test('unnamed transactions are A, B, C, whichever client begins them', async () => {
    const lab = await labOf();
    await finish(lab, 'begin', 'put a 1', 'put b 2', 'commit');
    await issue(lab, 'c2: begin', 'c3: begin as mine', 'c1: begin');
    await lab.until("count('client/txn-begun') == 4");
    const names = lab.world.transactions.list.map(({ client, name }) => `${client} ${name}`);
    expect(names.toSorted()).toEqual(['c1 A', 'c1 C', 'c2 B', 'c3 mine']);
    expect(lab.export()).toContain('"name":"B"');
  });

  test('it reads its own writes and its snapshot', async () => {
    const lab = await labOf();
    await finish(lab, 'begin', 'put a 1', 'put b 2', 'put c 3', 'commit');
    await issue(lab, 'begin as mine');
    await lab.until("count('client/txn-begun') == 2");
    expect(await finish(lab, 'c2: begin', 'c2: put a other', 'c2: commit')).toMatchObject({
      status: 'ok',
    });
    expect(await finish(lab, 'get a')).toEqual(value('1'));
    expect(await finish(lab, 'put b own', 'get b')).toEqual(value('own'));
    expect(await finish(lab, 'delete c', 'put bb new', 'scan a limit 3')).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['b', 'own'],
          ['bb', 'new'],
        ],
      },
    });
    expect(await finish(lab, 'scan b bb limit 9')).toMatchObject({
      result: { pairs: [['b', 'own']] },
    });
    expect(await finish(lab, 'rollback mine')).toMatchObject({ status: 'ok' });
    expect(await finish(lab, 'begin', 'get b')).toEqual(value('2'));
  });

  test('the console shows its versions, locks and state', async () => {
    const lab = await labOf();
    expect(await text(lab, 'mvcc ann')).toMatch(/^ann has no version/);
    expect(await text(lab, 'locks')).toBe('No key is locked.');
    expect(await text(lab, 'txn')).toBe('No transaction has begun.');
    await issue(lab, 'begin as t1', 'put ann 43', 'put bob 57', 'commit');
    await lab.until("seen('txn/prewritten')");
    expect(await text(lab, 'locks')).toMatch(
      /^ann: \d Put, primary ann, .* \d.*\nbob: \d Put, primary ann/,
    );
    expect(await text(lab, 'txn t1')).toMatch(
      /^t1 of c1, start \d: prewriting, ann and bob, primary ann/,
    );
    await lab.until("count('mvcc/lock-removed') == 6");
    expect(await text(lab, 'mvcc bob')).toMatch(
      /^bob in Region 1, on S\d\nLOCK {5}none\nWRITE {4}Put = 57, commit \d, start \d\nDEFAULT {2}none/,
    );
    expect(await text(lab, 'txn t1')).toMatch(
      /^t1 of c1, start \d: committed at \d, ann and bob, primary ann$/,
    );
  });

  test('invalid requests fail with a specific reason', async () => {
    const lab = await labOf();
    const reason = async (...lines: string[]) => {
      const outcome = await finish(lab, ...lines);
      return outcome.status === 'failed' ? outcome.why : outcome.status;
    };
    expect(await reason('commit')).toEqual({ type: 'no-transaction' });
    expect(await reason('txn-get a')).toEqual({ type: 'no-transaction' });
    const open = { type: 'transaction-open', name: 'a' };
    expect(await reason('begin as a', 'begin as b')).toEqual(open);
    expect(await reason('cas k --absent 1')).toEqual(open);
    expect(await reason('commit other')).toEqual({ type: 'other-transaction', open: 'a' });
    expect(await finish(lab, 'commit')).toMatchObject({
      result: { type: 'commit', commitTs: null },
    });
  });
});

describe('conflict', () => {
  test('when two transactions write one key, the first to commit wins and the other gets the conflict’s details', async () => {
    const lab = await labOf();
    await issue(lab, 'begin as one', 'c2: begin as two');
    await lab.until("count('client/txn-begun') == 2");
    expect(await finish(lab, 'put k 1', 'commit')).toMatchObject({ status: 'ok' });
    const [winner] = lab.world.transactions.list;
    const lost = await finish(lab, 'c2: put k 2', 'c2: put z 2', 'c2: commit');
    expect(lost).toMatchObject({
      status: 'failed',
      why: {
        type: 'txn-refused',
        error: {
          kind: 'WriteConflict',
          reason: 'Optimistic',
          key: 'k',
          conflictStartTs: winner?.startTs,
          conflictCommitTs: winner?.commitTs,
        },
      },
    });
    await lab.until('quiet()', { within: '20s' });
    expect(await text(lab, 'locks')).toBe('No key is locked.');
    expect(await finish(lab, 'begin', 'scan a')).toMatchObject({ result: { pairs: [['k', '1']] } });
    expect(lab.world.transactions.list.map(({ phase }) => phase)).toEqual([
      'committed',
      'failed',
      'open',
    ]);
  });
});

describe('a failure in the middle of a commit', () => {
  test('if the client dies before committing its primary, its locks are rolled back when they expire', async () => {
    const lab = await labOf();
    await finish(lab, 'begin', 'put a old', 'put b old', 'commit');
    await issue(lab, 'begin', 'put a new', 'put b new', 'commit');
    await lab.until("count('txn/prewritten') == 2");
    await issue(lab, 'kill c1');
    expect(lab.world.transactions.list.at(-1)?.phase).toBe('abandoned');
    expect(await finish(lab, 'c2: begin', 'c2: get b')).toEqual(value('old'));
    // The reader either pushed the transaction's commit timestamp or rolled it back. A writer must wait until the lock is
    // gone.
    expect(await finish(lab, 'c2: put b mine', 'c2: commit')).toMatchObject({ status: 'ok' });
    expect(await finish(lab, 'c3: begin', 'c3: scan a')).toMatchObject({
      result: {
        pairs: [
          ['a', 'old'],
          ['b', 'mine'],
        ],
      },
    });
    expect(await text(lab, 'mvcc a')).toContain('Rollback');
  });

  test('if the client dies after committing its primary, its keys are rolled forward', async () => {
    const lab = await labOf();
    await lab.run('wait 1s');
    await issue(lab, 'split b --txn');
    await lab.run('wait 2s');
    await issue(lab, 'begin', 'put a 1', 'put b 1', 'commit');
    await lab.until("seen('txn/committed')");
    await issue(lab, 'kill c1');
    expect(await text(lab, 'locks')).toMatch(/^b: /);
    expect(await finish(lab, 'c2: begin', 'c2: get b')).toEqual(value('1'));
    // The reader did not wait for the lock's removal, which finishes in the background.
    await lab.run('wait 500ms');
    expect(await text(lab, 'locks')).toBe('No key is locked.');
  });

  test('if the leader dies between prewrite and commit, the locks survive and the commit reaches the next leader', async () => {
    const lab = await labOf(3);
    const [op] = (await issue(lab, 'begin', 'put a 1', 'put b 1', 'commit')).slice(-1);
    await lab.until("seen('client/txn-committing')");
    await issue(lab, "kill {leader('r1')}");
    expect(await lab.until(`op(${op}).ended`, { within: '60s' })).toMatchObject({ met: true });
    const outcome = operation(lab.world, op as number)?.outcome;
    expect(outcome).toMatchObject({ status: 'ok', result: { type: 'commit' } });
    expect(await finish(lab, 'c2: begin', 'c2: scan a')).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['b', '1'],
        ],
      },
    });
  });

  test('if the client is cut off before the response, the outcome is undetermined and a reader sees the commit', async () => {
    const lab = await labOf(5);
    const [op] = (await issue(lab, 'begin', 'put a 1', 'put b 1', 'commit')).slice(-1);
    await lab.until("seen('txn/committed')");
    await issue(lab, 'isolate c1');
    expect(await lab.until(`op(${op}).ended`, { within: '90s' })).toMatchObject({ met: true });
    expect(operation(lab.world, op as number)?.outcome).toMatchObject({ status: 'undetermined' });
    expect(await finish(lab, 'c2: begin', 'c2: scan a')).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['b', '1'],
        ],
      },
    });
  });
});

const ACCOUNTS = ['ann', 'bob', 'cid', 'dan'];
const INITIAL_BALANCE = 100;

/** Runs random transfers while stores and clients fail, and collects the total from each read of all accounts. */
async function bank(seed: number): Promise<{ lab: ClusterLab; sums: number[] }> {
  const lab = await labOf(seed);
  const rng = newRng(seed, 'bank');
  await finish(lab, 'begin', ...ACCOUNTS.map((name) => `put ${name} ${INITIAL_BALANCE}`), 'commit');
  const sums: number[] = [];
  for (let turn = 0; turn < 10; turn++) {
    await lab.run(FAULTS[below(rng, FAULTS.length)] as string);
    await Promise.all([transfer(lab, rng, 'c1'), transfer(lab, rng, 'c2')]);
    const all = await finish(lab, 'c3: begin', 'c3: scan a');
    if (all.status === 'ok' && all.result.type === 'scan')
      sums.push(all.result.pairs.reduce((sum, [, money]) => sum + Number(money), 0));
    await lab.run('c3: rollback');
    for (const line of ['heal', 'restart s1', 'restart s2', 'restart s3']) await lab.run(line);
    await lab.pass(between(rng, 1, 900_000));
  }
  return { lab, sums };
}

const FAULTS = [
  'kill s1',
  'kill s2',
  "kill {leader('r1')}",
  'isolate s3',
  'isolate c1',
  'wait 10ms',
  'wait 40ms',
];

async function transfer(lab: ClusterLab, rng: Rng, client: string): Promise<void> {
  const from = below(rng, 4);
  const to = below(rng, 3);
  const a = ACCOUNTS[from];
  const b = ACCOUNTS.filter((_, i) => i !== from)[to];
  const begun = await lab.run(`${client}: begin`);
  if (!begun.ok) return;
  const balanceOf = async (name: string | undefined) => {
    const outcome = await finish(lab, `${client}: txn-get ${name}`);
    return outcome.status === 'ok' && outcome.result.type === 'get'
      ? Number(outcome.result.value)
      : null;
  };
  const here = await balanceOf(a);
  const there = await balanceOf(b);
  const amount = between(rng, 1, 30);
  if (here === null || there === null) await lab.run(`${client}: rollback`);
  else
    await issue(
      lab,
      `${client}: txn-put ${a} ${here - amount}`,
      `${client}: txn-put ${b} ${there + amount}`,
      `${client}: commit`,
    );
}

/** A store's rows for each key, regardless of how and when they arrived. */
const cardsOn = (lab: ClusterLab, store: string) =>
  (lab.world.transactions.versions[store] ?? [])
    .map(({ changedAt: _at, ...rows }) => rows)
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));

describe('the bank', () => {
  test.each(sampled([2], [1, 2]))(
    'storm %i: the sum is always the same',
    async (seed) => {
      const { lab, sums } = await bank(seed);
      expect(sums.length).toBeGreaterThan(3);
      const moved = lab.world.transactions.list.filter(
        ({ phase, buffer }) => phase === 'committed' && buffer.length === 2,
      );
      expect(moved.length).toBeGreaterThan(5);
      expect(new Set(sums)).toEqual(new Set([INITIAL_BALANCE * ACCOUNTS.length]));
      await lab.until('quiet()', { within: '60s' });
      const [first, ...others] = ['s1', 's2', 's3'].map((store) => cardsOn(lab, store));
      expect(first?.length).toBeGreaterThan(3);
      for (const rows of others) expect(rows).toEqual(first);
      for (const handling of ['plain', 'clone', 'freeze'] as const) {
        const hosts = memoryHosts({ handling });
        const again = await replay(lab.conductor.recording(), { hosts });
        expect(again.hash(), handling).toBe(lab.hash());
      }
    },
    60_000,
  );
});
