// Tests the narrator on a new user's cluster. An oracle checks every headline against the journal.

// @ci
import { expect, test } from 'vitest';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import {
  listener,
  narrationText,
  type TimedNarration,
  type NarrationListener,
} from '../../../testing/harness/drivers/listener.ts';
import { microsOf } from '../../../tikv/config.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';
import { leaderOfKey } from '../../topics/transactions/key-lookup.ts';
import { storyOf } from '../story/story.ts';
import { narrate } from './narrate.ts';
import type { Claim } from './narration.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';

const isLocked = ({ kind }: TimedNarration): boolean => kind === 'locked';

/** Checks that each headline stays up for at least one network hop and that none repeats. Returns the last one. */
function expectHeadlines(
  { lab, problems }: NarrationListener,
  headlines: readonly TimedNarration[],
  kinds: string,
): string {
  const { settings } = lab.world;
  const hop = microsOf(settings['network.latency'] - settings['network.jitter']);
  expect(headlines.map(({ kind }) => kind).join(' ')).toMatch(RegExp(`^${kinds}$`));
  expect(
    headlines
      .filter(({ at }, i) => (headlines[i + 1]?.at ?? Infinity) - at < hop)
      .map(narrationText),
  ).toEqual([]);
  expect(headlines.filter(({ then }) => (then?.length ?? 0) > 130)).toEqual([]);
  expect(problems).toEqual([]);
  return narrationText(headlines.at(-1));
}

test.each(sampled([1], [1, 2, 3]))(
  'the tour takes few headlines, and each step’s final one stays up (seed %i)',
  async (seed) => {
    const session = await listener(seed);
    const { lab, hear } = session;
    const story = async (lines: string[], kinds: string): Promise<string> => {
      const ending = expectHeadlines(session, await hear(lines), kinds);
      expect(narrationText((await hear(['wait 20s']))[0])).toBe(ending);
      return ending;
    };
    expect(await story([], 'calm')).toBe('Three computers keep the same data. / null');
    const first = leaderOf(lab.world, 1)?.store ?? '';
    expect(await story(['try kill'], 'leader-out electing taken-over')).toMatch(
      /^Nothing is lost\. \/ The stores had no leader for .*s\. S\d took over/,
    );
    await runAll(lab, [`restart ${first}`, 'config set schedule.leader-schedule-limit 0']);
    const request = { type: 'put', key: 'zoe', value: '100', space: 'txn' } as const;
    await lab.give({ type: 'request', client: 'c1', request }, { mark: { continues: true } });
    expect(await story([], 'timestamp (sending )+copying written')).toMatch(
      /^A write counts once most disks have it\. \/ c1 wrote zoe = 100\. S.* had saved it/,
    );
    expect(await story(['try split joe'], 'split-asked splitting moving split')).toMatch(
      /^Two Regions, both led by S\d\. \/ A Region is a range of keys/,
    );
    const order = { type: 'transfer-leader', region: 1001, store: Number(first.slice(1)) } as const;
    await lab.give({ type: 'pd', request: order }, { mark: { continues: true } });
    expect(await story([], 'moving split')).toMatch(/^Two Regions, each with its own leader\./);
    expect(
      expectHeadlines(
        session,
        await hear(['try move 30 ann zoe'], isLocked),
        'reading locking locked',
      ),
    ).toMatch(/^Both keys are locked\. \/ Transaction A’s locks are saved on most stores/);
    const [death] = await hear([`kill ${leaderOfKey(lab.world, 'zoe')}`], () => true);
    expect(narrationText(death)).toBe(
      'zoe’s leader died. / The lock is in the log, so the next leader has it.',
    );
    expect(await story([], 'key-leader-out safe resumed finished')).toMatch(
      /^Both changed\. No money is lost\. \/ S\d had the lock too/,
    );
  },
);

test('every other action is narrated to completion', async () => {
  const session = await listener(2);
  const story = async (line: string, kinds: string): Promise<string> =>
    expectHeadlines(session, await session.hear([line]), kinds);
  expect(await story('try store', 'joined joined')).toMatch(/^S4 stays empty .* more Regions/);
  expect(await story('try conflict', 'racing lock-wait starting-over both-finished')).toMatch(
    /^Both transfers went through\. \/ They had a conflict over \w+, so c\d started over/,
  );
  await story('try write', 'timestamp (sending )+copying written');
  await runAll(session.lab, ['load append 10/s for 10s', 'wait 25s']);
  expect(await story('try store', 'joined( moving)+ filled')).toMatch(/^S5 now keeps/);
  await story('kill s1', 'leader-out electing taken-over');
  await runAll(session.lab, ['put a 1 --raw', 'wait 1s']);
  await story('restart s1', '(returning )+back');
});

test('the final headline of a second split stays up while PD moves a leader', async () => {
  const session = await listener(2);
  await runAll(session.lab, ['try write', 'wait 1s', 'try split', 'wait 8s']);
  const end = session.lab.conductor.now + 4e6;
  const headlines = await session.hear(['try split'], ({ at }) => at > end);
  expectHeadlines(session, headlines, 'split-asked splitting moving split');
  expect(session.lab.world.history.at(-1)?.type).toBe('leader-moves');
});

test('a reload in the middle of a transfer leaves its locks to the next reader', async () => {
  const { lab, hear, problems } = await listener(2);
  await hear(['try move 30 ann bob'], isLocked);
  await lab.give({ type: 'power-cut', kept: [] });
  expect((await hear(['wait 5s']))[0]?.what).toBe('c1 lost power and left ann and bob locked.');
  expect((await hear(['read ann bob'])).at(-1)?.what).toBe('c1 undid what A left behind.');
  expect(problems).toEqual([]);
});

const MOVED = ['join s4', 'wait 1s', 'operator add transfer-peer 1 1 4', 'wait 3s'];
const SPLIT = ['split m', 'wait 2s', ...MOVED];

test.each([
  [MOVED, 'Three of four computers keep the same data.'],
  [SPLIT, 'Four computers share two Regions.'],
])('after %j and a reload: %s', async (lines, headline) => {
  const { lab, hear } = await listener(2);
  await runAll(lab, lines);
  await lab.give({ type: 'power-cut', kept: [] });
  expect((await hear([])).at(-1)?.what).toBe(headline);
});

test.each([
  [[...SPLIT, 'kill s2', 'kill s3'], /^(Region 1 has|Two Regions have) stopped\./],
  [['pause s1', 'pause s2'], /S1 and S2 are paused/],
  [['isolate s1', 'wait 4s'], /^S1 is cut off/],
  [['kill s2', 'isolate s1'], /S1 is cut off and S2 is down/],
  [['kill s1', 'kill s2'], /^Two of three are down/],
  [['destroy s1', 'kill s2'], /S1 is destroyed and S2 is down/],
  [['mutate M20 on', 'try kill'], /^A new leader has taken over/],
  [['kill s1', 'wait 1s', 'restart s1'], /^All computers are back/],
])('%j ends with %s', async (lines, ending) => {
  const { hear, problems } = await listener(2);
  expect(narrationText((await hear(lines)).at(-1))).toMatch(ending);
  expect(problems).toEqual([]);
});

test('the oracle catches false claims and outdated headlines', async () => {
  const { lab, hear, oracle } = await listener(2);
  await hear(['try move 30 ann bob'], ({ kind }) => kind === 'locking');
  const { at, transactions } = lab.world;
  const narration = narrate(lab.world, at);
  const startTs = transactions.list.at(-1)?.startTs ?? 0;
  const lies: Claim[] = [
    { type: 'key', startTs, key: 'ann', is: 'locked' },
    { type: 'txn', startTs, is: 'committed' },
    { type: 'txn', startTs, is: 'balanced' },
    { type: 'met', startTs, key: 'ann', holder: 1 },
    { type: 'node', node: 's1', is: 'out' },
    { type: 'died', node: 'c1', since: 0 },
    { type: 'leads', store: 's3', region: 1 },
    { type: 'region', region: 1, is: 'vacant' },
    { type: 'regions', count: 2 },
    { type: 'entry', region: 1, index: 99, savedBy: ['s1'] },
    { type: 'inherited', region: 1, store: 's4', from: 's2' },
    { type: 'event', event: 'splits', at },
    { type: 'pd-out' },
  ];
  expect(oracle.check(narration, at)).toEqual([]);
  expect(oracle.check({ ...narration, claims: lies }, at)).toHaveLength(lies.length);
  expect(oracle.check({ ...narration, claims: [] }, at)).toHaveLength(1);
  expect(oracle.check({ ...narration, kind: 'locked' }, at)).toHaveLength(1);
  await hear([]);
  expect(oracle.check(narration, lab.world.at)).not.toEqual([]);
});

test('data lost in a recovery takes priority over the last action', async () => {
  const { lab, hear } = await listener(1);
  const lost = [
    'isolate s3',
    'wait 4s',
    'put ann 1',
    'wait 8s',
    'destroy s1',
    'destroy s2',
    'heal',
  ];
  const headlines = await hear([
    ...lost,
    'wait 20s',
    'unsafe remove-failed-stores 1,2',
    'wait 30s',
  ]);
  expect(headlines.at(-1)?.kind).toBe('data-lost');
  // The activity log must not claim that the abandoned store was drained.
  expect(storyOf(lab.world).map(({ text }) => text)).toContain('S1 has left the cluster for good.');
});

test('a destroyed leader is not described as merely down', async () => {
  const { lab, hear } = await listener(2);
  const [first] = await hear([`destroy ${leaderOf(lab.world, 1)?.store}`], () => true);
  expect(first?.what).toMatch(/^S\d is destroyed/);
});
