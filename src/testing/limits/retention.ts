// Tests the limits on how much Loom keeps in memory, through the state that views and programs see.

import { PageJournal } from '../../browser/page/page-journal.ts';
import { JournalTail } from '../../lab/conditions/journal-tail.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { World } from '../../projections/state/world.ts';
import { testPlayground } from '../playground/test-playground.ts';
import { clusterAfter, cutTo, keys, times, type Trial, type Trials } from './trial.ts';

/** Creates a trial that runs the lines, waiting 300 ms after each, and then counts the items that Loom kept. */
const retentionTrial =
  (
    lines: (size: number) => string[],
    kept: (world: World) => readonly unknown[] | undefined,
  ): Trial =>
  async (size) => {
    const lab = await clusterAfter(...lines(size).flatMap((line) => [line, 'wait 300ms']));
    return cutTo(kept(lab.state())?.length, size);
  };

const commit = (key: string): string[] => ['begin', `put ${key} 1`, 'commit'];
const writes = (count: number): string[] => times(count, () => 'a').flatMap(commit);
const shownKeys = ({ transactions }: World) => transactions.versions['s1'];

/** A cluster cannot be stopped at an exact number of events, so these records go directly to the code that stores them. */
const records = (count: number): JournalRecord[] =>
  times(count, (n) => ({
    n,
    at: n,
    id: { node: 'world', n },
    cause: null,
    event: { type: 'node/paused', node: 's1' },
  }));

export const RETENTION: Trials = {
  'Events that the page can go back through': {
    journal(n) {
      const journal = new PageJournal();
      let heard = 0;
      journal.append(records(n), n);
      journal.listen({ reset: () => undefined, records: ({ length }) => void (heard = length) });
      return cutTo(heard, n);
    },
  },
  'Events that conditions can search': {
    journal(n) {
      const tail = new JournalTail();
      for (const record of records(n)) {
        tail.take(record);
        if (tail.completeFrom > 0) return `Loom dropped some after ${record.n}.`;
      }
      return null;
    },
  },
  'Finished operations of each client': {
    state: retentionTrial(
      (n) => times(n, () => 'get a'),
      ({ clients }) => clients['c1']?.ended,
    ),
  },
  Transactions: { state: retentionTrial(writes, ({ transactions }) => transactions.list) },
  'Keys whose versions are shown': {
    state: retentionTrial((n) => keys(n).flatMap(commit), shownKeys),
  },
  'Keys that are shown of a program’s transaction': {
    async state(n) {
      const { client, playground, close } = await testPlayground();
      const startVersion = await client.timestamp();
      await client.store(await client.route('txn', 'k0'), 'Prewrite', {
        mutations: keys(n).map((key) => ({ key, value: '1' })),
        primaryLock: 'k0',
        startVersion,
        lockTtl: 3000,
      });
      await close();
      return cutTo(playground.lab.world.transactions.list[0]?.keys.length, n);
    },
  },
  'Versions of each key': {
    state: retentionTrial(writes, (world) => shownKeys(world)?.[0]?.writes),
  },
  'Removed versions of each key': {
    state: retentionTrial(
      (n) => [...writes(n + 1), 'wait 2m', 'gc', 'wait 2m'],
      (world) => shownKeys(world)?.[0]?.collected,
    ),
  },
};
