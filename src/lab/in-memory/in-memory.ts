// Starts an in-memory cluster for programs. It has no page or disk, and time advances only while the program waits.

import type { Dialect } from '../../projections/state/dialect.ts';
import { withPds, type ClusterConfig } from '../../sim/cluster-config.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { historiesInMemory } from './memory-histories.ts';
import { ClusterLab, type LabOptions } from '../lab.ts';

export interface InMemory {
  readonly seed?: number;
  /** The engine version. Null or undefined means the newest. */
  readonly edition?: number | null;
  /** What lines and conditions mean. Defaults to the edition's dialect in the library. */
  readonly dialect?: Dialect | undefined;
  readonly cluster?: Partial<ClusterConfig> & { readonly pds?: number };
  /** Called with every record after the lab has processed it. After a history switch, the records restart from the first. */
  readonly onRecords?: (records: readonly JournalRecord[]) => void;
  /** The in-memory node hosts. Pass your own to inspect their disks afterward. */
  readonly hosts?: ReturnType<typeof memoryHosts>;
  /** Set this to false to skip hashing the journal, which makes the run faster. */
  readonly isHashed?: boolean;
  readonly lab?: Partial<LabOptions>;
}

export async function startInMemory(options: InMemory = {}): Promise<ClusterLab> {
  const { seed = 1, cluster, onRecords, hosts = memoryHosts(), isHashed = true } = options;
  const edition = options.edition ?? NEWEST_EDITION;
  const { pds, settings = {}, ...rest } = cluster ?? {};
  const lab = new ClusterLab({ loom: 'memory', build: '', edition, ...options.lab });
  if (options.dialect !== undefined) lab.dialect = options.dialect;
  const take = (records: readonly JournalRecord[]): void => {
    lab.take(records);
    onRecords?.(records);
  };
  lab.histories = historiesInMemory(lab, { onRecords: take });
  lab.attach(
    await Conductor.start({
      edition,
      seed,
      cluster: { stores: 3, clients: 1, settings: withPds(settings, pds), ...rest },
      hosts,
      isHashed,
      onRecords: take,
    }),
  );
  return lab;
}
