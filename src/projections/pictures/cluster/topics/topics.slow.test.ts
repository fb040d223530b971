// Tests the `splits`, `locks`, `zones`, `stores` and `reads` pictures at each step of their lessons.

// @ci
import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import type { ClusterLab } from '../../../../lab/lab.ts';
import { firstSplit } from '../../../../lessons/scenes/first-split.ts';
import { followerRead } from '../../../../lessons/scenes/follower-read.ts';
import { newLeaderRead } from '../../../../lessons/scenes/new-leader-read.ts';
import { threeZones } from '../../../../lessons/scenes/three-zones.ts';
import { txnAsyncRecovery } from '../../../../lessons/scenes/txn-async-recovery.ts';
import { txnTwoKeys } from '../../../../lessons/scenes/txn-two-keys.ts';
import { changedPast } from '../../../../lessons/stories/changed-past.ts';
import { bankOf } from '../../../topics/bank/bank.ts';
import { wrongTotal } from '../../../topics/bank/totals.ts';
import type { FigureVerdict } from '../../figures/kit/figure.ts';
import { LOGS } from '../../figures/logs/logs-figure.ts';
import { readSteps } from '../../figures/logs/read-words.ts';
import { cardsOf } from '../cards.ts';
import { clientCard } from '../client-card.ts';
import { overviewOf } from '../overview.ts';
import { topicOf } from './all.ts';
import { overviewOn, cardsOn } from './topic.ts';
import type { Scene } from '../../../../scenes/scene-format.ts';
import { figureRequestOf, shownParts } from '../../../../scenes/scene-picture.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { pictures } from '../../../../testing/harness/drivers/figure-runs.ts';

const textOf = ({ parts }: FigureVerdict): string => parts.map(({ text }) => text).join('');

function clusterPictureOf({ world }: ClusterLab, { picture }: Scene) {
  const topic = must(topicOf(picture), 'a topic');
  const overview = overviewOn(topic, world, overviewOf(world, world.at));
  const options = {
    capacityOf: () => ({ tiles: 60, cells: 3 }),
    chosen: [],
    inUse: [],
    detail: 'usual',
  } as const;
  const { ranges, cards } = cardsOn(topic, world, world.at, cardsOf(world, world.at, options));
  const tiles = cards
    .filter(({ status }) => status === 'leader')
    .flatMap(({ parts }) => parts.flatMap((part) => part.tiles));
  return {
    ...overview,
    ranges,
    cards,
    tiles,
    verdict: topic.verdict && textOf(topic.verdict(world)),
  };
}

function logsFigureOf(lab: ClusterLab, scene: Scene) {
  const facts = LOGS.facts(lab.figureRun(), figureRequestOf(shownParts(scene, undefined), [], 1));
  const read = must(facts.read, 'a read');
  const steps = readSteps(read);
  const waits = steps.filter(({ state }) => state === 'waiting').map(({ text }) => text);
  return { ...read, steps, waits, columns: facts.columns, verdict: textOf(LOGS.verdict(facts)) };
}

test('the first split shows the Region’s size, the split key, and who knows of the split', async () => {
  const script = [
    ...firstSplit.script.slice(0, 2),
    { id: 'first-cut', until: "seen('raftstore/region-split')", say: 'One store has split.' },
    ...firstSplit.script.slice(2),
    { id: 'read', do: ['get abe'], until: 'ops().every(o => o.ended)', say: 'c1 has read.' },
  ];
  const after = await pictures({ ...firstSplit, script }, clusterPictureOf);
  expect(after('too-large').ranges).toMatchObject([{ fill: { count: 30, limit: 24 } }]);
  const cuts = (step: string) => after(step).tiles.filter(({ isAfterSplit }) => isAfterSplit);
  expect(['one', 'too-large', 'first-cut'].map(cuts)).toMatchObject([[], [{ key: 'dee' }], []]);
  expect([after('first-cut').cards.length, after('all-cut').cards.length]).toEqual([4, 6]);
  expect(after('all-cut').clients[0]?.steps).toMatchObject([
    { words: 'Region 1: all keys', state: 'running' },
  ]);
  expect(after('read').clients[0]?.steps.map(({ words }) => words)).toEqual([
    'Region 1001: before dee',
    'Region 1: from dee on',
  ]);
});

test('an async commit’s locks determine its outcome and timestamp', async () => {
  const after = await pictures(txnAsyncRecovery, clusterPictureOf);
  const kinds = (step: string) => after(step).tiles.map(({ print }) => print?.kind);
  const checks = (step: string) => after(step).tiles.map(({ check }) => check);
  expect(kinds('two-locks')).toEqual(['lock', 'lock', 'none']);
  expect(after('checks').tiles[0]?.print?.lines.map(([words]) => words)).toEqual([
    'expired · primary, lists bob, eve',
    'min_commit_ts 10½',
  ]);
  expect(after('checks').clients.map(({ steps }) => steps.map(({ words }) => words))).toEqual([
    ['Prewrote 3 of 3 keys', 'Sent no commit'],
    ['Found 3 of 3 locks', 'So it is committed'],
  ]);
  expect(checks('dies')).toEqual([null, null, null]);
  expect(checks('checks')).toEqual(Array(3).fill('c2 found the lock'));
  expect(kinds('undone')).toEqual(Array(3).fill('rollback'));
  expect(checks('undone').at(-1)).toBe('c2 found no lock');
  expect(after('undone').tiles.map(({ value }) => value)).toEqual(['80', '110', '110']);
});

test('zones are grouped by their delays, with or without labels', async () => {
  const after = await pictures(threeZones, clusterPictureOf);
  for (const step of ['distances', 'labels', 'spread'])
    expect(after(step)).toMatchObject({
      zoneLinks: [{ delay: 20_000 }, { delay: 80_000 }],
      groups: [{ stores: ['s1', 's2'] }, { stores: ['s3', 's4'] }, { stores: ['s5'] }],
      faults: [],
    });
  expect(after('spread').groups.map(({ captions }) => captions[0]?.replaceAll(/\s/g, ' '))).toEqual(
    ['Zone z1', 'Zone z2 · 20 ms from S1', 'Zone z3 · 80 ms from S1'],
  );
  expect(after('distances').verdict).toContain('One zone holds 2 of 3 replicas');
  expect(after('nearest').verdict).toMatch(/S1 and S3 are the nearest majority: 20\sms there/);
  expect(after('zone-lost').verdict).toMatch(/S1 and S5 are the nearest majority: 80\sms there/);
});

test('a read at a new leader waits for the empty entry', async () => {
  const after = await pictures(newLeaderRead, logsFigureOf);
  expect(after('two').stores.map(({ value }) => value)).toEqual(['2', '1', '1']);
  expect(after('waits').stores[1]).toMatchObject({ commit: 7, applied: 7 });
  expect(after('waits').columns.at(-1)?.cells).toMatchObject([
    null,
    { kind: 'disk' },
    { kind: 'held' },
  ]);
  expect(after('waits').waits).toEqual(['S2 has not yet committed any entry of its term, 7']);
  expect(after('served').steps.at(-1)?.text).toBe('c1 gets its answer: 2');
});

test('a read at a follower waits for the read index', async () => {
  const after = await pictures(followerRead, logsFigureOf);
  expect(after('asks')).toMatchObject({ attempt: { store: 's3', readIndex: 8 }, waits: [] });
  expect(after('waits').waits).toEqual(['S3 has applied up to 7, and waits for entry 8']);
  expect(after('waits').verdict).toBe(
    'The stores’ data differs: ann = 2 on S1 and S2, ann = 1 on S3.',
  );
  expect(after('served').verdict).toBe('S3 answered the read from its own data.');
});

test('a client that has its answer is not drawn as waiting', async () => {
  const answeredStep = {
    id: 'told',
    do: ['hold kv-commit from c1'],
    until: 'op(5).ended',
    say: 'Look.',
  };
  const scene = { ...txnTwoKeys, script: [...txnTwoKeys.script.slice(0, 4), answeredStep] };
  const after = await pictures(scene, ({ world }) => clientCard(world, 'c1', world.at));
  const writer = after('told');
  expect(writer).toMatchObject({ doing: 'was told “committed”', waits: [] });
  expect(writer.steps.at(-1)?.words).toBe('Commit bob: in the background');
});

test('a reader’s own total is drawn only when it is wrong', async () => {
  const total = ({ world }: ClusterLab) =>
    wrongTotal(world, bankOf(world, world.at, ['ann', 'bob']));
  const story = await pictures(changedPast.scene, total);
  expect(story('commit')).toBeNull();
  expect(story('half')).toEqual({ client: 'c2', sum: '100 + 130 = 230' });
  expect((await pictures(txnTwoKeys, total))('total')).toBeNull();
});

test('stores count their keys, and a finished move stays for a moment', async () => {
  const lab = await labOf(7, {
    stores: 4,
    settings: { 'replication.max-replicas': 3, 'schedule.region-schedule-limit': 0 },
  });
  const shown = () => overviewOn(topicOf('stores'), lab.world, overviewOf(lab.world, lab.world.at));
  await runAll(lab, ['wait 4s', 'put ann 1', 'split joe', 'wait 2s']);
  const options = {
    capacityOf: () => ({ tiles: 0, cells: 0 }),
    chosen: [],
    inUse: [],
    detail: 'usual',
  } as const;
  const { cards } = cardsOn(
    topicOf('stores'),
    lab.world,
    lab.world.at,
    cardsOf(lab.world, lab.world.at, options),
  );
  const amounts = cards.filter(({ store }) => store === 's1').map(({ amount }) => amount?.words);
  expect(amounts).toEqual(['1 key', 'no keys']);
  expect(shown().remarks).toEqual({});
  await runAll(lab, [
    'operator add transfer-peer r1 s1 s4',
    "wait until {store('s1').regions.length == 1}",
  ]);
  expect(shown().moves).toEqual([{ region: 1, from: 's1', to: 's4' }]);
});
