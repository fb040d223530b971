// Tests the narration that a new user sees in the Traffic view, and where its suggested steps lead. `LOOM_SEEDS` sets the
// number of four-click sessions.

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { narrationText } from '../../../testing/harness/drivers/listener.ts';
import { trafficDriver } from '../../../testing/harness/drivers/traffic-driver.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import type { Bottleneck } from '../../state/bottleneck.ts';
import { trafficLoad } from '../../topics/traffic/loads.ts';
import { storyOf } from '../story/story.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';

const SEEDS = Number(process.env['LOOM_SEEDS'] ?? sampled(2, 10));

const CLICKS = [
  ['More traffic', 'One leader cannot keep up.', 'You raised the traffic.'],
  ['Split the data', 'Every store copies every write.', 'You split the data.'],
  ['Add three stores', 'Six stores share the work.', 'You added three stores.'],
  ['Try growing keys', 'Every new key lands in the last Region.', 'You switched to growing keys.'],
] as const;

test.each(Array.from({ length: SEEDS }, (_, place) => place + 1))(
  'four clicks lead to four stable headlines with seed %i',
  async (seed) => {
    const { lab, step, narration, watch, problems } = await trafficDriver(seed);
    await watch(3 + (seed % 7) / 4);
    expect(narration().what).toBe('The cluster keeps up.');
    for (const [label, what] of CLICKS) {
      expect(step()?.label).toBe(label);
      await runAll(lab, [must(step(), 'a step').line]);
      await watch(15, () => step() !== null);
      expect(await watch(8)).toMatchObject([{ what }]);
    }
    const rows = storyOf(lab.world).toReversed();
    expect(rows.flatMap(({ own, text }) => (own.length > 0 ? text : []))).toEqual([
      'You started the traffic.',
      ...CLICKS.map(([, , row]) => row),
    ]);
    expect(rows.map(({ text }) => text).join(' ')).toMatch(
      /S\d reached its limit.*All three stores are at their limit.*keeps up again.*reached its limit/,
    );
    expect(rows.length).toBeLessThan(20);
    expect(problems.slice(0, 3)).toEqual([]);
  },
);

test('after a reload, the headline stays with the traffic', async () => {
  const { lab, narration, watch } = await trafficDriver(1);
  await watch(4);
  const { client, load } = must(trafficLoad(lab.world), 'the traffic');
  await lab.give({ type: 'power-cut', kept: [] });
  if (trafficLoad(lab.world) === null)
    await lab.give({ type: 'load', client, load }, { mark: { role: 'setup' } });
  for (let i = 0; i < 24; i++) {
    await lab.pass(250_000);
    expect(narration().kind).not.toBe('calm');
  }
});

const MORE = 'load traffic 100/s';
const NEXT = 'next';

// In each script, a number means waiting that many seconds.
test.each([
  [
    [MORE, 4, 'try grow', 5],
    /More stores did not help.*S4, S5 and S6 have nothing to do/,
    'Split the data',
  ],
  [[`${MORE} --keys growing`, 4], /last Region/, 'Split and scatter the keys'],
  [[`${MORE} --keys one`, 4], /cannot be split.*latch/, 'Scatter the keys'],
  [
    [`${MORE} --keys one --reads 100`, 4, NEXT, 4, NEXT, 4],
    /cannot be split(?!.*latch).*Followers share.*up from 50.*their limit too/,
    'Less traffic',
  ],
  [['load traffic 200/s --reads 100', 'try divide', 9], /A read is not copied/, 'Add three stores'],
  [
    ['try divide', 'try grow', 12, 'load traffic 200/s', 4],
    /Every store is busy.*must still copy/,
    'Add three stores',
  ],
  [
    [
      'config set schedule.leader-schedule-limit 0',
      'config set schedule.hot-region-schedule-limit 0',
      'try divide',
      3,
      MORE,
      8,
    ],
    /unevenly spread.*leads 6/,
    'Move a leader',
  ],
  [
    ['lag c1 600ms', MORE, 8],
    /network holds requests up.*c1’s slow links|slow link c1–S\d/,
    'Repair',
  ],
  [
    ['disk s1 slow 600ms', 'disk s2 slow 600ms', 'disk s3 slow 600ms', MORE, 8],
    /Slow disks.*disks of S/,
    'Repair',
  ],
  [
    [`${MORE} --reads 30 --path any`, 6],
    /^(?!.*limit too).*only the leader, S\d, takes writes/,
    'Split the data',
  ],
  [
    ['config set cpu.request-time 200', `${MORE} --reads 100`, 14],
    /^(?!.*about 0).*requests time out/,
    'Split the data',
  ],
  [['lag c1 200ms', 8], /keeps up.*takes longer, because of c1’s slow links/, 'More traffic'],
  [
    [
      'disk s1 slow 200ms',
      'disk s2 slow 200ms',
      'disk s3 slow 200ms',
      'load traffic 30/s --keys one',
      9,
      NEXT,
      12,
    ],
    /holds the latch longer because of the slow disks.*keeps up.*up from.*takes longer, because of the slow disks/,
    'More traffic',
  ],
  [['config set cpu.queue-limit 1', MORE, 8], /queue is too short/, 'Lengthen the queues'],
  [
    ['scheduler add evict-leader s1', 'try divide', 12, 'load traffic 130/s --reads 100', 9],
    /unevenly spread.*evict-leader-scheduler keeps leaders away from S1/,
    'Let S1 lead again',
  ],
  [['config set cpu.queue-limit 10', MORE, 7], /ServerIsBusy/, 'Split the data'],
  [['config set split.qps-threshold 30', `${MORE} --reads 100`, 13], /split by itself/, null],
  [[4, 'try kill', 9], /is down.*Nothing is lost.*keeps up without.*It fell to/, 'Bring'],
  [[4, 'pause LEADER', 3], /is paused.*Requests still go to/, 'Bring'],
  [[4, 'isolate LEADER', 12], /is cut off.*keeps up without/, 'Heal'],
  [[4, 'try write', 6], /c2 wrote.*The cluster keeps up/, 'More traffic'],
  [[2, 'load stop', 1], /has stopped/, 'Start the traffic'],
  [['load traffic 30/s for 2s', 4], /has stopped/, 'Start the traffic'],
  [[2, 'kill c1', 1, NEXT, 1], /has stopped. \/ c1 is down/, 'Start the traffic'],
])('%j is narrated as %s', async (clicks, words, label) => {
  const { lab, step, watch, problems } = await trafficDriver(1);
  const leader = must(leaderOf(lab.world, 1), 'a leader').store;
  const heard = [];
  for (const click of clicks)
    if (typeof click === 'number') heard.push(...(await watch(click)));
    else
      await runAll(lab, [
        click === NEXT ? must(step(), 'a step').line : click.replace('LEADER', leader),
      ]);
  expect(heard.map(narrationText).join(' ')).toMatch(words);
  expect(step()?.label ?? null).toEqual(label && expect.stringContaining(label));
  expect(lab.world.history.filter(({ type }) => type === 'load')).toEqual([]);
  expect(problems.slice(0, 3)).toEqual([]);
});

test('undo restores the earlier traffic', async () => {
  const { lab } = await trafficDriver(1);
  await runAll(lab, [MORE, 'wait 100ms', 'load stop', 'wait 100ms']);
  for (const rate of [100, 30, undefined]) {
    await runAll(lab, ['undo', 'wait 100ms']);
    expect(trafficLoad(lab.world)?.load.rate).toBe(rate);
  }
});

test('the oracle rejects a wrong number, window or limit', async () => {
  const { lab, watch, oracle } = await trafficDriver(1);
  await runAll(lab, ['wait 3s', MORE]);
  await watch(4);
  const { held } = must(lab.world.verdict, 'a verdict');
  const store = must(held.full[0], 'a full store');
  const lies: Partial<Bottleneck>[] = [
    { done: held.done + 1 },
    { seconds: 5 },
    { full: [] },
    { limit: { type: 'outage', regions: [1], silent: [] } },
    { limit: { type: 'replicas-full', region: 1 } },
    { limit: { type: 'slowed', disks: [store], links: [] } },
    { limit: { type: 'short-queue', store } },
    ...(['keeps-up', 'moving', 'copying', 'all-full'] as const).map((type) => ({
      limit: { type },
    })),
    ...(['last-region', 'one-key', 'latch', 'leader-writes', 'hot-region'] as const).map(
      (type) => ({
        limit: { type, store, region: 1 },
      }),
    ),
  ];
  expect(
    [{}, ...lies].filter((lie) => oracle.traffic.check({ ...held, ...lie }).length === 0),
  ).toEqual([{}]);
});
