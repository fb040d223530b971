// Tests which responses to a vote request restart the voter's election timer.

import { expect, test } from 'vitest';
import { BenchNode, message } from '../../testing/harness/drivers/raft-network.ts';

// The requests use the voter's current term, because moving to a later term would restart the timer anyway.
test.each([
  ['granting a vote restarts', 'MsgRequestVote', { term: 2, index: 1 }, [false, 0]],
  ['refusing a vote does not restart', 'MsgRequestVote', { term: 2, index: 0 }, [true, 3]],
  ['granting a pre-vote does not restart', 'MsgRequestPreVote', { term: 3, index: 1 }, [false, 3]],
] as const)('%s the election timer', (_, type, fields, [isRefused, elapsed]) => {
  const node = new BenchNode(1, { log: [1], term: 2 });
  node.tick(3);
  const [answer] = node.step(message(type, { ...fields, logTerm: 1 }));
  expect(answer?.reject ?? false).toBe(isRefused);
  expect(node.raw.raft.electionElapsed).toBe(elapsed);
});
