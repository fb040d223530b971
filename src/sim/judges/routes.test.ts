// Tests the invariant checker that PD's routes never go back to older information.

import { describe, expect, test } from 'vitest';
import { firstViolation, HandJournal } from '../../testing/fixtures/hand-journal.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import { WORLD } from '../record-id.ts';
import { routeMonotonic } from './routes.ts';

interface RegionReport {
  readonly id?: number;
  readonly version?: number;
  readonly confVer?: number;
  readonly term?: number;
  readonly range?: readonly [string, string];
}

/** A handwritten journal with helpers for PD's routes. */
class PdJournal extends HandJournal {
  #writes = 0;

  learnRegion({
    id = 1,
    version = 1,
    confVer = 1,
    term = 6,
    range = ['', ''],
  }: RegionReport): void {
    const [startKey, endKey] = range;
    const region: Region = { ...this.region, id, startKey, endKey, epoch: { confVer, version } };
    this.tell('pd1', { type: 'pd/region-learned', region, leader: this.peer('s1'), term });
    const write = { queue: 'kv', write: ++this.#writes } as const;
    this.tell('pd1', { type: 'disk/write-started', ...write, ops: 1, durableAt: 0 });
  }

  durable(): void {
    this.tell('pd1', { type: 'disk/durable', queue: 'kv', write: this.#writes });
  }

  restartPd(): void {
    this.tell(WORLD, { type: 'node/killed', node: 'pd1', why: 'command' });
  }
}

const violationIn = (journal: HandJournal) => firstViolation(routeMonotonic(), journal);

describe('PD’s routes', () => {
  test('may advance through splits, membership changes and elections', () => {
    const journal = new PdJournal();
    journal.learnRegion({});
    journal.learnRegion({ term: 7 });
    journal.learnRegion({ term: 7, confVer: 2 });
    journal.learnRegion({ id: 2, version: 2, range: ['m', ''] });
    journal.learnRegion({ version: 2, term: 8, range: ['', 'm'] });
    expect(violationIn(journal)).toBeNull();
  });

  test.each<RegionReport>([
    { version: 1, confVer: 4, term: 9 },
    { version: 4, confVer: 1, term: 9 },
    { version: 4, confVer: 4, term: 7 },
  ])('must not go back to an older report of the same Region: %o', (older) => {
    const journal = new PdJournal();
    journal.learnRegion({ version: 3, confVer: 3, term: 8 });
    journal.learnRegion(older);
    expect(violationIn(journal)).toMatchObject({
      judge: 'inv:route-monotonic',
      facts: { regions: [1, 1], before: [3, 3, 8] },
    });
    expect(violationIn(journal)?.witnesses).toHaveLength(2);
  });

  test('must not go back to a Region’s range from before its split', () => {
    const journal = new PdJournal();
    journal.learnRegion({});
    journal.learnRegion({ id: 2, version: 2, range: ['m', ''] });
    journal.learnRegion({ term: 9 });
    expect(violationIn(journal)?.text).toMatch(/2.*2.*1.*6.*1.*1.*1.*9/);
  });

  test('are not compared with a Region that an overlapping one has replaced', () => {
    const journal = new PdJournal();
    journal.learnRegion({ term: 9 });
    journal.learnRegion({ id: 2, version: 2, range: ['m', ''] });
    journal.learnRegion({ version: 2, term: 6, range: ['', 'm'] });
    expect(violationIn(journal)).toBeNull();
  });

  test('may lose terms and unpersisted changes in a power cut', () => {
    const journal = new PdJournal();
    journal.learnRegion({ term: 8 });
    journal.durable();
    journal.learnRegion({ version: 2, term: 8 });
    journal.restartPd();
    journal.learnRegion({ term: 6 });
    expect(violationIn(journal)).toBeNull();
  });

  test('must not lose persisted changes in a power cut', () => {
    const journal = new PdJournal();
    journal.learnRegion({ version: 2 });
    journal.durable();
    journal.restartPd();
    journal.learnRegion({});
    expect(violationIn(journal)?.facts).toMatchObject({ before: [2, 1, 0], now: [1, 1, 6] });
  });
});
