// Tests the cluster picture under load: each store's rates, queue and work, and the text version.

import { sum } from 'd3';
import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import type { World } from '../../../state/world.ts';
import { TRAFFIC_CLUSTER } from '../../../topics/traffic/traffic-cluster.ts';
import { cardsOf } from '../cards.ts';
import { overviewOf } from '../overview.ts';
import { overviewOn, cardsOn } from '../topics/topic.ts';
import { showsTraffic } from './shows-traffic.ts';
import { trafficPicture } from '../traffic-picture.ts';
import { TRAFFIC } from './traffic-topic.ts';
import { trafficText } from './traffic-words.ts';

function rateCardsOf(world: World): string[] {
  const options = {
    capacityOf: () => ({ tiles: 0, cells: 0 }),
    chosen: [],
    inUse: [],
    detail: 'usual',
  } as const;
  const { cards } = cardsOn(TRAFFIC, world, world.at, cardsOf(world, world.at, options));
  return cards.map(({ role, rates }) => `${role} ${rates?.[0]?.split(' ')[0] ?? ''}`.trim());
}

test('a saturated leader shows a queue, and each card shows only the work of its own role', async () => {
  const lab = await labOf(7, TRAFFIC_CLUSTER);
  await runAll(lab, ['wait 4s', 'load traffic 100/s', 'wait 2s']);
  const { s1, s3 } = trafficPicture(lab.world).stores;
  expect(s3).toMatchObject({ served: 50, serving: 100, copying: 0, busy: 100 });
  expect(s3?.waiting).toBeGreaterThan(20);
  expect(s1).toMatchObject({ served: 0, waiting: 0, busy: s1?.copied });
  expect(rateCardsOf(lab.world)).toEqual(['follower copies', 'follower copies', 'leader serves']);
  await runAll(lab, ['transfer-leader r1 s1', "wait until {leader() == 's1'}"]);
  expect(rateCardsOf(lab.world)).toEqual(['leader', 'follower copies', 'follower']);
  await runAll(lab, ['load traffic 30/s --reads 100 --path any', 'wait 2s', 'kill s2']);
  expect(rateCardsOf(lab.world)).toEqual(['leader serves', 'on disk', 'follower serves']);
  expect(Object.keys(trafficPicture(lab.world).stores)).toEqual(['s1', 's3']);
  await runAll(lab, ['load stop', 'put ann 1']);
  expect(showsTraffic(lab.world)).toBe(true);
  expect(trafficPicture(lab.world).sender).toMatchObject({ isRunning: false, load: { rate: 30 } });
});

test('without CPU costs, there are no bars, and key tiles return after the load', async () => {
  const lab = await labOf();
  const shownAfter = async (line: string): Promise<boolean> => {
    await runAll(lab, [line]);
    return showsTraffic(lab.world);
  };
  expect(await shownAfter('load uniform 29/s')).toBe(false);
  expect(await shownAfter('load uniform 30/s')).toBe(true);
  expect(trafficText(trafficPicture(lab.world))).toEqual([
    'Clients want reads and writes of random keys, 30 a second',
  ]);
  expect(await shownAfter('load stop')).toBe(false);
  expect(await shownAfter('load traffic 1/s')).toBe(true);
  expect(await shownAfter('load stop')).toBe(true);
  expect(await shownAfter('put ann 1')).toBe(false);
});

test('the stores’ rates add up to what was done in every second', async () => {
  const lab = await labOf(7, TRAFFIC_CLUSTER);
  await runAll(lab, ['wait 4s', 'load traffic 37/s', 'wait 100ms']);
  for (let second = 0; second < 4; second++) {
    await runAll(lab, ['wait 1s']);
    const served = sum(Object.values(trafficPicture(lab.world).stores), (store) => store.served);
    expect(served).toBe(lab.world.traffic.seconds.at(-1)?.done);
  }
});

test('a store that began to work within this second is not called idle', async () => {
  const lab = await labOf(7, TRAFFIC_CLUSTER);
  const workAfter = async (...lines: string[]) => {
    await runAll(lab, lines);
    const { heads } = overviewOn(TRAFFIC, lab.world, overviewOf(lab.world, lab.world.at));
    return heads.map(({ work }) => work?.[0]?.words).join(', ');
  };
  expect(await workAfter('wait 4s', 'load traffic 30/s')).toBe('idle, idle, idle');
  expect(await workAfter('wait 700ms')).toBe('starts copying, starts copying, starts serving');
  expect(await workAfter('wait 1s')).toBe('copying, copying, serving');
  expect(await workAfter('load stop', 'wait 3300ms', 'get ann', 'wait 300ms')).toBe(
    'idle, idle, nearly idle',
  );
});

test('writes that wait for a key and skipped requests are in the text form, with or without costs', async () => {
  const lab = await labOf(7, TRAFFIC_CLUSTER);
  const textAfter = async (...lines: string[]): Promise<string> => {
    await runAll(lab, lines);
    return trafficText(trafficPicture(lab.world)).join('\n');
  };
  const congestion = /skipped|wait for/;
  expect(await textAfter('wait 4s', 'load traffic 7/s --reads 100', 'wait 1s')).not.toMatch(
    congestion,
  );
  const hot = await textAfter('load traffic 60/s --keys one', 'wait 3s');
  expect(hot).toMatch(/^4\d a second skipped\. Clients skip/m);
  expect(hot).toMatch(/^S3: .*, [23]\d wait for ann$/m);
  expect(await textAfter('config set cpu.request-time 0', 'wait 1s')).toMatch(
    /^S3: [23]\d wait for ann$/m,
  );
  expect(await textAfter('load traffic 10/s --reads 100')).not.toContain('skipped');
});
