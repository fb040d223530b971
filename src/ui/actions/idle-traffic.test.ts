// Tests that endless client traffic stops by itself when nobody is using the page.

import { expect, onTestFinished, test, vi } from 'vitest';
import { fakePage } from '../../testing/harness/fakes/fake-page.ts';
import { replaceClock, wallClock } from '../clock/wall-clock.ts';
import { noticesNow } from '../platform/notices.ts';
import { WorldSource } from '../state/cluster/world-source.ts';
import { stopIdleTraffic } from './idle-traffic.ts';

test('only endless traffic and Requests stop, five minutes after a person or a program last acted', async () => {
  const page = new EventTarget();
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  let now = 0;
  replaceClock({ ...wallClock, now: () => now });
  const { session, lab, close } = await fakePage({ memory: 'blocked' });
  onTestFinished(close);
  stopIdleTraffic({ session, source: new WorldSource(session) });
  const runsAfter = async (minutes: number): Promise<boolean> => {
    now += minutes * 60_000;
    await session.run('wait 200ms');
    return session.state().playing;
  };
  for (const line of ['load uniform 5/s', 'load traffic 5/s for 600s']) {
    expect(await lab.run(line)).toMatchObject({ ok: true });
    expect(await runsAfter(6)).toBe(true);
  }
  await lab.run('load traffic 5/s');
  expect(await runsAfter(4)).toBe(true);
  page.dispatchEvent(new Event('keydown'));
  expect(await runsAfter(4)).toBe(true);
  await lab.run('put a 1');
  expect(await runsAfter(4)).toBe(true);
  expect(await runsAfter(1)).toBe(false);
  expect(noticesNow().at(-1)?.text).toMatch(/^Time stopped by itself/);
  await lab.play();
  expect(await runsAfter(0)).toBe(true);
  expect(noticesNow()).toEqual([]);
  for (const line of ['load stop', 'requests keys 2/s'])
    expect(await lab.run(line)).toMatchObject({ ok: true });
  expect(await runsAfter(0)).toBe(true);
  expect(await runsAfter(6)).toBe(false);
});
