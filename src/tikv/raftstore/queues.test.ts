// Tests a store's wait queues: proposals wait for entries, reads for an index, and commands for a key.
import { expect, test } from 'vitest';
import { settingsFrom } from '../config.ts';
import { Latches } from './latches.ts';
import type { PeerResult } from './peer-context.ts';
import { PeerReads, type ReadingPeer, type ReadsOptions } from './peer-reads.ts';
import { ProposalQueue } from './proposals.ts';
import { ReadIndexQueue } from './read-queue.ts';

const at = (index: number, term: number) => ({ index, term });
const proposal = (index: number, term: number) => ({ index, term, tag: index * 100 + term, at: 0 });

test('an entry matches a proposal only if both index and term are equal', () => {
  const queue = new ProposalQueue([proposal(7, 6), proposal(8, 6)]);
  expect(queue.take(at(6, 6))).toEqual({ own: null, stale: [] });
  expect(queue.take(at(7, 6))).toEqual({ own: proposal(7, 6), stale: [] });
  expect(queue.size).toBe(1);
});

test('the first entry of a newer term makes all older proposals stale, even at higher indexes', () => {
  const queue = new ProposalQueue([proposal(8, 6), proposal(9, 6), proposal(12, 8)]);
  expect(queue.take(at(8, 7))).toEqual({ own: null, stale: [proposal(8, 6), proposal(9, 6)] });
  expect(queue.save()).toEqual([proposal(12, 8)]);
});

test('an entry from an older term makes no proposal stale', () => {
  const queue = new ProposalQueue([proposal(9, 8)]);
  expect(queue.take(at(8, 6))).toEqual({ own: null, stale: [] });
  expect(queue.size).toBe(1);
});

test('a read is served once its round is confirmed and its index applied', () => {
  const queue = new ReadIndexQueue();
  for (const tag of [1, 2, 3])
    queue.push({
      context: `c${tag}`,
      tag,
      term: 6,
      at: 0,
      readIndex: null,
      path: 'read-index',
      version: 1,
    });
  expect(queue.takeServable(100)).toEqual([]);
  queue.confirm([
    { requestCtx: 'c1', index: 7 },
    { requestCtx: 'c2', index: 9 },
    { requestCtx: 'unknown', index: 7 },
  ]);
  expect(queue.takeServable(6)).toEqual([]);
  expect(queue.takeServable(8).map(({ tag }) => tag)).toEqual([1]);
  expect(queue.takeUnconfirmed().map(({ tag }) => tag)).toEqual([3]);
  expect(queue.takeServable(9).map(({ tag }) => tag)).toEqual([2]);
  expect(queue.size).toBe(0);
});

test('one command at a time holds a key’s latch, and the others queue for it', () => {
  const latches = new Latches();
  const keys = (first: string, last = first) => ({ first, last });
  const take = (key: string, command: number) => latches.acquire(keys(key), command);
  expect([take('a', 1), take('a', 2), take('b', 3), take('a', 4)]).toEqual([
    true,
    false,
    true,
    false,
  ]);
  const again = new Latches(latches.save());
  expect([again.release(1), again.release(2), again.release(4)]).toEqual([[2], [4], []]);
  expect(again.acquire(keys('a'), 5)).toBe(true);
  // A range waits for all earlier commands on its keys, and later commands on those keys wait for the range.
  expect(again.acquire(keys('a', 'd'), 6)).toBe(false);
  expect(['c', 'd', 'e'].map((key, i) => again.acquire(keys(key), 7 + i))).toEqual([
    false,
    false,
    true,
  ]);
  expect([again.release(5), again.release(3), again.release(6)]).toEqual([[], [6], [7, 8]]);
});

test('a rejected read that only served to renew a lease produces no result', () => {
  const results: PeerResult[] = [];
  const read = { context: 'x', at: 0, path: 'read-index', term: 6, version: 1 } as const;
  const reads = [0, 7].map((tag) => ({ ...read, tag, readIndex: 100 }));
  const peer = { isLeader: false, applied: 10, isSplitting: false } as ReadingPeer;
  const options = { results, settings: settingsFrom({}), broken: { rules: [] } };
  const saved = { reads, rounds: 2, lease: null, ticks: 0, calledAt: null, tickChange: null };
  new PeerReads(peer, options as unknown as ReadsOptions, saved).serve();
  expect(results.map(({ tag }) => tag)).toEqual([7]);
});
