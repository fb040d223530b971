// Tests replaying a cluster's original recording when that recording cannot be read.

import { expect, test, vi } from 'vitest';
import type { Session } from '../../browser/protocol/session-types.ts';
import { useViewer } from '../state/selection/viewer-store.ts';
import { replayOriginal } from './replay-original.ts';

test('an unreadable recording is reported without first exporting the open cluster', async () => {
  const cluster = { id: 'a', name: 'Cluster 1' };
  const leave = vi.fn<() => void>();
  const session = {
    state: () => ({ phase: { name: 'running' }, cluster, storage: { kind: 'memory' } }),
    clusters: { history: () => Promise.resolve({ ok: false, reason: 'It is gone.' }) },
    exportRecording: leave,
  } as unknown as Session;

  await replayOriginal(session, cluster, leave);
  expect(useViewer.getState().consoleResult).toMatchObject({
    answer: 'It is gone.',
    refused: true,
  });
  expect(leave).not.toHaveBeenCalled();
});
