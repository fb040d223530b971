// Tests replaying random recordings with one command removed, moved or added. `LOOM_REBASES=500` tries more.

// @ci
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { below, between, newRng, pick, type Rng } from '../../base/rng.ts';
import type { Command } from '../../sim/command.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { rebase, type RecordingEdit } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Recording } from '../../sim/recording.ts';
import { replayTo } from '../../sim/replay.ts';
import { replayProblem } from '../../storm/run/replays.ts';
import { divergenceOf } from './divergence.ts';
import { startInMemory } from '../in-memory/in-memory.ts';

const COUNT = Number(process.env['LOOM_REBASES'] ?? 12);

const LINES =
  `put a 1; c2: put b 2; get a; cas a 1 2; begin; commit; move 1 a b async; load hot 30/s for 300ms; split b
  kill s1; kill s2; kill pd1; restart s1; restart s2; restart pd1; pause s3; resume s3; join s4; kill s4; destroy s4
  isolate s1; heal; partition s1|s2,s3; lag s2 30ms; loss s1 s3 20%; disk s2 slow 20ms; skew s3 5ms; campaign s2
  hold MsgAppend; release all; mutate M03 on; mutate M03 off; kill c1 at before-answer; restart c1
  drop MESSAGE; deliver MESSAGE; hold MESSAGE; duplicate MESSAGE; delay MESSAGE 50ms`.split(
    /\s*[;\n]\s*/,
  );

/** Generates a random run. Commands are issued after a wait, between two events at the same instant, or back to back. */
async function randomRun(seed: number, rng: Rng) {
  const records: JournalRecord[] = [];
  const onRecords = (batch: readonly JournalRecord[]) => void records.push(...batch);
  const lab = await startInMemory({ seed, cluster: { clients: 2 }, onRecords });
  await lab.pass(between(rng, 0, 2_500_000));
  while (lab.conductor.commands.length < 16) {
    const sent = records.findLast(({ event }) => event.type === 'network/sent')?.id;
    if (below(rng, 40) === 0) await lab.conductor.give({ type: 'power-cut', kept: [] });
    await lab.run(pick(rng, LINES).replace('MESSAGE', `${sent?.node}#${sent?.n}`));
    if (below(rng, 2) === 0) await lab.pass(between(rng, 1, 500_000));
    else for (let steps = below(rng, 6); steps > 0; steps--) await lab.step();
  }
  return { recording: lab.conductor.recording(), hash: lab.hash(), records };
}

function randomEdit({ commands, end }: Recording, rng: Rng): RecordingEdit {
  const index = below(rng, commands.length);
  const at = between(rng, 0, (end?.at ?? 0) + 200_000);
  const { command } = pick(rng, commands);
  return pick<RecordingEdit>(rng, [
    { type: 'remove', index },
    { type: 'move', index, at },
    { type: 'add', command, at },
  ]);
}

/** Counts the original records that precede the edit, and so must be unchanged. */
function untouched(records: readonly JournalRecord[], edit: RecordingEdit): number {
  const given = records.filter(({ event }) => event.type === 'command/given');
  const removed = edit.type === 'add' ? Infinity : must(given[edit.index], 'a command').n;
  const added = edit.type === 'remove' ? Infinity : edit.at;
  return records.filter(({ n, at }) => n < removed && at < added).length;
}

const sortedTypes = (commands: readonly { command: Command }[]) =>
  commands.map(({ command }) => command.type).toSorted();

test.each(Array.from({ length: COUNT }, (_, i) => i + 1))('recording %i', async (seed) => {
  const rng = newRng(seed, 'rebase');
  const { recording, hash, records } = await randomRun(seed, rng);
  expect(await rebase(recording)).toMatchObject({ recording, hash, dropped: [], fits: true });

  const edit = randomEdit(recording, rng);
  const journal: JournalRecord[] = [];
  const rebased = await rebase(recording, edit, {
    onRecords: (batch) => void journal.push(...batch),
  });
  expect(await replayProblem(rebased.recording, rebased.hash)).toBeNull();
  const same = untouched(records, edit);
  expect(JSON.stringify(journal.slice(0, same))).toBe(JSON.stringify(records.slice(0, same)));

  // Every command is either issued or listed as dropped.
  const wanted = recording.commands.filter((_, i) => edit.type !== 'remove' || i !== edit.index);
  expect(sortedTypes([...rebased.recording.commands, ...rebased.dropped])).toEqual(
    sortedTypes(edit.type === 'add' ? [...wanted, edit] : wanted),
  );
  // Check that each dropped command really is rejected for that reason, at some point during the same instant in the new
  // history.
  for (const { at, command, refusal } of rebased.dropped) {
    const reason = JSON.stringify(refusal);
    const reasons: string[] = [];
    const [from = 0, to = 0] = [at, at + 1].map(
      (limit) => journal.filter((r) => r.at < limit).length,
    );
    for (let count = from; count <= to && !reasons.includes(reason); count++) {
      const then = await replayTo(
        rebased.recording,
        { at, records: count },
        { hosts: memoryHosts() },
      );
      reasons.push(JSON.stringify(then.check(command)));
    }
    expect(reasons).toContain(reason);
  }
});

test('a replay that differs from its file is always reported', async () => {
  const lab = await startInMemory();
  for (const line of ['wait 3s', 'kill s1', 'wait 3s', 'restart s1', 'put a 1', 'wait 1s'])
    await lab.run(line);
  const recording = lab.conductor.recording();
  const same = await rebase(recording);
  expect([divergenceOf(same, lab.hash()), divergenceOf(same, null)]).toEqual([null, null]);
  expect(divergenceOf(same, '0'.repeat(16))).toMatchObject({ dropped: [] });
  // Even without a hash, the divergence is detected from the commands' recorded positions.
  expect(divergenceOf(await rebase({ ...recording, seed: 2 }), null)).toMatchObject({
    dropped: [],
  });
  expect(
    divergenceOf(await rebase(recording, { type: 'remove', index: 0 }), null)?.dropped,
  ).toEqual([
    'Command 2 at 6.000 s (restart s1): S1 is already running. Kill it first with: kill s1',
  ]);
});
