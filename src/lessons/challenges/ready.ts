// The first step that several Raft challenges share.

import type { StepSource } from '../../scenes/scene-format.ts';

/** Writes ann = 100, and waits until S1 leads and the cluster is quiet. Changing it revises every challenge that uses it. */
export const annIsWritten = (say: string): StepSource => ({
  id: 'ready',
  do: ['put ann 100'],
  until: "leader('r1') == 's1' && op(1).ended && quiet()",
  within: '10s',
  say,
});
