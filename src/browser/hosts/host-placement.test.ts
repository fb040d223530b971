// Tests when nodes are moved into one shared thread, and when they get separate workers again.
import { expect, test } from 'vitest';
import type { Conductor } from '../../sim/conductor.ts';
import { HostPlacement, type HostPlacementOptions } from './host-placement.ts';

test('nodes share a thread only during a heavy load, and a short frame starts no write group', async () => {
  let ms = 0;
  let isHeavy = false;
  let groups = 0;
  const hosts = { log: null, prepare: () => Promise.resolve() };
  const placement = new HostPlacement({
    hosts,
    log: {
      writing: null,
      settle: () => {
        groups += 1;
      },
    },
    mayGather: true,
    mayPart: true,
    isHeavy: () => isHeavy,
    wallMs: () => ms,
  } as unknown as HostPlacementOptions);
  const conductor = { nodes: new Map(), moveNodes: () => Promise.resolve() };
  for (isHeavy of [false, true, false]) {
    for (let frame = 0; frame < 30; frame++) {
      ms += 160;
      placement.setAdvancing(true);
      await placement.note(conductor as unknown as Conductor);
      placement.setAdvancing(false);
    }
    expect(hosts.log !== null).toBe(isHeavy);
  }
  expect(groups).toBe(0);
});
