// A cluster in memory, for programs. It has no page and no disk, and time moves only while the program waits.

import type { ClusterConfig } from '../sim/cluster-config.ts';
import { Conductor } from '../sim/conductor.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import { Lab } from './lab.ts';

export interface InMemory {
  readonly seed?: number;
  readonly cluster?: Partial<ClusterConfig>;
  /** Hears of every record after the lab has. */
  readonly onRecords?: (records: readonly JournalRecord[]) => void;
}

export async function startInMemory({ seed = 1, cluster, onRecords }: InMemory = {}): Promise<Lab> {
  const lab = new Lab({ loom: 'memory', build: '' });
  lab.attach(
    await Conductor.start({
      seed,
      cluster: { stores: 3, clients: 1, settings: {}, ...cluster },
      hosts: memoryHosts(),
      onRecords: (records) => {
        lab.take(records);
        onRecords?.(records);
      },
    }),
  );
  return lab;
}
