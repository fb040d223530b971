// Simulates an external program connected to a playground, by sending individual requests through client c2.

import { must } from '../../../base/assert.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { rpcName } from '../../../projections/topics/network/rpc-name.ts';
import { leaderOf } from '../../../projections/topics/cluster/selectors.ts';
import type { ProgramRpc } from '../../../projections/state/program.ts';
import type { ClusterConfig } from '../../../sim/cluster-config.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { OutsideMessage } from '../../../tikv/client/outside.ts';
import { PD_NODE, type NodeId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import type { RawRequest, RequestContext } from '../../../tikv/raftstore/message.ts';
import type { PrewriteRequest, TxnRequest } from '../../../tikv/txn/request.ts';

export class OutsideProgram {
  readonly lab: ClusterLab;
  readonly records: readonly JournalRecord[];

  private constructor(lab: ClusterLab, records: readonly JournalRecord[]) {
    this.lab = lab;
    this.records = records;
  }

  /** Starts a cluster with one Region, led by S1, and with leader balancing off. */
  static async start(cluster: Partial<ClusterConfig> = {}, seed = 1): Promise<OutsideProgram> {
    const records: JournalRecord[] = [];
    const settings = { 'schedule.leader-schedule-limit': 0, ...cluster.settings };
    const lab = await startInMemory({
      seed,
      cluster: { clients: 2, program: { client: 'c2', origin: 1000 }, ...cluster, settings },
      onRecords: (batch) => void records.push(...batch),
    });
    const program = new OutsideProgram(lab, records);
    await program.run('set-timer s1 300ms', 'wait 2s');
    return program;
  }

  /** Runs the console lines, and returns the output of the last one. */
  async run(...lines: string[]): Promise<string> {
    let text = '';
    for (const line of lines) {
      const answer = await this.lab.run(line);
      if (!answer.ok) throw new Error(`${line}: ${answer.reason}`);
      text = answer.kind === 'text' ? answer.text : '';
    }
    return text;
  }

  get leader(): NodeId {
    return leaderOf(this.lab.world, 1)?.store ?? 's1';
  }

  /** Sends a request without waiting for the response. */
  async send(
    to: NodeId,
    request: RawRequest | TxnRequest,
    read?: RequestContext['read'],
  ): Promise<void> {
    const storeId = Number(to.slice(1));
    const peer = { id: 100 + storeId, storeId, role: 'Voter' } as const;
    const regionEpoch = { confVer: 1, version: 1 };
    const context = { regionId: 1, regionEpoch, peer, term: 0, ...(read && { read }) };
    const type = request.type.startsWith('raw-') ? 'kv-request' : 'txn-request';
    await this.#give(to, { type, context, request } as OutsideMessage);
  }

  async ask(
    to: NodeId,
    request: RawRequest | TxnRequest,
    read?: RequestContext['read'],
  ): Promise<ProgramRpc> {
    await this.send(to, request, read);
    return this.#answer();
  }

  async tso(): Promise<number> {
    await this.#give(PD_NODE, { type: 'pd-request', call: { type: 'tso', count: 1 } });
    const { answer } = await this.#answer();
    if (answer?.type !== 'pd-response' || answer.answer.type !== 'tso')
      throw new Error('No timestamp.');
    return answer.answer.timestamp;
  }

  /** Asks PD where a raw key lives. */
  async lookUp(key: string): Promise<void> {
    const call = { type: 'get-region', key: boundOf('raw', key) } as const;
    await this.#give(PD_NODE, { type: 'pd-request', call });
    await this.#answer();
  }

  async #give(to: NodeId, message: OutsideMessage): Promise<void> {
    const rpc = rpcName({ ...message, id: 0 });
    const given = await this.lab.give({ type: 'outside', client: 'c2', to, rpc, message });
    if (!given.ok) throw new Error(given.reason);
  }

  async #answer(): Promise<ProgramRpc> {
    const { conductor, world } = this.lab;
    const newest = (): ProgramRpc => must(world.program, 'a request').newest;
    await conductor.advance(conductor.now + 60_000_000, () => newest().endedAt !== null);
    return newest();
  }
}

export const getAt = (key: string, version: number): TxnRequest => ({
  type: 'get',
  key,
  version,
  isolation: 'SI',
  resolvedLocks: [],
  committedLocks: [],
  isReplicaRead: false,
});

/** Builds a prewrite request whose primary is the first key. */
export const prewriteOf = (startTs: number, pairs: Record<string, string>): PrewriteRequest => ({
  type: 'prewrite',
  mutations: Object.entries(pairs).map(([key, value]) => ({
    op: 'Put',
    key,
    value,
    assertion: 'None',
    pessimisticAction: 'SkipPessimisticCheck',
    expectedForUpdateTs: null,
  })),
  primary: Object.keys(pairs)[0] ?? '',
  startTs,
  lockTtl: 3000,
  forUpdateTs: 0,
  minCommitTs: 0,
  maxCommitTs: 0,
  txnSize: 1,
  useAsyncCommit: false,
  secondaries: [],
  tryOnePc: false,
  isRetryRequest: false,
  assertionLevel: 'Off',
});
