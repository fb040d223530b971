// Opens a page's address on an in-memory cluster, so that a demo can be played without a browser.

import { pageDialect } from '../../../lab/dialects/meanings.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';
import { replayedLab } from '../../../lab/in-memory/memory-histories.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { readLink } from '../../../lab/recording/moment-link.ts';
import { runOpening } from '../../../lab/sample-data/sample-writes.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import type { KeySpace } from '../../../tikv/raftstore/key-space.ts';

/** Starts the cluster that the page would open at this address. */
export async function labAt(
  address: string,
  edition = NEWEST_EDITION,
  api?: KeySpace,
): Promise<ClusterLab> {
  const dialect = pageDialect(edition, api);
  const link = readLink(address);
  if (link.ok) return replayedLab(link.moment.recording, { loom: 'test', build: 'test', dialect });
  const pairs = [...new URLSearchParams(address)].map(([name, text]) => [
    name,
    JSON.parse(text || 'true'),
  ]);
  const { bench, seed, stores, clients, ...settings } = Object.fromEntries(pairs);
  const lab = await startInMemory({
    seed,
    edition,
    dialect,
    cluster: { stores, clients, settings },
  });
  await runOpening(lab.conductor, bench ? 'empty' : 'samples', lab.dialect);
  return lab;
}
