// The projects whose code the rules cite, and the revisions that Loom follows.

import type { Repository } from '../../../tikv/rules/rule.ts';

interface Project {
  readonly name: string;
  readonly owner: string;
  /** If omitted, links point to the project's latest code. */
  readonly revision?: string;
}

/** After you change a revision, check that it has the cited files, and run `npm run lab -- guides`. */
export const UPSTREAM: Readonly<Record<Repository, Project>> = {
  tikv: { name: 'TiKV', owner: 'tikv', revision: '8e964719db0d2088d47a280a1dde3fefa1b31d6b' },
  'raft-rs': {
    name: 'raft-rs',
    owner: 'tikv',
    revision: 'aafb07c7bab439c6139926a77dfafc5b10e9bc84',
  },
  pd: { name: 'PD', owner: 'tikv', revision: 'a186e0cc61def1408fc57ae7b3d1044a572c8ae3' },
  'client-go': { name: 'client-go', owner: 'tikv' },
  tidb: { name: 'TiDB', owner: 'pingcap' },
  etcd: { name: 'etcd', owner: 'etcd-io' },
};
