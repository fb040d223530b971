// Tests that the picture's oracle notices errors, by planting them in the model of a run with a deposed leader and locks.

import { beforeAll, expect, test } from 'vitest';
import type { LogCell } from '../../../projections/pictures/cluster/card-log.ts';
import type { DrawnRange } from '../../../projections/pictures/cluster/cards.ts';
import { keepWorld } from '../../../projections/state/copy-on-write.ts';
import { labOf, runAll } from '../drivers/lab-of.ts';
import { PictureFindings } from './picture-findings.ts';
import { visitMoments, type DrawnCard, type Moment } from './picture-moments.ts';
import { compareMoment, pictureModelOf, type PictureModel } from './picture-oracle.ts';

type Planted = (model: PictureModel) => PictureModel;

const inCards =
  (change: (card: DrawnCard) => Partial<DrawnCard>): Planted =>
  (model) => ({ ...model, cards: model.cards.map((card) => ({ ...card, ...change(card) })) });

const inColumns =
  (change: (range: DrawnRange) => Partial<DrawnRange>): Planted =>
  (model) => ({ ...model, ranges: model.ranges.map((it) => ({ ...it, ...change(it) })) });

const inCells = (change: (cell: LogCell) => LogCell): Planted =>
  inCards(({ log }) => ({ log: log.map(change) }));

const moments: Moment[] = [];

beforeAll(async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 4s', 'put ann 1', 'wait 1s', 'partition s3,c1|s1,s2,c2,pd']);
  await runAll(lab, ['put ann 2', 'wait 4s', 'c2: put bob 3', 'wait 2s', 'heal', 'wait 2s']);
  await runAll(lab, ['kill s3', 'c2: begin', 'c2: put zoe 4', 'c2: commit', 'wait 4s']);
  await visitMoments(lab.conductor.recording(), 200_000, (moment) => {
    moments.push({ ...moment, world: keepWorld(moment.world) });
    return true;
  });
});

/** Returns the first difference, or an empty string if there is none. */
function firstFault(plant: Planted, among: readonly Moment[] = moments): string {
  const found = new PictureFindings();
  for (const moment of among) {
    compareMoment(found, moment, plant(pictureModelOf(moment.world)));
    if (found.faults.length > 0) break;
  }
  return found.faults[0] ?? '';
}

test('the picture itself has no fault', () => {
  expect(firstFault((model) => model)).toBe('');
});

const ERRORS: Record<string, Planted> = {
  'the indexes': inCards(({ log }) => ({ log: log.slice(0, -1) })),
  'the term of entry': inCells((it) => (it.isDisputed ? { ...it, term: 5 } : it)),
  'the state of entry': inCells((it) => (it.state === 'disk' ? { ...it, state: 'committed' } : it)),
  'the label of entry': inCells((it) => ({ ...it, label: it.label.replace('= 2', '= 1') })),
  'being disputed': inCells(({ isDisputed: _disputed, ...cell }) => cell),
  'being doomed': inCells((it) => ({ ...it, isDoomed: it.isDisputed === true })),
  'the commit line': inCards(({ log, commit }) => ({ commit: log.at(-1)?.index ?? commit })),
  'the term is': inCards(({ term, status }) => ({ term: status === 'down' ? term - 1 : term })),
  'the column’s term': inColumns(({ term }) => ({ term: Math.min(term, 6) })),
  'the rim is': inCards(({ rim }) => ({ rim: rim && { ...rim, left: rim.left + 1000 } })),
  'the rim’s share': inCards(({ rim }) => ({ rim: rim && { ...rim, share: 1 - rim.share } })),
  'the locked keys': inCards((it) => ({ lockedKeys: it.status === 'leader' ? it.lockedKeys : [] })),
  'the entries behind': inCards(({ behind }) => ({ behind: Math.min(1, behind) })),
  'the meter': inColumns(({ fill }) => ({ fill: fill && { ...fill, count: fill.count + 1 } })),
};

test.each(Object.entries(ERRORS))('it notices an error in “%s”', (what, plant) => {
  expect(firstFault(plant)).toContain(what);
});

test('it notices a picture that stays in the present while time is scrubbed backward', () => {
  const scrubbed = moments.filter(({ isScrubbed }) => isScrubbed);
  const stuck = scrubbed.map((moment) => ({ ...moment, world: scrubbed[0]!.world }));
  expect(firstFault((model) => model, stuck)).toContain('scrubbing backward');
});
