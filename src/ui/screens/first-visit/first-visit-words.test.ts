import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/lab-of.ts';
import { plainVisit } from './first-visit-words.ts';

async function opened(lines: readonly string[]) {
  const lab = await labOf(2, { clients: 1 });
  await runAll(lab, ['wait 3s', 'put ann 1', 'wait 1s', ...lines]);
  const { world } = lab;
  return plainVisit(world, world.at, 1);
}

const MOVED = ['join s4', 'wait 1s', 'operator add transfer-peer 1 1 4', 'wait 3s'];

test('a new cluster keeps the same data everywhere, and loses nothing with its leader', async () => {
  expect((await opened([])).head).toBe('Three computers keep the same data.');
  expect((await opened(["kill {leader('r1')}", 'wait 4s'])).head).toBe('Nothing is lost.');
});

test('a running store without a replica is not said to keep the data', async () => {
  const { head } = await opened(MOVED);
  expect(head).toBe('Three of four computers keep the same data.');
});

test('several Regions are not one copy, and one that has stopped is the news', async () => {
  const split = ['split m', 'wait 2s', ...MOVED];
  expect((await opened(split)).head).toBe('Four computers share two Regions.');
  expect((await opened([...split, 'kill s2', 'kill s3'])).head).toMatch(
    /^(Region 1 has|Two Regions have) stopped\.$/,
  );
});

test('what is paused, cut off or destroyed is called so', async () => {
  expect((await opened(['pause s1', 'pause s2'])).say).toMatch(/^S1 and S2 are paused/);
  expect((await opened(['isolate s1', 'wait 4s'])).say).toMatch(/^S1 is cut off/);
  const destroyed = await opened(['destroy s1', 'destroy s2']);
  expect(destroyed.next?.command?.type).not.toBe('restart');
  expect(destroyed.back).toBeNull();
});
