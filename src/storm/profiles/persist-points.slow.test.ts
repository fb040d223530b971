// Tests a power cut at every persistence point. A first randomized run finds when each disk write began and when it
// became durable. The run is then repeated for each of those instants, cutting that node's power at that moment. All
// invariant checkers watch each run.

// @ci
import { expect, test } from 'vitest';
import type { JournalRecord } from '../../sim/record.ts';
import type { Recording } from '../../sim/recording.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { runStorm } from './kinds.ts';
import { Storm, type StormViolation } from '../run/storm-run.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

// The default tries a sample of the points. LOOM_POINTS=1 tries every point, and LOOM_SEEDS sets the number of seeds.
const EVERY = Number(process.env['LOOM_POINTS'] ?? sampled(60, 12));
const SEEDS = Array.from({ length: Number(process.env['LOOM_SEEDS'] ?? 1) }, (_, i) => 11 + i);

interface PersistPoint {
  readonly node: NodeId;
  /** The power is cut after all events at this instant have run. */
  readonly at: number;
}

/** Issues the commands in this time range. Some may be refused because of the crash. */
async function issue(storm: Storm, { commands }: Recording, from: number, to: number) {
  const { conductor } = storm;
  for (const { at, command } of commands) {
    if (at < from || at >= to) continue;
    if (at > conductor.now) await conductor.advance(at);
    await conductor.give(command);
  }
}

/** Finds three points for each store write: just after it starts, one microsecond before it ends, and just after it ends. */
async function persistPoints(recording: Recording): Promise<PersistPoint[]> {
  const points = new Map<string, PersistPoint>();
  const note = (node: NodeId, at: number) => points.set(`${node} ${at}`, { node, at });
  const watch = (records: readonly JournalRecord[]) => {
    for (const { event, id, at } of records) {
      if (event.type === 'disk/write-started') note(id.node, at);
      if (event.type !== 'disk/durable') continue;
      note(id.node, at - 1);
      note(id.node, at);
    }
  };
  const storm = await Storm.start(recording.seed, recording.cluster, watch);
  await issue(storm, recording, 0, Number.MAX_SAFE_INTEGER);
  return [...points.values()].filter(({ node }) => node.startsWith('s'));
}

/** Replays the recording with one extra power cut, and returns the violations. */
async function crashAt(
  recording: Recording,
  { node, at }: PersistPoint,
): Promise<(StormViolation | null)[]> {
  const storm = await Storm.start(recording.seed, recording.cluster);
  const { conductor } = storm;
  await issue(storm, recording, 0, at + 1);
  if (at > conductor.now) await conductor.advance(at);
  await conductor.give({ type: 'kill', node });
  await conductor.advance(at + 200_000);
  await conductor.give({ type: 'restart', node });
  await issue(storm, recording, at + 1, Number.MAX_SAFE_INTEGER);
  return [await storm.calm(), await storm.waitForReplicas(), ...storm.verdict()];
}

test.each(SEEDS)('a power cut at a persist point breaks nothing: seed %d', async (seed) => {
  const { recording } = await runStorm({
    seed,
    stores: 3,
    clients: 2,
    profile: 'raft',
    seconds: 6,
  });
  // Remove snapshot requests. If no peer can generate the snapshot, the requester stalls until it restarts
  // (differences.md#stores-and-regions).
  const commands = recording.commands.filter(
    ({ command }) => !(command.type === 'admin' && command.request.type === 'request-snapshot'),
  );
  const calm = { ...recording, commands };
  const points = await persistPoints(calm);
  expect(points.length).toBeGreaterThan(60);
  for (const point of points.filter((_, i) => i % EVERY === 0))
    expect(await crashAt(calm, point), `${point.node} at ${point.at}`).toEqual([null, null]);
});
