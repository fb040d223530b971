// Defines the cluster that the Traffic feature opens, and its initial workload.

import type { ClusterConfig } from '../../../sim/cluster-config.ts';
import type { Load } from '../../../tikv/client/load.ts';

export const TRAFFIC_CLUSTER: ClusterConfig = {
  stores: 3,
  clients: 2,
  settings: {
    'cpu.request-time': 20,
    'replication.max-replicas': 3,
    // Raise the Region, log and snapshot size limits. The defaults suit a few writes per second, and at 50 per second
    // Regions would split constantly.
    'coprocessor.region-split-keys': 1000,
    'coprocessor.region-max-keys': 1500,
    'coprocessor.region-split-size': 131_072,
    'coprocessor.region-max-size': 196_608,
    'raftstore.capacity': 67_108_864,
    'raftstore.raft-log-gc-threshold': 50,
    'raftstore.raft-log-gc-count-limit': 250,
    'server.snap-chunk-len': 4096,
    'server.snap-io-max-bytes-per-sec': 65_536,
    // Use PD's real minimum. With Loom's default, the Region that gets ascending keys would soon outweigh the rest.
    'pd.min-region-size': 1_048_576,
    // Long enough that the last request in a full queue does not time out.
    'client.rpc-timeout': 4000,
  },
};

export const FIRST_TRAFFIC: Load = { kind: 'traffic', rate: 30, duration: null };
