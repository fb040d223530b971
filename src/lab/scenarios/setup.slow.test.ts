// Tests that the setup commands for a one-click action make it succeed and are never attributed to the user.

// @ci
import { expect, test } from 'vitest';
import { linkKey } from '../../projections/state/world.ts';
import { isSetup } from '../../sim/mark.ts';
import { labOf, labOfRecording, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { printCommand } from '../commands/print-command.ts';
import type { ClusterLab } from '../lab.ts';

async function labAfter(...lines: string[]): Promise<ClusterLab> {
  const lab = await labOf(7, { clients: 1, settings: { 'network.latency': 30 } });
  await runAll(lab, ["wait until {leader('r1')}", 'wait 2s', ...lines, 'wait 1s']);
  return lab;
}

const userLines = (lab: ClusterLab): string[] =>
  lab.conductor
    .recording()
    .commands.flatMap((each) => (isSetup(each) ? [] : printCommand(each.command)));

const msFromS1 = ({ world }: ClusterLab, ...nodes: string[]): number[] =>
  nodes.map((to) => (world.links[linkKey('s1', to)]?.latency ?? 0) / 1000);

test('a stale read in the client’s zone is far faster than a read from the leader', async () => {
  const lab = await labAfter(
    'try put ann 1',
    'wait 1s',
    'transfer-leader r1 s2',
    'try zone s1 east',
    'try zone c1 east',
  );
  const msOf = async (line: string): Promise<number> => {
    await runAll(lab, [line, 'wait 2s']);
    const { startedAt = 0, endedAt, outcome } = lab.world.clients.c1?.ended.at(-1) ?? {};
    expect(outcome).toMatchObject({ result: { pairs: [['ann', '1']] } });
    return ((endedAt ?? Infinity) - startedAt) / 1000;
  };
  expect(await msOf('try read ann --stale 3s')).toBeLessThan(5);
  expect(await msOf('read ann')).toBeGreaterThanOrEqual(160);
  expect(userLines(lab).join()).not.toMatch(/latency|config/);
  expect((await labOfRecording(JSON.stringify(lab.conductor.recording()))).hash()).toBe(lab.hash());
});

test('later zones and nodes are far away too, and a chosen latency stays', async () => {
  const lab = await labAfter('try zone s1 east', 'try zone s2 west', 'join c2');
  expect(msFromS1(lab, 's2', 's3', 'pd1', 'c2')).toEqual([80, 80, 80, 80]);
  await runAll(lab, [
    'latency east zone= 20ms',
    'latency east zone=moon 150ms',
    'try zone c1 east',
    'try zone pd1 moon',
  ]);
  expect(msFromS1(lab, 'c1', 's3', 'pd1')).toEqual([1, 20, 150]);
  expect(userLines(lab)).toContain('latency zone=east zone= 20ms');
  for (const line of [
    'try zone s9 east',
    'try zone s1',
    'try zone s1 a=b',
    'latency zone= zone= 1ms',
  ])
    expect((await lab.run(line)).ok, line).toBe(false);
});

test('a typed label sets no distance, and neither does a refused one', async () => {
  const lab = await labAfter('store label s1 zone=east', 'kill pd1');
  expect((await lab.run('try zone s2 west')).ok).toBe(false);
  expect(lab.world.geography.distances).toEqual([]);
});

test('the timeline does not say that you switched stale reads on', async () => {
  const lab = await labAfter('try put ann 1', 'wait 1s', 'try read ann --stale 3s');
  expect(lab.world.timeline.faults).toEqual([]);
});

test('Why names Loom for the accounts that it wrote, and you for the transfer', async () => {
  const lab = await labAfter('kill c1', 'try move', 'wait 3s');
  const why = async (op: number): Promise<string> => JSON.stringify(await lab.run(`why op ${op}`));
  expect(await why(2)).toContain('Loom asked c1 to write ann');
  expect(await why(2)).not.toContain('You ');
  expect(await why(6)).toContain('You asked c1 to move');
});
