// Tests the CLI's log of client operations.

// @ci
import { expect, test } from 'vitest';
import { Conductor } from '../sim/conductor.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import { ClusterLab } from '../lab/lab.ts';
import { OperationLog } from './operation-log.ts';

test('lists more operations than the world keeps', async () => {
  const lab = new ClusterLab({ loom: '', build: '' });
  const log = new OperationLog();
  const conductor = await Conductor.start({
    seed: 1,
    cluster: { stores: 1, clients: 1, settings: {} },
    hosts: memoryHosts(),
    onRecords(records) {
      for (const record of records) {
        lab.take([record]);
        log.take(lab, record);
      }
    },
  });
  lab.attach(conductor);
  for (let op = 1; op <= 205; op++) {
    await lab.run(`put a ${op}`);
    await lab.until(`op(${op}).ended`);
  }
  expect(log.lines(lab)).toHaveLength(205);
  expect(log.lines(lab)[0]).toMatch(/^operation 1: .*a = 1\b/);
});
