// Tests opening the bank demo from a cluster that already holds data, on the real engine.

import { expect, test } from 'vitest';
import type { ClusterPlan } from '../../browser/protocol/session-types.ts';
import type { Command } from '../../sim/command.ts';
import { bankOf } from '../../projections/topics/bank/bank.ts';
import { leaderOfKey } from '../../projections/topics/transactions/key-lookup.ts';
import { bytesOf } from '../../base/bytes.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { Live } from '../state/cluster/live.ts';
import { useNotices } from '../platform/notices.ts';
import { useViewer } from '../state/selection/viewer-store.ts';
import { openBank } from './open-bank.ts';
import { isSetup, type Mark } from '../../sim/mark.ts';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';
import { transferPrompt } from '../../projections/explanations/narrator/accounts.ts';
import { storyOf } from '../../projections/explanations/story/story.ts';

test.each([['put ann 100'], ['kill s1', 'kill s2']])(
  'after %s the bank opens in a cluster of its own, and says so',
  async (...lines) => {
    useNotices.setState({ notices: [] });
    let lab = await labOf(7, { clients: 1 });
    await runAll(lab, ['wait 3s', ...lines, 'wait 1s']);
    // As on the real page, the new cluster's state arrives only with the response to the next call.
    const source = { live: lab.world };
    const session = {
      state: () => ({
        phase: { name: 'running' },
        cluster: { name: 'Cluster 1' },
        storage: { kind: 'indexeddb' },
      }),
      clusters: {
        create: async ({ seed, clients }: ClusterPlan) => {
          lab = await labOf(seed, { clients });
          return { ok: true };
        },
      },
      run: async (line: string) => {
        source.live = lab.world;
        return lab.run(line);
      },
      give: (command: Command, mark: Mark) => lab.give(command, { mark }),
      exportRecording: async () => JSON.stringify(lab.conductor.recording()),
      setSpeed: () => undefined,
      play: () => undefined,
    };
    await openBank({ session, source } as unknown as Live);
    expect(lab.conductor.recording().commands.filter((each) => !isSetup(each))).toEqual([]);
    expect(storyOf(lab.world).filter(({ text }) => text.includes('read'))).toEqual([]);
    const { kind } = narrate(lab.world, lab.world.at);
    expect(transferPrompt(lab.world, lab.world.at, ['ann', 'bob'], kind)).toContain(
      'Move some money',
    );
    expect(useViewer.getState().consoleResult).toBeNull();
    expect(bankOf(lab.world, lab.world.at, useViewer.getState().pinned).read).toBe(200);
    expect(useNotices.getState().notices).toMatchObject([
      {
        text: 'The bank has its own cluster. Yours is kept.',
        buttons: [{ label: 'Back to Cluster 1' }],
      },
    ]);
  },
);

// At these start times, PD's balancing moves a leader while the bank is opening.
test('each account has a leader of its own once the bank is open', async () => {
  for (const ms of [9946, 10_220]) {
    const lab = await labOf(7, { clients: 1 });
    await runAll(lab, [`wait ${ms}ms`]);
    const session = {
      state: () => ({ phase: { name: 'running' }, cluster: null }),
      run: async (line: string) => {
        await lab.run(`wait ${(ms % 97) + 1}ms`);
        return lab.run(line);
      },
      give: (command: Command, mark: Mark) => lab.give(command, { mark }),
      exportRecording: async () => JSON.stringify(lab.conductor.recording()),
      setSpeed: () => undefined,
      play: () => undefined,
    };
    await openBank({ session, source: { live: lab.world } } as unknown as Live);
    const leaders = ['ann', 'bob'].map((key) => leaderOfKey(lab.world, bytesOf(key)));
    expect.soft(new Set(leaders.filter(Boolean)).size, `after ${ms} ms`).toBe(2);
  }
});
