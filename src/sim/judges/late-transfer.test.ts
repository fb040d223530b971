// Tests that the lease checker tells a violation caused by a late MsgTimeoutNow from other lease violations.

import { expect, test } from 'vitest';
import { recorded } from '../../testing/harness/drivers/lab-of.ts';
import { QUIET_PD } from '../../storm/run/quiet-pd.ts';
import { InvariantMonitor } from './invariant-monitor.ts';
import { leaseExclusivity } from './leases.ts';

async function violationOf(lines: readonly string[]) {
  const settings = { ...QUIET_PD, 'client.lease-reads': true };
  const start = ['wait 200ms', 'set-timer r1 s1 1100ms s2 1900ms s3 1900ms', 'wait 2s', 'put a 1'];
  const records = await recorded(1, { settings }, [...start, ...lines]);
  return new InvariantMonitor([leaseExclusivity()]).observe(records)[0];
}

const ABANDONED = ['hold MsgTimeoutNow', 'transfer-leader r1 s2', 'wait 1500ms', 'put a 2'];
const CUT = ['wait 300ms', 'cut s2 s1', 'cut s3 s1'];

test('a MsgTimeoutNow that arrives after its transfer was given up is named as the cause', async () => {
  const found = await violationOf([...ABANDONED, ...CUT, 'release all', 'wait 500ms']);
  expect(found?.facts).toMatchObject({ holder: 's1', leader: 's2', lateTimeoutNow: true });
  expect(found?.text).toMatch(/MsgTimeoutNow still made S2 start an election.*raft-rs/);
});

test('an abandoned transfer does not excuse a lease that is broken in another way', async () => {
  const careless = ['mutate raft/vote-stickiness on', 'set-timer r1 s2 10ms', 'wait 500ms'];
  const found = await violationOf([...ABANDONED, ...CUT, ...careless]);
  expect(found?.facts).toMatchObject({ holder: 's1', leader: 's2' });
  expect(found?.facts).not.toHaveProperty('lateTimeoutNow');
});
