// Tests read committed and single-stepped commits across the console, cluster state, checkpoints, “Why?” explanations and
// invariant checkers.
import { beforeAll, describe, expect, test } from 'vitest';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { JournalRecord, LoomEvent } from '../../sim/record.ts';
import { replayProblem } from '../../storm/run/replays.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { withSaves } from '../../testing/harness/drivers/replays.ts';
import { COMMIT_STEPS } from '../../tikv/client/commit-step.ts';
import type { ClusterLab } from '../lab.ts';

/** Runs the lines, waiting for each to take effect. */
const play = (lab: ClusterLab, ...lines: string[]) =>
  runAll(
    lab,
    lines.flatMap((line) => [line, 'wait 600ms']),
  );

/** Sets up an open transaction A that has written to two Regions. Its commit will be operation 4. */
async function withOpenTransaction(mode = '', records: JournalRecord[] = []): Promise<ClusterLab> {
  const lab = await labOf(3, { clients: 3 }, (more) => void records.push(...more));
  await runAll(lab, ["wait until {leader('r1')}", 'wait 1s', 'split bob --txn', 'wait 2s']);
  await play(lab, `begin ${mode} as A`, 'put ann 1', 'put bob 1');
  return lab;
}

const txn = (lab: ClusterLab, name: string) =>
  lab.world.transactions.list.find((each) => each.name === name);
const lastOf = (lab: ClusterLab, client: string) => lab.world.clients[client]?.ended.at(-1);
const textOf = async (lab: ClusterLab, line: string) => {
  const answer = await lab.run(line);
  return 'text' in answer ? answer.text : '';
};

test('a held commit survives checkpoints and new leaders at every step', async () => {
  const lab = await withOpenTransaction('read-committed');
  await play(lab, 'lock ann bob', 'commit --step');
  for (const [i, step] of COMMIT_STEPS.entries()) {
    const store = `s${(i % 3) + 1}`;
    await runAll(lab, [`wait until {txn('A').held == '${step}'}`, `kill ${store}`, 'wait 3s']);
    await runAll(lab, [`restart ${store}`, 'wait 1s', 'continue']);
    expect(txn(lab, 'A')?.heldAt).not.toBe(step);
  }
  await runAll(lab, ["wait until {txn('A').phase == 'done'}"]);
  const recording = lab.conductor.recording();
  expect(await withSaves(recording, 1)).toBe(lab.hash());
  expect(await replayProblem(recording, lab.hash())).toBeNull();
});

test('a client that dies before its secondaries holds nothing, and has committed', async () => {
  const lab = await withOpenTransaction();
  expect(await lab.run('continue')).toMatchObject({ kind: 'no-held-commit' });
  await play(lab, 'commit --step', 'continue', 'continue', 'continue', 'continue', 'kill c1');
  expect(txn(lab, 'A')).toMatchObject({ phase: 'committed', heldAt: null });
  expect(await lab.run('continue')).toMatchObject({ kind: 'node-down' });
  await play(lab, 'restart c1');
  expect(await lab.run('continue --all')).toMatchObject({ kind: 'no-held-commit' });
});

test('`trace` and `why` attribute the delay to the held commit', async () => {
  const lab = await withOpenTransaction();
  for (const line of ['commit --step', 'continue', 'continue', 'continue --all']) {
    await play(lab, line);
    for (const question of ['trace op 4', 'why op 4']) {
      const text = await textOf(lab, question);
      expect(text).toMatch(/held its commit/);
      expect(text).not.toMatch(/on record|protocol requires|cannot tell/);
    }
  }
});

test('read committed waits at a lock under its own name, and sees its own writes', async () => {
  const lab = await withOpenTransaction('async');
  expect(await lab.run('c2: begin read-committed at 1')).toMatchObject({
    kind: 'bad-read-committed',
  });
  await play(lab, 'c2: begin read-committed as B', 'commit --step', 'continue', 'c2: get ann');
  expect(txn(lab, 'B')?.waits).toMatchObject({ key: 'ann', lockTs: txn(lab, 'A')?.startTs });
  await play(lab, 'continue --all', 'wait 1s', 'c2: lock bob', 'c2: put bob 2');
  for (const line of ['c2: scan a z', 'c2: read ann bob']) {
    await play(lab, line);
    expect(lastOf(lab, 'c2')).toMatchObject({
      readTs: txn(lab, 'B')?.readTs,
      outcome: { result: { pairs: Object.entries({ ann: '1', bob: '2' }) } },
    });
  }
});

describe('a key is read before and after a commit, at both levels', () => {
  const records: JournalRecord[] = [];
  let lab: ClusterLab;
  beforeAll(async () => {
    lab = await withOpenTransaction('', records);
    await play(lab, 'c2: begin read-committed as B', 'c3: begin pessimistic as C');
    await play(lab, 'commit --step', 'continue', 'continue', 'c2: get bob', 'wait 1s');
    await play(lab, 'continue', 'continue', 'c2: get bob', 'c3: get bob', 'wait 1s');
  });
  /** Alters the run's events with `forge`, and returns the violations that the judges then find. */
  const violationsWith = (forge: (event: LoomEvent) => LoomEvent): string[] =>
    new InvariantMonitor()
      .observe(records.map((record) => ({ ...record, event: forge(record.event) })))
      .map(({ judge, text }) => `${judge} ${text}`);
  const readingAt =
    (client: string, version = 0) =>
    (event: LoomEvent): LoomEvent => {
      if (event.type !== 'network/sent' || event.from !== client) return event;
      const { message } = event;
      if (message.type !== 'txn-request' || message.request.type !== 'get') return event;
      return { ...event, message: { ...message, request: { ...message.request, version } } };
    };

  test('only read committed sees it, through a lock that it had passed before', () => {
    expect(lastOf(lab, 'c2')?.outcome).toMatchObject({ result: { value: '1' } });
    expect(lastOf(lab, 'c3')?.outcome).toMatchObject({ result: { value: null } });
    expect(txn(lab, 'B')?.reads).toHaveLength(2);
    expect(violationsWith((event) => event)).toEqual([]);
  });

  test('the judges report a transaction that reads at the other isolation level’s timestamp', () => {
    const { startTs, readTs } = txn(lab, 'B') ?? {};
    expect(violationsWith(readingAt('c2', startTs))[0]).toMatch(/M9 .* B reads at .* requires/);
    expect(violationsWith(readingAt('c3', readTs))[0]).toMatch(/M9 .* C reads at .* requires/);
  });

  test('the judges report a statement whose timestamp is old or missing', () => {
    const old = violationsWith((event) =>
      event.type === 'client/read-ts-chosen' ? { ...event, readTs: event.startTs } : event,
    );
    expect(old.join('\n')).toMatch(/M15 .* B reads at .* already acknowledged/);
    const missing = violationsWith((event) =>
      event.type === 'client/read-ts-chosen' ? { ...event, op: 0 } : event,
    );
    expect(missing[0]).toMatch(/M9 .* B reads without the fresh timestamp/);
  });

  test('the judges report a store that returns the version meant for the other isolation level', () => {
    const giving = (startTs: number | null) =>
      violationsWith((event) =>
        event.type === 'mvcc/key-read' ? { ...event, startTs, found: startTs !== null } : event,
      );
    expect(giving(null)[0]).toMatch(/M9 .* finds no version/);
    expect(giving(txn(lab, 'A')?.startTs ?? 0)[0]).toMatch(/M9 .* committed later/);
  });
});
