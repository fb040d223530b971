// Tests that every place that counts as the end of a step is one where the simulator really stopped.

import { expect, test } from 'vitest';
import type { Command } from '../../sim/command.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { recordsAfterStep, recordsBeforeStep } from './whole-steps.ts';

const COMMANDS: readonly Command[] = [
  { type: 'request', client: 'c1', request: { type: 'put', key: 'a', value: '1' } },
  { type: 'pause', node: 's3' },
  { type: 'kill', node: 's2' },
  { type: 'resume', node: 's3' },
  { type: 'restart', node: 's2' },
];

test('a step begins and ends only where the simulator stops, and a command is a step of its own', async () => {
  const records: JournalRecord[] = [];
  const conductor = await Conductor.start({
    seed: 7,
    cluster: { stores: 3, clients: 1, settings: {} },
    hosts: memoryHosts(),
    onRecords: (batch) => records.push(...batch),
  });
  const stops = new Set([0, conductor.records]);
  for (const command of COMMANDS) {
    for (let i = 0; i < 150; i++) if (await conductor.step()) stops.add(conductor.records);
    const before = conductor.records;
    expect(await conductor.give(command)).toMatchObject({ ok: true });
    stops.add(conductor.records);
    expect(recordsBeforeStep(records, conductor.records - 1)).toBe(before);
  }
  const found = records.flatMap(({ n }) => [
    recordsBeforeStep(records, n),
    recordsAfterStep(records, n),
  ]);
  expect(found.filter((count) => !stops.has(count))).toEqual([]);
});
