// Tests a deterministic demo of four clicks in the Traffic view, whose captions quote the cluster's real measurements.

import { Demo } from '../../src/package/demo.ts';
import { expect, freshTest as test } from '../support/test.ts';

const CLICKS = [
  { button: 'More traffic', time: '8s', subject: 'One leader does' },
  { button: 'Split the data', time: '15s', subject: 'Six Regions on three stores do' },
  { button: 'Add three stores', time: '30s', subject: 'Six stores do' },
  { button: 'Try growing keys', time: '8s', subject: 'With growing keys, they do only' },
];

test('throughput scales until the keys become sequential, and every run is identical', async ({
  page,
  baseURL,
}) => {
  const play = async () => {
    const demo = new Demo(page, baseURL!, Infinity);
    await demo.open('?traffic&present=0', { exact: true, edition: 5 });
    await demo.chapter('Why TiKV has Regions');
    await demo.wait('7s');
    const rates: number[] = [];
    for (const { button, time, subject } of CLICKS) {
      await demo.click(button);
      await demo.wait(time);
      const done = Math.round(Number(await demo.value('traffic().done')));
      rates.push(done);
      await demo.say(`${subject} ${done} writes a second.`);
    }
    return { rates, hash: await demo.hash() };
  };
  const first = await play();
  const [alone = 0, split = 0, scaled = 0, growing = 0] = first.rates;
  expect(split).toBeGreaterThan(1.2 * alone);
  expect(scaled).toBeGreaterThan(1.8 * alone);
  expect(growing).toBeLessThan(1.1 * alone);
  expect(await play()).toEqual(first);
});
