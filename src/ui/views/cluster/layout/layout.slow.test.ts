// Tests that the cluster picture fits many cluster shapes and screen sizes without overlap, and how its cards and lines
// move when the cluster changes.

import { expect, test } from 'vitest';
import { openRowsOf } from '../../../../projections/pictures/cluster/cards.ts';
import { favoringLeaders } from '../../../../projections/pictures/cluster/emphasis.ts';
import { overviewOf } from '../../../../projections/pictures/cluster/overview.ts';
import { bigFixture } from '../../../../testing/fixtures/cluster-fixtures.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { foldRecord } from '../../../../projections/fold/fold.ts';
import { newWorld, type World } from '../../../../projections/state/world.ts';
import { grown, overlaps, isWithin, type Box } from '../../../drawing/geometry.ts';
import { layoutCards, sharedSpace } from './cards-layout.ts';
import { planColumns, rowsThatFit } from './columns-layout.ts';
import { boxesAt, glideBetween, tileIds } from './glide.ts';
import { boxIn, idOf, type LayoutSpace } from './layout.ts';
import { moveLines } from '../parts/replica-moves.tsx';
import { requestLines, waitLines } from './client-lines.ts';
import { pictureLinesOf } from './lines.ts';
import { nextOpenRows } from './open-rows.ts';
import { planRing } from './ring-layout.ts';
import { routesOf } from './routes.ts';
import { spreadZones } from './zones-layout.ts';
import { sampled } from '../../../../testing/harness/whole-matrix.ts';

const DESK = { width: 1040, height: 624 };
const SIZES = [
  DESK,
  { width: 880, height: 444 },
  { width: 620, height: 240 },
  { width: 390, height: 480 },
];

function draw(
  world: World,
  room: LayoutSpace = DESK,
  region: number | null = null,
  favors = false,
) {
  const size = { ...room, spreadZones };
  const usual = overviewOf(world, world.at, region);
  const overview = favors ? favoringLeaders(usual) : usual;
  const open = overview.rows.slice(-rowsThatFit(overview, size)).map(({ startKey }) => startKey);
  const plan = planRing(overview, size) ?? planColumns(overview, size, overview.rows, open);
  const options = { ...sharedSpace(plan), open, chosen: [], inUse: [], detail: 'usual' as const };
  const opened = openRowsOf(world, world.at, options);
  const layout = layoutCards(plan, opened);
  return { overview, rows: opened.rows, layout, routes: routesOf(layout, opened.rows) };
}

function layoutProblemsOf(drawn: ReturnType<typeof draw>): string[] {
  const { plan, boxes, cards } = drawn.layout;
  const faults: string[] = [];
  const check = (what: string, inner: Box[], outer: Box) =>
    inner.forEach((box, i) => {
      if (!isWithin(box, grown(outer, 1))) faults.push(`${what} ${i} leaves its place`);
      if (Math.min(box.width, box.height) < 24) faults.push(`${what} ${i} is too small`);
      if (inner.slice(0, i).some((other) => overlaps(box, other)))
        faults.push(`${what} ${i} overlaps`);
    });
  const boxesOf = (ids: string[]) => ids.map((id) => boxIn(boxes, id));
  const whole = { x: 0, y: 0, width: plan.width, height: plan.height };
  const { clients, pd } = drawn.overview;
  const members = pd!.members.map(({ node }) => node);
  const planners = boxes.has(idOf.pd) ? [idOf.pd] : [...new Set([pd!.node, ...members])];
  check('node', boxesOf([...plan.stores, ...clients.map(({ node }) => node), ...planners]), whole);
  check('member', boxesOf(members), boxes.get(idOf.pd) ?? whole);
  drawn.overview.groups.forEach(({ stores, actors = [] }, i) => {
    const caption = boxes.get(idOf.zone(i));
    if (caption)
      check('resident', [caption, ...boxesOf([...stores, ...actors])], {
        ...caption,
        height: plan.height,
      });
  });
  for (const store of plan.stores)
    check(
      'card',
      boxesOf(cards.filter((it) => it.store === store).map(idOf.card)),
      boxIn(boxes, store),
    );
  for (const card of cards) check('tile', boxesOf(tileIds(card)), boxIn(boxes, idOf.card(card)));
  const labels = pictureLinesOf(drawn, null, [], { waitLines, moveLines, requestLines }).flatMap(
    ({ label }) => label ?? [],
  );
  check('label', [...labels, ...boxesOf(cards.map(idOf.card))], whole);
  if (cards.length === 0) faults.push('no card');
  return faults;
}

function checkEverySize(world: World, name: string) {
  for (const size of SIZES)
    for (const region of [null, 1]) {
      const drawn = draw(world, size, region);
      expect(layoutProblemsOf(drawn), `${name}, ${size.width} wide, Region ${region}`).toEqual([]);
      expect(
        layoutProblemsOf(draw(world, size, region, true)),
        `${name}, with wide leaders`,
      ).toEqual([]);
      if (size === DESK)
        expect(drawn.layout.plan, `${name} needs no scrolling`).toMatchObject(DESK);
    }
}

test.each(sampled([1, 4, 9], [1, 2, 3, 4, 5, 6, 7, 8, 9]))(
  '%i stores have room for everything',
  async (stores) => {
    const isCrowded = stores % 2 === 1;
    const settings = { 'pd.members': isCrowded ? 3 : 1, 'raftstore.hibernate-regions': true };
    const lab = await labOf(7, {
      stores: Math.min(stores, 7),
      clients: isCrowded ? 4 : 1,
      settings,
    });
    const names = Array.from({ length: stores }, (_, i) => `s${i + 1}`);
    const keys = Array.from({ length: 39 }, (_, i) => `k${i + 10}`);
    const split = (from: number, to: number) =>
      `operator add split-region r1 ${keys
        .slice(from, to)
        .map((key) => `--keys ${key}`)
        .join(' ')}`;
    await runAll(lab, ['wait 6s', ...names.slice(7).map((store) => `join ${store}`)]);
    for (const [regions, ...lines] of [
      [1, 'batch-put a 1 b 1 c 1 x 1 y 1 z 1'],
      [2, split(0, 1)],
      [5, split(1, 4)],
      [5, ...names.map((store, i) => `store label ${store} zone=z${i % 3}`)],
      [40, split(4, 39)],
      [40, 'begin', 'put ann 1', 'commit'],
      [40, 'isolate s1', `cut c1 s${stores}`],
    ] as const) {
      await runAll(lab, [...lines, 'wait 1500ms']);
      expect(Object.keys(lab.world.regions)).toHaveLength(regions);
      checkEverySize(lab.world, lines[0] ?? '');
    }
  },
);

test.each([3, 5, 7])(
  'a ring of %i has room for every detail, whole and in two sides',
  async (stores) => {
    const lab = await labOf(7, { stores });
    for (const line of ['batch-put a 1 b 1 c 1 x 1 y 1 z 1', 'isolate s1']) {
      await runAll(lab, [line, 'wait 4s']);
      for (const size of SIZES)
        for (const detail of ['plain', 'usual', 'logs', 'numbers'] as const)
          expect(
            layoutProblemsOf(draw(lab.world, { ...size, detail }, 1)),
            `${line}, ${size.width} wide, ${detail}`,
          ).toEqual([]);
    }
  },
);

test.each([
  [2, 1],
  [3, 1],
  [6, 3],
])('zones frame their nodes, with %i stores and %i PD members', async (stores, pds) => {
  const lab = await labOf(7, {
    stores,
    clients: 3,
    settings: { 'network.zones': 3, 'pd.members': pds },
  });
  await runAll(lab, ['wait 6s']);
  for (const line of [
    'batch-put a 1 b 1 c 1 x 1',
    'partition west|central,east',
    'heal',
    'join c4',
    'join s7',
  ]) {
    await runAll(lab, [line, 'wait 2s']);
    checkEverySize(lab.world, line);
    const { overview } = draw(lab.world);
    expect(overview).toMatchObject({ groupedBy: 'zone', faults: [] });
    expect(overview.zoneLinks?.slice(0, 3)).toMatchObject([
      { delay: 20_000, isCut: line.startsWith('partition') },
      { delay: 80_000, isCut: line.startsWith('partition') },
      { delay: 60_000, isCut: false },
    ]);
  }
});

test('300 Regions have room', () => {
  const world = newWorld();
  for (const record of bigFixture().records) foldRecord(world, record);
  checkEverySize(world, '300 Regions');
});

test('a card divides on the store that has applied a split, and the reverse animation joins it again', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 4s', 'batch-put ann 1 zoe 2', 'wait 1s']);
  const before = draw(lab.world).layout;
  await runAll(lab, ['split joe', 'wait until {regions().length == 2}']);
  const after = draw(lab.world).layout;
  const halves = after.cards.filter(({ parts }) => parts.length === 1);
  expect(after.cards.filter(({ notes }) => notes.includes('not split yet'))).toHaveLength(2);
  const whole = boxIn(
    before.boxes,
    idOf.card(before.cards.find((it) => it.store === halves[0]?.store)!),
  );
  const width = whole.width / 2;
  const sideBySide = [
    { ...whole, width },
    { ...whole, width, x: whole.x + width },
  ];
  const glide = glideBetween(before, after);
  expect(halves.map((half) => boxesAt(glide, 0).get(idOf.card(half)))).toEqual(sideBySide);
  expect(boxesAt(glide, 1)).toEqual(after.boxes);
  for (const part of [0, 0.3, 0.7])
    for (const card of after.cards) {
      const boxes = boxesAt(glide, part);
      expect(
        tileIds(card).map((id) => isWithin(boxIn(boxes, id), boxIn(boxes, idOf.card(card)))),
      ).not.toContain(false);
    }
  const back = glideBetween(after, before);
  expect(back.leaving.map((half) => boxesAt(back, 1).get(idOf.card(half)))).toEqual(sideBySide);
});

test('an event does not close a row that is new or under the pointer, but the user’s choice does', () => {
  const requests = {
    rows: ['a', 'b', 'c'],
    maxOpen: 1,
    chosen: [],
    eventful: ['b'],
    isFrozen: false,
  };
  const open = (isNew: boolean, more = {}) => [
    ...nextOpenRows(new Map([['a', isNew]]), { ...requests, ...more }),
  ];
  expect(open(false)).toEqual([['b', true]]);
  expect(open(true)).toEqual([['a', true]]);
  expect(open(false, { isFrozen: true })).toEqual([['a', false]]);
  expect(open(true, { chosen: ['c'] })).toEqual([['c', true]]);
});

test('the three keys of a first visit do not cross each other in a split', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 4s', 'batch-put ann 1 bob 2 joe 3', 'wait 1s']);
  const before = draw(lab.world).layout;
  await runAll(lab, ['split bob', 'wait 1s']);
  const after = draw(lab.world).layout;
  const boxes = boxesAt(glideBetween(before, after), 0.4);
  const [bob, joe] = tileIds(after.cards.at(-1)!).map((id) => boxIn(boxes, id));
  expect(overlaps(bob!, joe!)).toBe(false);
});

test.each([
  ['transfer-leader r1 s1', [1]],
  ['kill s3', [1]],
  ['isolate s3', []],
  ['pause s3', []],
])(
  'the leader’s mark does not glide across a cut, or away from a store that still leads: %s',
  async (line, ids) => {
    const lab = await labOf();
    await runAll(lab, ['wait 4s']);
    const before = draw(lab.world).layout;
    await runAll(lab, [line, "wait until {leader() && leader() != 's3'}"]);
    expect(glideBetween(before, draw(lab.world).layout).elected).toEqual(ids);
  },
);

test('a client’s line leads to the store that it asked last, and never across a partition', async () => {
  const lab = await labOf(7, { clients: 2 });
  const linesAfter = async (...lines: string[]) => {
    await runAll(lab, lines);
    return requestLines(draw(lab.world, DESK, 1)).map(({ id, mark }) => `${id} ${mark}`);
  };
  expect(await linesAfter('wait 4s', 'put ann 1', 'wait 1s')).toContain('c1-s3 link');
  expect(await linesAfter('transfer-leader r1 s1', 'wait 1s')).toEqual([
    'c1-s3 link',
    'c2-s1 link',
  ]);
  expect(await linesAfter('kill s3')).toContain('c1-s3 link-down');
  expect(await linesAfter('restart s3', 'wait 1s', 'get ann', 'wait 1s')).toContain('c1-s1 link');
  const apart = ['c1-s1 link', expect.stringMatching(/^c2-s[23] link$/)];
  expect(await linesAfter('partition s1,c1|s2,s3,c2,pd')).toEqual(apart);
  expect(await linesAfter('wait 5s')).toEqual(apart);
});
