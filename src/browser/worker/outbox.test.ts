// Tests how the worker batches journal records and posts them to the page.

import { expect, test } from 'vitest';
import type { JournalRecord } from '../../sim/record.ts';
import { RecordOutbox } from './outbox.ts';
import type { ConductorEvent } from '../protocol/protocol.ts';

const record = (n: number): JournalRecord => ({
  n,
  at: n * 10,
  id: { node: 'world', n },
  cause: null,
  event: { type: 'node/paused', node: 's1' },
});

function setUp() {
  let wall = 0;
  const posted: string[] = [];
  const post = (news: ConductorEvent) =>
    posted.push(news.news === 'records' ? `${news.batch.length}@${news.reached}` : news.news);
  const outbox = new RecordOutbox(post, () => wall);
  return { outbox, posted, wait: (ms: number) => void (wall += ms) };
}

test('records are held until the flush and posted as one batch', () => {
  const { outbox, posted } = setUp();
  outbox.flush(0);
  outbox.take([record(1), record(2)]);
  outbox.take([record(3)]);
  outbox.flush(45);
  expect(posted).toEqual(['0@0', '3@45']);
});

test('a long call posts about fifteen batches a second', () => {
  const { outbox, posted, wait } = setUp();
  for (let n = 0; n < 100; n++) {
    wait(10);
    outbox.take([record(n)]);
  }
  expect(posted.length).toBeGreaterThan(10);
  expect(posted.length).toBeLessThan(20);
});

test('an empty batch is posted only once for each time reached', () => {
  const { outbox, posted } = setUp();
  outbox.flush(10);
  outbox.flush(10);
  outbox.flush(20);
  expect(posted).toEqual(['0@10', '0@20']);
});

test('a reset drops unposted records and allows an earlier time', () => {
  const { outbox, posted } = setUp();
  outbox.flush(500);
  outbox.take([record(60)]);
  outbox.reset();
  outbox.flush(7);
  expect(posted).toEqual(['0@500', 'reset', '0@7']);
});

test('records are posted in order, and only after they are stored', async () => {
  const { outbox, posted } = setUp();
  let store: () => void = () => undefined;
  const stored = new Promise<void>((done) => {
    store = done;
  });
  outbox.settle = () => stored;
  outbox.take([record(1)]);
  outbox.flush(10);
  outbox.settle = () => null;
  outbox.take([record(2), record(3)]);
  outbox.flush(30);
  await Promise.resolve();
  expect(posted).toEqual([]);
  store();
  await outbox.sent;
  expect(posted).toEqual(['1@10', '2@30']);
  expect(outbox.sent).toBeNull();
});

test('time waits for a page that is far behind, until it has caught up', async () => {
  const { outbox } = setUp();
  for (let n = 0; n < 60_000; n++) outbox.take([record(n)]);
  outbox.acknowledge(10_000);
  const room = outbox.waitForPage();
  expect(room).not.toBeNull();
  outbox.acknowledge(10_000);
  await room;
  expect(outbox.waitForPage()).toBeNull();
});

test('the page is told when a call runs long, and when it ends', () => {
  let wall = 0;
  const rushes: unknown[] = [];
  const outbox = new RecordOutbox(
    (news) => news.news === 'records' && rushes.push(news.rushes),
    () => (wall += 40),
  );
  for (let n = 1; n <= 6; n++) outbox.take([record(n)]);
  // This flush has no new records, and only reports that the call has ended.
  outbox.flush(60);
  // Idle time between two calls does not count toward the second call's duration.
  wall += 1000;
  outbox.take([record(7)]);
  outbox.flush(70);
  expect(rushes).toEqual([true, true, false, false]);
});

test('a frame’s step is one batch, and counts as a long call only if it takes long', () => {
  const { outbox, posted, wait } = setUp();
  outbox.setInFrame(true);
  outbox.take(Array.from({ length: 15_000 }, (_, n) => record(n)));
  wait(200);
  outbox.take([record(15_000)]);
  expect([posted, outbox.rushes]).toEqual([[], false]);
  wait(400);
  outbox.take([record(15_001)]);
  expect([posted, outbox.rushes]).toEqual([['15002@150010'], true]);
});
