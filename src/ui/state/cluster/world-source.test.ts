// Tests a slow machine, on which each frame starts a new round of panel updates before the last one has finished.

import { expect, test, vi } from 'vitest';
import type { RecordListener, Session } from '../../../browser/protocol/session-types.ts';
import { recorded } from '../../../testing/harness/drivers/lab-of.ts';
import { inScrambled } from '../../../testing/scrambled-language.ts';
import { loadDeferredParts } from '../../components/deferred.ts';
import { WorldSource } from './world-source.ts';

vi.spyOn(performance, 'now').mockReturnValue(0);

/** Creates a `WorldSource` on an empty fake session, and returns it with the listeners that it registered. */
function emptySource() {
  const listeners: RecordListener[] = [];
  const session = {
    kept: () => [],
    onRecords: (listener: RecordListener) => void listeners.push(listener),
  };
  const source = new WorldSource(session as unknown as Session);
  return { source, listeners };
}

test('every panel is notified of changes, even if each frame begins a new round', () => {
  const { source, listeners } = emptySource();
  const notified = new Set<number>();
  for (let panel = 0; panel < 20; panel++) source.subscribe(() => notified.add(panel));
  for (let frame = 1; frame <= 8; frame++) {
    for (const listener of listeners) listener.records([], frame);
    source.beginRound();
    source.announceSome();
  }
  expect(notified.size).toBe(20);
});

test('panels that render get a frame each, and a round still ends in time', () => {
  const { source, listeners } = emptySource();
  const noted = vi.spyOn(source, 'noteRender');
  let changing = 3;
  for (let panel = 0; panel < 20; panel++)
    source.subscribe(() => (panel < changing ? source.noteRender() : undefined));
  const round = (reached: number) => {
    for (const listener of listeners) listener.records([], reached);
    source.beginRound();
    return [1, 2, 3, 4].map(() => {
      noted.mockClear();
      source.announceSome();
      return noted.mock.calls.length;
    });
  };
  expect(round(1)).toEqual([1, 1, 1, 0]);
  changing = 20;
  expect(round(2)).toEqual([1, 1, 1, 17]);
  expect(round(3)).toEqual([5, 5, 5, 5]);
});

test('a record’s index entry is dropped when the record is no longer kept', async () => {
  const records = await recorded(3, {}, [10]);
  const listeners: RecordListener[] = [];
  const kept = records.slice(500);
  const session = {
    kept: () => kept,
    onRecords: (listener: RecordListener) => void listeners.push(listener),
  };
  const source = new WorldSource(session as unknown as Session);
  for (const listener of listeners) listener.records(records, 10_000_000);
  const { numbers } = source.eventIndex();
  expect(records.map(({ id }) => numbers.of(id))).toEqual(
    records.map(({ n }) => (n < 500 ? null : n)),
  );
});

test('the event list catches up when its code arrives, and is worded again in another language', async () => {
  const records = await recorded(3, {}, [5, 'put a 1', 1, 'kill leader', 5]);
  const fedSource = () => {
    const listeners: RecordListener[] = [];
    const session = {
      kept: () => records,
      onRecords: (listener: RecordListener) => void listeners.push(listener),
    };
    const source = new WorldSource(session as unknown as Session);
    for (const listener of listeners) listener.records(records, 11_000_000);
    return source;
  };
  const source = fedSource();
  await loadDeferredParts();
  const english = [...source.lines];
  expect(english.length).toBeGreaterThan(5);
  expect(english).toEqual(fedSource().lines);
  await inScrambled(() => {
    expect(source.lines).not.toEqual(english);
    expect(source.lines).toEqual(fedSource().lines);
  });
  expect(source.lines).toEqual(english);
});
