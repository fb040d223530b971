// Tests the `outside` command, which sends a request on behalf of an external program.

import { expect, test } from 'vitest';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { readRecording } from '../recording/recording-format.ts';

const TSO = `c2: outside pd1 Tso '{"type":"pd-request","call":{"type":"tso","count":1}}'`;

test('an outside request is answered, undeliverable or timed out, and replays', async () => {
  const lab = await labOf(7, { clients: 2 });
  await runAll(lab, ["wait until {leader('r1')}"]);
  const ends: string[] = [];
  for (const fault of ['heal', 'isolate pd1', 'pause pd1']) {
    await runAll(lab, ['cut s1 s2', 'heal', ...(fault === 'heal' ? [] : [fault])]);
    const from = lab.journal.total;
    expect(await lab.run(TSO)).toMatchObject({ ok: true, line: TSO });
    await lab.pass(11_000_000);
    for (const { event } of lab.journal.since(from)) {
      if (event.type === 'client/outside-unanswered') ends.push(event.why);
      if (event.type === 'client/outside-answered') ends.push(event.answer.type);
    }
  }
  expect(ends).toEqual(['pd-response', 'unreachable', 'timed-out']);
  const read = readRecording(lab.export());
  if (!read.ok) expect.fail(read.reason);
  expect((await replay(read.recording, { hosts: memoryHosts() })).hash()).toBe(lab.hash());
});

test.each([
  ['outside pd1 Tso nonsense', 'must be JSON'],
  ['outside pd1 Tso null', '`message` is empty'],
  [`outside pd1 Tso '{"type":"pd-request","call":{"type":"alloc-id"}}'`, 'is not a call'],
  [TSO.replace('pd1', 's1'), 'goes to PD'],
])('`%s` is refused', async (line, words) => {
  const lab = await labOf(7, { clients: 2 });
  expect(await lab.run(line)).toMatchObject({ ok: false, reason: expect.stringContaining(words) });
});
