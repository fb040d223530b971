// Generates seeded runs with every kind of request, for testing “Why?” explanations. Even seeds have no faults, and odd
// seeds have several.

import { below, between, newRng, pick, type Rng } from '../../../base/rng.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import type { WhySubject } from '../../../projections/explanations/why/answer/subject.ts';
import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import type { JournalEventOf } from '../oracles/journal-facts.ts';
import { labOf } from './lab-of.ts';

/** `eve` is deliberately both a raw key and a transactional key. */
const RAW_KEYS = ['ann', 'bob', 'eve', 'kim', 'zed'];
const TXN_KEYS = ['amy', 'eve', 'max', 'tom'];
const ROUNDS = 12;
/** From this seed on, runs include stale reads, and two out of three runs have zones. */
export const FIRST_STALE_SEED = 100_000;
/** From this seed on, runs also have replica reads, learners, clock skew, stalled transfers, restarts and split votes. */
export const FIRST_ROLE_SEED = 200_000;
/** From this seed on, requests also cost CPU time, and background traffic fills the queues. */
export const FIRST_BUSY_SEED = 600_000;
/** From this seed on, most requests are plain ones on transactional keys, and only every fifth run has traffic. */
export const FIRST_PLAIN_SEED = 1_000_000;

/** Each call draws a new random value. */
interface Draw {
  readonly of: <T>(...choices: T[]) => T;
  readonly raw: () => string;
  readonly txn: () => string;
  readonly value: () => number;
  readonly store: () => string;
  readonly region: () => string;
  readonly wait: (from: number, to: number) => string;
}

/** Three distinct clients, two distinct transactional keys, and a Region with its leader and its other stores. */
type Actors = Readonly<
  Record<'a' | 'b' | 'c' | 'x' | 'y' | 'leader' | 'other' | 'third' | 'region', string>
>;
/** Generates console lines. In `Actors`, `a`, `b` and `c` are the clients, and `x` and `y` are the keys. */
type Lines = (draw: Draw, actors: Actors) => string[];

const onClient = (client: string, ...lines: string[]): string[] =>
  lines.map((line) => (line.startsWith('wait ') ? line : `${client}: ${line}`));
const path = ({ of, store }: Draw): string =>
  of('', '--path lease', '--path read-index', `--path replica --store ${store()}`);
const protocol = ({ of }: Draw): string => of('', '', 'async', '1pc', 'async 1pc');
const mode = (draw: Draw): string => `${draw.of('', 'pessimistic')} ${protocol(draw)}`;

const rawRequest = (draw: Draw, { of, raw, value } = draw): string =>
  of(
    `put ${raw()} ${value()}`,
    `put ${raw()} ${value()}`,
    `get ${raw()} ${path(draw)}`,
    `delete ${raw()}`,
    `scan a ${of('l', 'zz')} ${of(path(draw), '--reverse', '--keys-only', 'limit 2')}`,
    `batch-put ann ${value()} ${of('bob', 'kim', 'zed')} ${value()}`,
    `batch-get ${raw()} ${raw()}`,
    `batch-delete ${raw()} ${raw()}`,
    `delete-range ${of('a c', 'b f', 'j zz')}`,
    `cas ${raw()} ${of('--absent', `${value()}`)} ${value()}`,
  );

const statement = (draw: Draw, { of, txn, value } = draw): string =>
  of(
    `put ${txn()} ${value()}0`,
    `put ${txn()} ${value()}0`,
    `get ${txn()} ${path(draw)}`,
    `delete ${of('eve', 'new')}`,
    `insert ${of('eve', 'new')} ${value()}0`,
    `lock ${txn()} ${of('', '--nowait', '--wait 500ms', '--if-exists')}`,
    `scan a z ${path(draw)}`,
    `read ${txn()} ${txn()}`,
  );

const REQUESTS: readonly Lines[] = [
  (draw, { a }) => onClient(a, rawRequest(draw), draw.wait(0, 300), rawRequest(draw)),
  (draw, { a, b, c }) => [a, b, c].flatMap((client) => onClient(client, rawRequest(draw))),
  ({ raw, wait }, { a, b }, key = raw()) => [
    ...onClient(a, `put ${key} 1`, wait(0, 400), `cas ${key} 1 2`),
    ...onClient(b, `cas ${key} 1 3`),
  ],
  // Send a whole transaction and a raw request at once, so that they all queue behind `begin`.
  (draw, { a }) =>
    onClient(
      a,
      `begin ${mode(draw)}`,
      statement(draw),
      statement(draw),
      'commit',
      rawRequest(draw),
    ),
  (draw, { a, x }) => [
    ...onClient(a, `begin ${mode(draw)}`, draw.wait(100, 300), `put ${x} 70`, statement(draw)),
    ...onClient(a, draw.wait(100, 600), draw.of('commit', 'commit', 'rollback')),
  ],
  (draw, { a, x, y }) => onClient(a, `move ${draw.of(1, 5, 5000)} ${x} ${y} ${mode(draw)}`),
  // Two transfers and a reader contend for the same accounts.
  (draw, { a, b, c, x, y }) => [
    ...onClient(a, `move 1 ${x} ${y} ${mode(draw)}`, draw.wait(0, 200)),
    ...onClient(b, `move 2 ${y} ${x} ${mode(draw)}`, draw.wait(100, 500)),
    ...onClient(c, `read ${x} ${y}`),
  ],
  // Two transactions write one key, and the second commit conflicts.
  (draw, { a, b, x }) => [
    ...onClient(a, `begin ${protocol(draw)}`, `put ${x} 40`),
    ...onClient(b, `begin ${protocol(draw)}`, `put ${x} 60`, 'commit', draw.wait(100, 700)),
    ...onClient(a, 'commit'),
  ],
  // One client holds a lock while others request it.
  (draw, { a, b, c, x, y }) => [
    ...onClient(a, 'begin pessimistic', `lock ${x}`, `put ${x} 80`, draw.wait(350, 600)),
    ...onClient(
      b,
      'begin pessimistic',
      `lock ${draw.of(x, `${y} ${x}`, `${x} --wait 700ms`)}`,
      'commit',
    ),
    ...onClient(c, draw.of(`move 1 ${x} ${y} ${mode(draw)}`, `read ${x}`), draw.wait(400, 2200)),
    ...onClient(a, draw.of('commit', 'rollback')),
  ],
  // Two transactions deadlock.
  ({ wait }, { a, b, x, y }) => [
    ...onClient(a, 'begin pessimistic', `lock ${x}`),
    ...onClient(b, 'begin pessimistic', `lock ${y}`, wait(400, 600), `lock ${x}`, 'commit'),
    ...onClient(a, wait(0, 300), `lock ${y}`, 'commit'),
  ],
  ({ of }, { a, x, y }) => onClient(a, of('gc', `read ${x} ${y}`, 'delete-range e f --txn')),
  ({ of }, { a }) => onClient(a, `load ${of('uniform', 'hot', 'append', 'names')} 5/s for 1s`),
  (_, { a }) => onClient(a, 'load names 3/s for 2s --txn'),
];

const plainRequest = (draw: Draw, key = draw.txn(), { of, value } = draw): string =>
  `${of(
    `put ${key} ${value()}0`,
    `put ${key} ${value()}0`,
    `put ${key} ${value()}0`,
    `get ${key} ${path(draw)}`,
    `delete ${of('eve', 'new')}`,
    `scan a z ${path(draw)}`,
  )} --txn`;

const PLAIN_REQUESTS: readonly Lines[] = [
  (draw, { a }) => onClient(a, plainRequest(draw), draw.wait(0, 300), plainRequest(draw)),
  // Several requests compete for one key.
  (draw, { a, b, c, x }) =>
    [a, b, c, a].flatMap((client) => onClient(client, plainRequest(draw, x), draw.wait(0, 120))),
  // A write runs into a lock.
  (draw, { a, b, x }) => [
    ...onClient(a, 'begin pessimistic', `lock ${x}`, `put ${x} 80`, draw.wait(350, 600)),
    ...onClient(b, `put ${x} 20 --txn`, draw.wait(400, 2200)),
    ...onClient(a, draw.of('commit', 'rollback')),
  ],
  // A transaction runs into a write.
  (draw, { a, b, x, y }) => [
    ...onClient(a, `begin ${mode(draw)}`, `put ${x} 40`, draw.wait(0, 200)),
    ...onClient(b, `put ${x} 60 --txn`, draw.wait(50, 400)),
    ...onClient(a, statement(draw), 'commit', draw.of(`read ${x} ${y}`, plainRequest(draw))),
  ],
  (draw, { a, b, x, y }) => [
    ...onClient(a, `move 1 ${x} ${y} ${mode(draw)}`, draw.wait(0, 500)),
    ...onClient(draw.of(a, b), plainRequest(draw, x), plainRequest(draw, y)),
  ],
];

/** Cluster changes that are not faults. */
const CHANGES: readonly Lines[] = [
  ({ raw }) => [`split ${raw()}`],
  ({ txn }) => [`split ${txn()} --txn`],
  ({ region }) => [`merge ${region()} ${region()}`],
  ({ region, store }) => [`transfer-leader ${region()} ${store()}`],
  ({ region, store }) => [`operator add transfer-leader ${region()} ${store()}`],
  ({ region, store }) => [`operator add transfer-peer ${region()} ${store()} ${store()}`],
  ({ of, store }) => [of('member leader resign', `scheduler add evict-leader ${store()}`)],
  ({ store }) => [
    `store label ${store()} zone=a`,
    'config placement-rules set g leader=1 zone=a',
    'config placement-rules set h voter=2',
  ],
  ({ of, region }) => [of('join s6', `compact ${region()}`)],
];

/** Scripts that inject a fault. The last line of each is the repair, which runs a few rounds later or never. */
const FAULTS: readonly Lines[] = [
  ({ of }, { leader, other }, node = of(leader, leader, other)) => [
    `kill ${node}`,
    `restart ${node}`,
  ],
  (_, { other, third }) => [`kill ${other}`, `kill ${third}`, `restart ${other}`],
  ({ of }, { leader, other }) => [`destroy ${of(leader, other)}`, 'join s7'],
  ({ of }, { a, leader, other }, node = of(a, leader, other, 'pd1')) => [
    `pause ${node}`,
    `resume ${node}`,
  ],
  ({ of }, { a, leader, other }) => [`isolate ${of(a, leader, other, 'pd1')}`, 'heal'],
  ({ of }, { a, leader, other, third }) => [
    `partition ${leader},${a}|${other},${third} ${of('', '--oneway')}`,
    'heal',
  ],
  (
    { of },
    { a, leader, other },
    link = of(`${leader} ${a}`, `${a} ${leader}`, `${leader} ${other}`),
  ) => [`cut ${link}`, `mend ${link}`],
  ({ of }, { a, leader }, node = of(a, leader)) => [
    `lag ${node} ${of(150, 600)}ms`,
    `lag ${node} 30ms`,
  ],
  ({ of }, { a, leader, other }, link = `${leader} ${of(a, other)}`) => [
    of(`latency ${link} 400ms`, `loss ${link} 50%`, `link ${link} 40ms duplicate 30% reorder 30%`),
    `link ${link} 30ms`,
  ],
  ({ of }, { leader, other }, node = of(leader, leader, other)) => [
    `disk ${node} ${of('slow 300ms', 'stuck', 'full', 'almost-full', 'lying')}`,
    `disk ${node} ok`,
  ],
  ({ of }, { leader }) => [`skew ${leader} ${of('2s', '-2s')}`, `skew ${leader} 0s`],
  ({ of }, { leader }) => [
    `hold ${of(`all from ${leader}`, 'MsgAppend', 'kv-commit', 'kv-prewrite', 'txn-response', 'tso')}`,
    of('release all', 'release all', 'discard all'),
  ],
  // The only running follower needs a snapshot, but the network holds it back.
  ({ wait }, { a, other, third }) => [
    `kill ${other}`,
    ...onClient(a, 'load uniform 20/s for 2s', wait(2500, 3500)),
    'hold snapshot-chunk',
    `restart ${other}`,
    `kill ${third}`,
    'release all',
  ],
  (draw, { a, x, y }) => [
    `kill ${a} at ${draw.of('between-locks', 'before-primary-commit', 'before-answer', 'before-secondary-commit')}`,
    `${a}: move 1 ${x} ${y} ${mode(draw)}`,
    `restart ${a}`,
  ],
  ({ wait }, { a, x }) => [
    ...onClient(a, 'begin pessimistic', `lock ${x}`, wait(300, 600)),
    `kill ${a}`,
    `restart ${a}`,
  ],
  // A lock expires while its client is paused, and another transaction takes the key.
  ({ of, wait }, { a, b, x }) => [
    ...onClient(a, 'begin pessimistic', `lock ${x}`, `put ${x} 90`, wait(400, 600)),
    `pause ${a}`,
    ...onClient(b, wait(4000, 6000), 'begin pessimistic', `lock ${x}`, wait(1500, 2500)),
    ...onClient(
      b,
      of(`put ${x} 30`, `get ${x}`),
      of('commit', 'rollback', `get ${x}`),
      wait(0, 600),
    ),
    `resume ${a}`,
    `${a}: commit`,
  ],
  () => ['kill pd1', 'restart pd1'],
  ({ region }, { other }) => [`campaign ${other} ${region()}`, `snapshot ${other} ${region()}`],
];

const staleRead: Lines = ({ of, store }, { a, x, y }) => [
  `${a}: read ${of(x, `${x} ${y}`)} ${of('--stale', '--stale', '--max-stale')} ${of('0s', '1500ms', '3s', '3s')} ${of('', `--store ${store()}`)}`,
];

const staleFault: Lines = ({ of }, { leader, other }) =>
  of(
    [
      `hold ${of(`check-leader to ${other}`, 'check-leader-response', `MsgAppend to ${other}`)}`,
      'release all',
    ],
    [`cut pd1 ${leader}`, 'heal'],
    ['latency zone=west zone=east 110ms', 'latency zone=west zone=east 50ms'],
    ['config set resolved-ts.enable false', 'config set resolved-ts.enable true'],
  );

const replicaRead: Lines = ({ of, raw, store }, { a, x, y }) => [
  `${a}: ${of(`read ${x} ${y}`, `get ${raw()}`)} --path replica --store ${of('nearest', store(), 's6')}`,
];

const LEARNER = ['join s6 zone=east', 'config placement-rules set l learner=1 zone=east'];

/**
 * Faults that make it impossible to infer a store's role from the request or error type. Each script's last line undoes
 * the fault.
 */
const ROLE_FAULTS: readonly Lines[] = [
  ({ of, wait }, { a, x }, node = of(a, 'pd1')) => [
    `skew ${node} ${of('2s', '20s', '-2s', '-20s', '0s drift 100000')}`,
    ...onClient(a, wait(0, 2500), `read ${x} --stale 3s`),
    `skew ${node} 0s`,
  ],
  ({ of, raw, wait }, { a, leader, other, region }) => {
    const [fault, repair] = of<[string, string]>(
      [`hold ${of('MsgTimeoutNow', 'MsgRequestVote')}`, of('release all', 'discard all')],
      [`kill ${other}`, `restart ${other}`],
      [`cut ${leader} ${other}`, 'heal'],
      [`disk ${other} stuck`, `disk ${other} ok`],
    );
    return [
      `transfer-leader ${region} ${other}`,
      wait(30, 90),
      fault,
      ...onClient(a, `put ${raw()} 1`),
      repair,
    ];
  },
  ({ of, wait }, { a, x, leader, other }, node = of(leader, other)) => [
    `kill ${node}`,
    of(wait(0, 500), `cut ${node} pd1`),
    `restart ${node}`,
    ...onClient(a, `read ${x} ${of('--stale 3s', '--path replica')} --store ${node}`),
    'heal',
  ],
  (_, { leader, other, third, region }) => [
    `kill ${leader}`,
    `campaign ${other} ${region}`,
    `campaign ${third} ${region}`,
    `restart ${leader}`,
  ],
  // The leader steps down while it has a pending write.
  ({ raw, wait }, { a, leader, other, third }) => [
    `partition ${leader}|${other},${third}`,
    ...onClient(a, wait(500, 1500), `put ${raw()} 2`),
    'heal',
  ],
  ({ wait }, { a, x }) => [
    'hold snapshot-chunk',
    ...LEARNER,
    ...onClient(a, wait(1000, 3000), `read ${x} --stale 3s --store s6`),
    'release all',
  ],
  (_, { a, x, other }) => [
    `cut ${other} ${a}`,
    `${a}: read ${x} --stale 3s --store ${other}`,
    'heal',
  ],
];

function shuffled(rng: Rng, list: readonly string[]): string[] {
  const rest = [...list];
  return list.flatMap(() => rest.splice(below(rng, rest.length), 1));
}

const valueOf = (lab: ClusterLab, expression: string): unknown =>
  (lab.evaluate(expression) as { value?: unknown }).value;

interface WhyRun {
  readonly lab: ClusterLab;
  /** The complete journal so far. */
  readonly records: readonly JournalRecord[];
  /** The lines that were accepted so far, as a script. */
  readonly script: readonly string[];
  readonly isOver: boolean;
}

/** Plays a random run. It yields at a few points while operations are pending, and again at the end. */
export async function* whyRun(seed: number): AsyncGenerator<WhyRun> {
  const rng = newRng(seed, 'why-run');
  const count = pick(rng, [3, 3, 4, 5]);
  const pds = pick(rng, [1, 1, 3]);
  const records: JournalRecord[] = [];
  const hasStaleReads = seed >= FIRST_STALE_SEED;
  const hasRoles = seed >= FIRST_ROLE_SEED;
  const hasZones = hasStaleReads && seed % 3 > 0;
  const cluster = {
    stores: count,
    clients: 3,
    pds,
    ...(hasZones && { settings: { 'network.zones': 3 } }),
  };
  const lab = await labOf(seed, cluster, (more) => void records.push(...more));
  const script = [`seed ${seed}`, `stores ${count}`, 'clients 3', `pds ${pds}`];
  if (hasZones) script.push('set network.zones 3');
  const stores = Array.from({ length: count }, (_, i) => `s${i + 1}`);
  const draw: Draw = {
    of: (...choices) => pick(rng, choices),
    raw: () => pick(rng, RAW_KEYS),
    txn: () => pick(rng, TXN_KEYS),
    value: () => between(rng, 1, 3),
    store: () => pick(rng, stores),
    region: () => `r${pick(rng, Object.keys(lab.world.regions))}`,
    wait: (from, to) => `wait ${between(rng, from + 1, to)}ms`,
  };
  const actors = (): Actors => {
    const [a = '', b = '', c = ''] = shuffled(rng, ['c1', 'c2', 'c3']);
    const [x = '', y = ''] = shuffled(rng, TXN_KEYS);
    const region = draw.region();
    const led = valueOf(lab, `leader('${region}')`);
    const leader = typeof led === 'string' ? led : draw.store();
    const [other = '', third = ''] = shuffled(rng, stores).filter((each) => each !== leader);
    return { a, b, c, x, y, leader, other, third, region };
  };
  // Skip rejected lines. A random line may be invalid, such as a merge of two Regions that are not adjacent.
  const runLines = async (lines: readonly string[]): Promise<void> => {
    for (const line of lines) if ((await lab.run(line)).ok) script.push(line);
  };

  if (hasStaleReads) await runLines(['config set resolved-ts.enable true']);
  await runLines([draw.of('wait 1s', 'wait 4s', 'wait 4s')]);
  await runLines([`config set client.lease-reads ${draw.of(true, false, false)}`]);
  await runLines(['begin', ...TXN_KEYS.map((key) => `put ${key} 100`), 'commit']);
  await runLines([
    'wait until {ops().every(o => o.ended)}',
    draw.of('split max --txn', 'split kim'),
  ]);
  if (hasRoles && below(rng, 4) === 0) await runLines(LEARNER);
  const hasPlain = seed >= FIRST_PLAIN_SEED;
  if (seed >= FIRST_BUSY_SEED && (!hasPlain || seed % 5 === 0))
    await runLines([
      `config set cpu.request-time ${draw.of(30, 90, 200)}`,
      `config set cpu.queue-limit ${draw.of(3, 8, 40)}`,
      `c2: load traffic 18/s for 9s ${draw.of('', '', '--keys one', '--reads 50 --path any')}`,
    ]);
  // The lines that repair faults, by the round in which they are due.
  const repairs = new Map<number, string[]>();
  for (let round = 0; round < ROUNDS; round++) {
    await runLines(repairs.get(round) ?? []);
    if (below(rng, 3) === 0)
      await runLines([...pick(rng, CHANGES)(draw, actors()), draw.wait(0, 300)]);
    const hasFault = seed % 2 === 1 && round % 4 === 1;
    const usual = hasStaleReads && below(rng, 3) === 0 ? [staleFault] : FAULTS;
    const faults = hasRoles && below(rng, 2) === 0 ? ROLE_FAULTS : usual;
    const fault = hasFault ? pick(rng, faults)(draw, actors()) : [];
    const due = round + between(rng, 1, 5);
    repairs.set(due, [...(repairs.get(due) ?? []), ...fault.splice(-1)]);
    const kinds = hasPlain && below(rng, 4) > 0 ? PLAIN_REQUESTS : REQUESTS;
    const requests = [...pick(rng, kinds)(draw, actors()), draw.wait(0, 300)];
    if (hasStaleReads) await runLines([...staleRead(draw, actors()), ...staleRead(draw, actors())]);
    if (hasRoles) await runLines(replicaRead(draw, actors()));
    await runLines(draw.of([...fault, ...requests], [...requests, ...fault]));
    if (round % 4 === 2) yield { lab, records, script, isOver: false };
    await runLines([draw.wait(200, 1500)]);
  }
  await runLines([draw.of('wait 1s', 'wait 5s')]);
  yield { lab, records, script, isOver: true };
}

/**
 * Lists everything to ask “Why?” about, each with its console line: every key, Region and node, the newest entries,
 * catch-ups and votes, and the operations and transactions that had not ended by `since`.
 */
export function subjectsOf({ journal, world }: ClusterLab, since: number): [string, WhySubject][] {
  const all = <Type extends LoomEvent['type']>(type: Type, until = Infinity) =>
    journal
      .ofType(type)
      .flatMap(({ at, event }) => (at < until ? [event as JournalEventOf<Type>] : []));
  const endedOps = new Set(all('client/op-ended', since).map(({ op }) => op));
  const endedTxns = new Set(all('client/txn-ended', since).map(({ startTs }) => startTs));
  const ops = all('client/op-started').filter(({ op }) => !endedOps.has(op));
  const txns = all('client/txn-begun').filter(({ startTs }) => !endedTxns.has(startTs));
  const entries = all('raftstore/proposed').slice(-3);
  const votes = journal
    .ofType('raft/voted')
    .slice(-2)
    .map(({ id, event }) => ({ ...(event as JournalEventOf<'raft/voted'>), id }));
  const needs = [
    ...world.snapshotNeeds,
    ...world.history.flatMap((item) => (item.type === 'caught-up' ? (item.need ?? []) : [])),
  ];
  const each = <T>(list: readonly T[], ask: (one: T) => [string, WhySubject]) => list.map(ask);
  const regions = Object.keys(world.regions).map(Number);
  const nodes = (kind: string) => Object.keys(world.nodes).filter((id) => id.startsWith(kind));
  return [
    ...each(ops, ({ op }) => [`why op ${op}`, { type: 'operation', op }]),
    ...each(txns, ({ name }) => [`why txn ${name}`, { type: 'transaction', name }]),
    ...each(RAW_KEYS, (key) => [`why key ${key} (raw)`, { type: 'key', key, space: 'raw' }]),
    ...each([...TXN_KEYS, 'new'], (key) => [`why key ${key}`, { type: 'key', key }]),
    ...each(nodes('c'), (client) => [`why ${client}`, { type: 'client', client }]),
    ...each(regions, (region) => [`why r${region}`, { type: 'region', region }]),
    ...each(regions, (region) => [`why pd r${region}`, { type: 'route', region }]),
    ...each(entries, ({ region, index }) => [
      `why entry ${index} r${region}`,
      { type: 'entry', region, index },
    ]),
    ...each(needs, (need) => [
      `why ${need.store} caught up in r${need.region}`,
      { type: 'catch-up', store: need.store, region: need.region, need },
    ]),
    ...each(votes, ({ id: { node: store }, region }) => [
      `why vote ${store} r${region}`,
      { type: 'vote', store, region },
    ]),
    ...each(nodes('pd').length > 1 ? nodes('pd') : [], (member) => [
      `why ${member}`,
      { type: 'member', member },
    ]),
    ...(world.settings['resolved-ts.enable'] ? regions : []).flatMap((region) =>
      each(nodes('s'), (store) => [
        `why safe-ts ${store} r${region}`,
        { type: 'safe-ts', store, region },
      ]),
    ),
    ...regions.flatMap((region) =>
      each(nodes('s'), (store) => [`why ${store} r${region}`, { type: 'store', store, region }]),
    ),
  ];
}
