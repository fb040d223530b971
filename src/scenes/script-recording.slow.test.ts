// Tests that scripts keep their journal hashes. Each expected hash comes from the release that shipped its engine
// version, as does testing/testdata/d10de5c5. Never regenerate them.
// @ci
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { ClusterLab } from '../lab/lab.ts';
import { recordingOfScript } from './script-recording.ts';
import { labOfRecording } from '../testing/harness/drivers/lab-of.ts';

const released = (name: string): string =>
  readFileSync(new URL(`../testing/testdata/d10de5c5/${name}`, import.meta.url), 'utf8');

async function recorded(script: string) {
  const made = await recordingOfScript(script);
  if (!made.ok) throw new Error(made.reason);
  return made;
}

const REPLICA_READ = 'seed 5\nwait 3s\nbegin\nget ann --path replica --store s2\nwait 1s';
/** The first release ran this with `--space txn` after the split, which it ignored, and without the quotes. */
const UPGRADED_FLAGS =
  "seed 5\nwait 3s\nput ann 1\nput bob 2\nwait 1s\nsplit-at-leader r1\nwait 2s\nscan a '--reverse'\nwait 1s";

test.each([
  [1, '5f9a395acd39ffbc', REPLICA_READ],
  [2, '49126ea9e9cb5cab', REPLICA_READ],
  [1, 'd01843d994c60a2b', UPGRADED_FLAGS],
])('a script of edition %i gives its release’s hash, %s', async (edition, hash, script) => {
  const { recording, notes } = await recorded(`edition ${edition}\n${script}`);
  expect(JSON.parse(recording)).toMatchObject({ edition, hash });
  expect(notes).toEqual([]);
});

test('edition 2 deletes a merge source that the survivor holds in full, and the newest keeps it', async () => {
  const HASH = 'c42ab45dbb7b11bd';
  const reads = (lab: ClusterLab) => [4, 5, 6].map((op) => lab.evaluate(`op(${op}).value`));
  const deleted = "seen('raftstore/peer-destroyed', e => e.node == 's2' && e.region == 1001)";
  const script = released('deleted-source.loom');

  const then = await labOfRecording(released('deleted-source.json'));
  expect(then.hash()).toBe(HASH);
  expect(then.evaluate(deleted)).toMatchObject({ value: true });
  expect(reads(then)).toMatchObject([{ value: null }, { value: null }, { value: '9' }]);
  const named = await recorded(`edition 2\n${script}`);
  expect(JSON.parse(named.recording)).toMatchObject({ edition: 2, hash: HASH });

  const now = await labOfRecording((await recorded(script)).recording);
  expect(now.evaluate(deleted)).toMatchObject({ value: false });
  expect(reads(now)).toMatchObject([{ value: '7' }, { value: '8' }, { value: '9' }]);
});
