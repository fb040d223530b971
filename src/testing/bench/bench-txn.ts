// Benchmarks sequential transfers under each of TiKV's commit protocols: transfers per second, and whether the client
// uses more round trips and messages than the protocol requires.

import { assert, must } from '../../base/assert.ts';
import { clientOf } from '../../lab/client/send-request.ts';
import { startInMemory } from '../../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import { medians, percentile, timed, type Measurement } from './measurements.ts';
import { NO_SPLITS, QUIET_PD } from '../../storm/run/quiet-pd.ts';

interface Protocol {
  readonly name: string;
  /** The arguments that select the commit protocol, appended to `move 1 ann bob`. */
  readonly mode: string;
  /** Whether both accounts are in the same Region. */
  readonly isNear: boolean;
  /**
   * The minimum number of round trips before the client has its result: one for the start timestamp, then the reads, then
   * the commit protocol's. Both keys are read, locked and committed in parallel, except that the primary's commit and
   * pessimistic lock go first.
   */
  readonly roundTrips: number;
  /**
   * The minimum number of messages between the client, PD and the stores, including those sent after the result. It
   * assumes one request and one response per Region for each call.
   */
  readonly messages: number;
}

const PROTOCOLS: readonly Protocol[] = [
  { name: 'two phases', mode: '', isNear: false, roundTrips: 5, messages: 16 },
  { name: 'async', mode: ' async', isNear: false, roundTrips: 4, messages: 16 },
  { name: 'one phase', mode: ' 1pc', isNear: true, roundTrips: 4, messages: 8 },
  { name: 'pessimistic', mode: ' pessimistic', isNear: false, roundTrips: 7, messages: 18 },
];

const SETTINGS = {
  ...QUIET_PD,
  ...NO_SPLITS,
  'client.lease-reads': true,
  'network.jitter': 0,
  'disk.fsync-jitter': 0,
} as const;
const TIMEOUT: Micros = 60_000_000;
/** Transfers per protocol in one round. */
const TRANSFERS = 100;

export const measureTxn = (rounds: number): Promise<Measurement[]> =>
  medians(rounds, async (seed) => {
    const figures: Measurement[] = [];
    for (const protocol of PROTOCOLS) figures.push(...(await measureProtocol(protocol, seed)));
    return figures;
  });

async function measureProtocol(protocol: Protocol, seed: number): Promise<Measurement[]> {
  const records: JournalRecord[] = [];
  const lab = await startInMemory({
    seed,
    cluster: { settings: SETTINGS },
    onRecords: (more) => void records.push(...more),
  });
  await openBank(lab, protocol);
  const trips: number[] = [];
  const waits: number[] = [];
  let messages = 0;
  for (let i = 0; i < TRANSFERS / 10; i++) {
    records.length = 0;
    const { answeredAt, took } = await transfer(lab, protocol, records);
    // Let the client finish the work that it does after returning its result.
    await lab.pass(1_000_000);
    const calls = records.filter(isCall);
    const sent = calls.filter(({ id, at }) => id.node === 'c1' && at < answeredAt);
    trips.push(new Set(sent.map(({ at }) => at)).size);
    waits.push(took / 1000);
    messages += calls.length;
  }
  records.length = 0;
  const { thread } = await timed(async () => {
    for (let i = 0; i < TRANSFERS; i++) await transfer(lab, protocol, records);
  });
  const { name } = protocol;
  return [
    { name, value: (1000 * TRANSFERS) / thread, unit: 'transfers/s of one core' },
    { name: `${name}: until the answer`, value: percentile(waits, 50), unit: 'virtual ms' },
    {
      name: `${name}: round trips until the answer`,
      value: percentile(trips, 50),
      unit: `of at least ${protocol.roundTrips}`,
    },
    {
      name: `${name}: messages`,
      value: messages / waits.length,
      unit: `of at least ${protocol.messages}`,
    },
  ];
}

async function openBank(lab: ClusterLab, { isNear }: Protocol): Promise<void> {
  const run = async (line: string) => {
    const answer = await lab.run(line);
    if (!answer.ok) throw new Error(`${line}: ${answer.reason}`);
  };
  await run("wait until {leader('r1')}");
  await run('wait 1s');
  if (!isNear) await run('split bob --txn');
  await run('wait 2s');
  const txn = await clientOf(lab).begin();
  if (!txn.ok) throw new Error(txn.error.message);
  for (const key of ['ann', 'bob']) await txn.value.set(key, '1000000');
  await txn.value.commit();
  await run('wait 1s');
}

async function transfer(lab: ClusterLab, { mode }: Protocol, records: readonly JournalRecord[]) {
  const begun = lab.conductor.now;
  const given = await lab.run(`move 1 ann bob${mode}`);
  const op = given.ok && given.kind === 'command' ? given.op : null;
  let seen = records.length;
  let answeredAt = 0;
  await lab.conductor.advance(begun + TIMEOUT, () => {
    for (; seen < records.length; seen++) {
      const { event, at } = must(records[seen], 'a record');
      if (event.type === 'client/op-ended' && event.op === op) answeredAt = at;
    }
    return answeredAt > 0;
  });
  assert(answeredAt > 0, 'a transfer ends');
  return { answeredAt, took: answeredAt - begun };
}

const CALLS = ['pd-request', 'pd-response', 'txn-request', 'txn-response'];

const isCall = ({ event }: JournalRecord): boolean =>
  event.type === 'network/sent' &&
  (event.from === 'c1' || event.to === 'c1') &&
  CALLS.includes(event.message.type);
