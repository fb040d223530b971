// Tests that the console and `lab.run` record the lines listed in fixtures/same-line.ts, which the page tests also use.

// @ci
import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { SAME_LINES, START_CLUSTER, type SameLine } from '../../testing/fixtures/same-line.ts';
import type { Command } from '../../sim/command.ts';
import { readLine } from './console.ts';
import type { ClusterLab } from '../lab.ts';
import { printCommand } from '../commands/print-command.ts';
import { readRecording } from '../recording/recording-format.ts';

async function startLab(): Promise<ClusterLab> {
  const { seed, stores, clients, lines } = START_CLUSTER;
  const lab = await labOf(seed, { stores, clients });
  await runAll(lab, lines);
  return lab;
}

/** Finds a Raft message in flight. */
async function messageOf(lab: ClusterLab): Promise<string> {
  await lab.until("messages().some(m => m.kind == 'heartbeat')");
  const flight = lab.world.flights.find(({ kind }) => kind === 'heartbeat');
  return flight?.id ?? '';
}

async function prepare(
  row: SameLine,
): Promise<{ lab: ClusterLab; line: string; recorded: string }> {
  const lab = await startLab();
  const message = row.line.includes('MESSAGE') ? await messageOf(lab) : '';
  const at = (line: string) => line.replace('MESSAGE', message);
  await runAll(lab, (row.before ?? []).map(at));
  return { lab, line: at(row.line), recorded: at(row.recorded ?? row.line) };
}

test.each(SAME_LINES)('$name: $line', async (row) => {
  const typed = await prepare(row);
  expect(await typed.lab.run(typed.line)).toMatchObject({
    ok: true,
    kind: 'command',
    line: typed.recorded,
  });
  const command = typed.lab.conductor.recording().commands.at(-1)?.command as Command;
  expect(printCommand(command)).toBe(typed.recorded);
  expect(readLine(typed.recorded, typed.lab.names())).toMatchObject({
    ok: true,
    action: { type: 'command', command },
  });
  expect(readRecording(typed.lab.export())).toEqual({
    ok: true,
    recording: typed.lab.conductor.recording(),
    hash: typed.lab.hash(),
  });
  // A button issues the command directly, and must produce the same line and the same recording.
  const pressed = await prepare(row);
  expect(await pressed.lab.give(command)).toMatchObject({ ok: true, line: typed.recorded });
  expect(pressed.lab.export()).toBe(typed.lab.export());
});

/** Commands that Loom normally issues itself, so they need no row in `SAME_LINES`. */
const NEVER_TYPED: readonly Command['type'][] = ['power-cut', 'crash', 'upgrade', 'outside'];

test('every command that users can issue has a row in SAME_LINES', async () => {
  const lab = await startLab();
  const types = new Set<string>();
  for (const { line } of SAME_LINES) {
    const read = readLine(line.replace('MESSAGE', 's1#1'), lab.names());
    if (read.ok && read.action.type === 'command') types.add(read.action.command.type);
  }
  const all: Record<Command['type'], true> = {
    kill: true,
    'kill-at': true,
    restart: true,
    pause: true,
    resume: true,
    destroy: true,
    partition: true,
    isolate: true,
    heal: true,
    latency: true,
    loss: true,
    cut: true,
    mend: true,
    link: true,
    drop: true,
    duplicate: true,
    delay: true,
    deliver: true,
    hold: true,
    release: true,
    'drop-kind': true,
    'hold-kind': true,
    'release-kind': true,
    disk: true,
    skew: true,
    request: true,
    campaign: true,
    admin: true,
    lag: true,
    distance: true,
    label: true,
    pd: true,
    join: true,
    load: true,
    'load-stop': true,
    'continue-commit': true,
    'set-timer': true,
    mutate: true,
    'config-set': true,
    tune: true,
    'power-cut': true,
    crash: true,
    reseed: true,
    upgrade: true,
    'write-rule': true,
    outside: true,
  };
  const missing = (Object.keys(all) as Command['type'][]).filter(
    (type) => !types.has(type) && !NEVER_TYPED.includes(type),
  );
  expect(missing).toEqual([]);
});
