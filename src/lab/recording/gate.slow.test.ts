// Tests the limit on a recording's size.

// @ci
import { expect, test } from 'vitest';
import { RECORDING_FORMAT, type Recording, type TimedCommand } from '../../sim/recording.ts';
import { CommandValidator } from './gate.ts';
import { readRecording } from './recording-format.ts';

const put = (value: string): TimedCommand => ({
  at: 1_000_000,
  after: [1_000_000, 3, 10_001, 123],
  command: { type: 'request', client: 'c1', request: { type: 'put', key: 'big', value } },
});

test('a full recording refuses the next command, and can still be read back whole', () => {
  const gate = new CommandValidator();
  const small = put('1');
  const commands: TimedCommand[] = Array.from({ length: 100_001 }, () => small);
  expect(gate.problem(small.command, commands)).toBeNull();
  const large = put('x'.repeat(99_900));
  while (gate.problem(large.command, commands) === null) commands.push(large);
  expect(commands.length).toBeGreaterThan(100_400);
  expect(gate.problem(large.command, commands)).toMatchObject({ kind: 'recording-full' });
  const recording: Recording = {
    format: RECORDING_FORMAT,
    edition: 1,
    seed: 1,
    cluster: { stores: 3, clients: 1, settings: {} },
    commands,
    end: { at: small.at, after: small.after },
  };
  expect(readRecording(JSON.stringify(recording))).toMatchObject({ ok: true });
});
