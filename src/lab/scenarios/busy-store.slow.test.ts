// Tests how clients and stores behave while responses are slow. Each case also runs on engine version 5, which lacks the
// fix.
import { expect, test } from 'vitest';
import type { JournalRecord, LoomEvent } from '../../sim/record.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import { startInMemory } from '../in-memory/in-memory.ts';

type Events = <Type extends LoomEvent['type']>(
  type: Type,
) => (Extract<LoomEvent, { type: Type }> & { at: number; node: string })[];

/** Runs the lines after S1 becomes the leader. */
async function eventsOf(
  edition: number,
  lines: readonly string[],
  settings: SettingChanges = {},
): Promise<Events> {
  const records: JournalRecord[] = [];
  const lab = await startInMemory({
    seed: 1,
    edition,
    cluster: { clients: 3, settings },
    onRecords: (more) => void records.push(...more),
    lab: { loom: 'test', build: 'test', paced: true },
  });
  await runAll(lab, ['wait 400ms', 'set-timer r1 s1 1000ms s2 1900ms s3 1900ms', 'wait 2s']);
  await runAll(lab, lines);
  return (type) =>
    records.flatMap(({ at, id, event }) =>
      event.type === type ? { at, node: id.node, ...(event as never as object) } : [],
    ) as never;
}

const outcomesOf = (events: Events, client: string): string[] =>
  events('client/op-ended').flatMap(({ node, outcome }) => (node === client ? outcome.status : []));

test('a running client keeps its lock over a slow link', async () => {
  const lines = [
    'c2: begin pessimistic',
    'c2: lock a',
    'c3: begin pessimistic',
    'wait 1s',
    'lag c2 600ms',
    'c3: lock a',
    'wait 15s',
    'c2: put a 1',
    'c2: commit',
    'wait 8s',
  ];
  expect(outcomesOf(await eventsOf(5, lines), 'c2').at(-1)).toBe('failed');
  expect(outcomesOf(await eventsOf(6, lines), 'c2')).toEqual(['ok', 'ok', 'ok', 'ok']);
});

const BURST = ['config set cpu.request-time 200', 'load traffic 200/s for 100ms', 'wait 12s'];

test('a write that would be served too late is refused at no cost, and succeeds when it is repeated', async () => {
  expect(outcomesOf(await eventsOf(5, BURST), 'c1')).toContain('undetermined');
  const events = await eventsOf(6, BURST);
  const outcomes = outcomesOf(events, 'c1');
  expect(new Set(outcomes)).toEqual(new Set(['ok']));
  expect(events('cpu/dropped').filter(({ isExpired }) => isExpired).length).toBeGreaterThan(5);
  expect(events('cpu/served')).toHaveLength(outcomes.length);
  expect(events('raftstore/proposed')).toHaveLength(outcomes.length);
});

test('a deadline does not depend on the offset between the clocks', async () => {
  const lines = ['skew s1 5s', 'wait 3s', BURST[0]!, 'load traffic 200/s for 20ms', 'wait 3s'];
  const events = await eventsOf(6, lines);
  expect(events('cpu/served').length).toBeGreaterThan(2);
  expect(events('cpu/dropped').filter(({ isExpired }) => isExpired)).toEqual([]);
});

test('a commit that has waited too long for a latch is refused, and not executed late', async () => {
  const lines = [
    'disk s2 slow 900ms',
    'disk s3 slow 900ms',
    'c2: begin',
    'c2: put a 1',
    'c2: commit',
    'wait 200ms',
    'c3: begin',
    'c3: put a 2',
    'c3: commit',
    'wait 5s',
  ];
  const expired = async (edition: number): Promise<string[]> =>
    (await eventsOf(edition, lines, { 'client.rpc-timeout': 500 }))(
      'raftstore/request-refused',
    ).flatMap(({ client, error }) =>
      error.type === 'ServerIsBusy' && error.reason.endsWith('latch') ? client : [],
    );
  expect(await expired(5)).toEqual([]);
  expect(await expired(6)).toContain('c3');
});

test('backing off from a busy store does not use up client.max-backoff', async () => {
  const lines = [
    'config set cpu.request-time 1000',
    'load traffic 50/s --reads 100%',
    'wait 500ms',
    'c2: put a 1',
    'wait 4s',
    'load stop',
    'config set cpu.request-time 0',
    'wait 4s',
  ];
  const settings = { 'cpu.queue-limit': 1, 'client.max-backoff': 1000 };
  expect(outcomesOf(await eventsOf(5, lines, settings), 'c2')).toEqual(['failed']);
  expect(outcomesOf(await eventsOf(6, lines, settings), 'c2')).toEqual(['ok']);
});
