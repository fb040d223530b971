// Tests `LookBack`, which shows the cluster as it was at an earlier moment.

import { beforeEach, describe, expect, test } from 'vitest';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { recordsBeforeStep } from '../../../projections/fold/whole-steps.ts';
import { listRecord, newEventList } from '../../../projections/explanations/events/event-list.ts';
import { newWorld } from '../../../projections/state/world.ts';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import type { Session, SessionState } from '../../../browser/protocol/session-types.ts';
import { staticSession } from '../../app/static-page.ts';
import { LookBack, newestLines } from './look-back.ts';

const { records } = ringFixture();
const NOW = 13_705_000;

function lookingAt(state: Partial<SessionState> = {}) {
  const session: Session = staticSession({ records, at: NOW, state });
  let changes = 0;
  return { lookBack: new LookBack(session, () => changes++), changes: () => changes };
}

describe('looking back', () => {
  let { lookBack, changes } = lookingAt();
  beforeEach(() => ({ lookBack, changes } = lookingAt()));

  test('to an instant shows everything up to that instant, and nothing after it', () => {
    lookBack.to(12_528_578);
    expect(lookBack.looking).toBeNull();
    lookBack.frame(0);
    expect(lookBack.looking).toMatchObject({ at: 12_528_578, replaying: false });
    expect(lookBack.looking?.world.nodes['s1']?.status).toBe('down');
    lookBack.to(12_528_577);
    lookBack.frame(16);
    expect(lookBack.looking?.world.nodes['s1']?.status).toBe('up');
    expect(changes()).toBe(2);
  });

  test('rebuilds the world once per frame, however many times the playhead moved', () => {
    for (let at = 13_000_000; at > 12_000_000; at -= 1000) lookBack.to(at);
    lookBack.frame(0);
    lookBack.frame(16);
    expect(changes()).toBe(1);
  });

  test('lists only the events that had happened by then', () => {
    const list = newEventList();
    const world = newWorld();
    for (const record of records) {
      listRecord(list, world, record);
      foldRecord(world, record);
    }
    lookBack.to(12_528_578);
    lookBack.frame(0);
    const { lines } = list;
    expect(newestLines(lines, null, 5)).toEqual(lines.slice(-5));
    const then = newestLines(lines, lookBack.looking, 5);
    expect(then).toHaveLength(5);
    expect(then.at(-1)?.at).toBe(12_528_578);
  });

  test('to the present returns to the live view', () => {
    lookBack.to(1_000_000);
    lookBack.frame(0);
    lookBack.to(NOW);
    expect(lookBack.looking).toBeNull();
  });

  test('steps back and forward by one step, and shows the world after that step', () => {
    const last = recordsBeforeStep(records, records.length - 1);
    lookBack.step(-1);
    lookBack.frame(0);
    expect(lookBack.looking?.records).toBe(last);
    lookBack.step(-1);
    lookBack.frame(0);
    const expected = newWorld();
    for (const record of records.slice(0, recordsBeforeStep(records, last - 1)))
      foldRecord(expected, record);
    expect(lookBack.looking?.world).toEqual(expected);
    lookBack.step(1);
    lookBack.frame(0);
    lookBack.step(1);
    expect(lookBack.looking).toBeNull();
  });

  test('steps back from the latest requested time, even if it has not been drawn yet', () => {
    lookBack.moveBy(-100_000);
    lookBack.frame(0);
    lookBack.moveBy(-1_000_000);
    lookBack.step(-1);
    lookBack.frame(16);
    const until = records.filter(({ at }) => at <= NOW - 1_100_000).length;
    expect(lookBack.looking?.records).toBe(recordsBeforeStep(records, until - 1));
  });

  test('never shows a command without its effect, also if a link asks for that', () => {
    const killed = records.findIndex(({ event }) => event.type === 'node/killed');
    lookBack.restore({ at: 12_528_578, records: killed });
    lookBack.frame(0);
    expect(lookBack.looking?.world.nodes['s1']?.status).toBe('down');
    expect(lookBack.isAtRecord(killed - 1)).toBe(true);
  });

  test('replays at the current speed, and ends in the present', () => {
    ({ lookBack, changes } = lookingAt({ speed: 1_000_000 }));
    lookBack.to(13_500_000);
    lookBack.frame(0);
    lookBack.toggleReplay();
    for (let ms = 0; ms <= 160; ms += 16) lookBack.frame(ms);
    expect(lookBack.looking).toMatchObject({ at: 13_660_000, replaying: true });
    for (let ms = 176; ms <= 240; ms += 16) lookBack.frame(ms);
    expect(lookBack.looking).toBeNull();
  });
});
