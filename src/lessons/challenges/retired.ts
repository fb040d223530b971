// Earlier revisions of built-in challenges, oldest first. They are no longer playable, but are kept to grade old
// submissions. Before changing how a challenge is graded, copy it here unchanged, with the last edition that a release
// offered it in. grading/challenge-revision.test.ts fails if a released revision is missing.

import type { SceneSource } from '../../scenes/scene-format.ts';

const S1_FIRST = { s1: '1100ms', s2: '1900ms', s3: '1900ms' };

/** This revision counted as solved even if one of the two candidates won and was later replaced. */
const noWinner: SceneSource = {
  format: 'loom/1',
  id: 'no-winner',
  title: 'An election without a winner',
  edition: 1,
  seed: 6,
  cluster: { stores: 4, config: { 'raftstore.prevote': false } },
  picture: 'cards',
  steer: [{ electionTimeout: { ...S1_FIRST, s4: '1900ms' } }],
  script: [
    {
      id: 'ready',
      do: ['put ann 100'],
      until: "leader('r1') == 's1' && op(1).ended && quiet()",
      say: 'Four stores, and S1 is the leader.',
    },
  ],
  challenge: {
    task: 'Hold an election that nobody wins.',
    solved: 'Nobody won.',
    goals: [
      {
        text: 'Two stores ask for votes in the same term',
        when: "region('r1').candidates.length >= 2",
      },
      {
        text: 'The next leader has a later term than theirs',
        when: "leader('r1') != null && ev('raft/became-candidate').some(a => ev('raft/became-candidate').some(b => a.term == b.term && a.node != b.node && region('r1').term > a.term))",
      },
    ],
    allow: ['kill', 'pause', 'cut', 'campaign', 'restart'],
    budget: { actions: 6 },
    solution: [['campaign s2', 'campaign s3', 'wait 8s']],
  },
};

/** This revision counted a killed client as a store. */
const keepThePromise: SceneSource = {
  format: 'loom/1',
  id: 'keep-the-promise',
  title: 'Kill without harm',
  edition: 1,
  seed: 5,
  cluster: { stores: 5 },
  picture: 'cards',
  steer: [{ electionTimeout: { ...S1_FIRST, s4: '1900ms', s5: '1900ms' } }],
  script: [
    {
      id: 'busy',
      do: ['load uniform 20/s'],
      until: "count('client/op-ended') > 20",
      say: 'A client writes twenty times a second.',
    },
  ],
  challenge: {
    task: 'Kill four stores, one after the other, and let nobody wait for more than 5 seconds.',
    solved: 'Four stores died, and nobody noticed.',
    goals: [
      { text: 'Four stores were killed', when: "count('node/killed') >= 4" },
      {
        text: 'The last one is back, and writes go on',
        when: "count('node/killed') >= 4 && stores().every(s => s.up) && leader('r1') != null",
      },
    ],
    never: [
      {
        text: 'A client waited for more than 5 seconds.',
        when: "client('c1').open.some(o => now - o.started > 5000)",
      },
    ],
    allow: ['kill', 'restart'],
    solution: [['s2', 's3', 's4', 's5'].flatMap((s) => [`kill ${s}`, `restart ${s}`, 'wait 1s'])],
  },
};

/** This revision treated any pair of balances missing from its list, such as 10 and 190, as a wrong total. */
const wrongTotal: SceneSource = {
  format: 'loom/1',
  id: 'wrong-total',
  title: 'Make the bank total wrong',
  edition: 1,
  seed: 3,
  cluster: {
    stores: 3,
    clients: 2,
    config: {
      'network.jitter': 0,
      'disk.fsync-jitter': 0,
      'schedule.leader-schedule-limit': 0,
      'schedule.region-schedule-limit': 0,
    },
    accounts: ['ann', 'bob'],
  },
  picture: 'bank',
  steer: [{ electionTimeout: S1_FIRST }],
  script: [
    {
      id: 'accounts',
      do: ['begin as setup', 'put ann 100', 'put bob 100', 'commit'],
      until: "txn('setup').phase == 'done' && locks().length == 0 && quiet()",
      say: 'ann and bob have 100 each.',
    },
    {
      id: 'two-regions',
      do: ['split bob --txn'],
      until: 'regions().length == 2 && regions().every(r => r.leader != null) && quiet()',
      bind: { $left: 'regions().map(r => r.id).find(id => id != 1)' },
      say: 'ann and bob are in different Regions.',
    },
  ],
  challenge: {
    task: 'Make the bank’s total wrong.',
    solved: 'The total is no longer 200.',
    goals: [
      {
        text: 'A transfer is committed',
        when: "txns().some(t => t.name != 'setup' && t.committed)",
      },
      {
        text: 'A client reads both accounts, and they do not add up to 200',
        when: "ops().some(o => o.type == 'read' && o.ok && o.pairs.length == 2 && !['70+130', '100+100', '40+160', '130+70'].includes(o.pairs.at(0).at(1) + '+' + o.pairs.at(1).at(1)))",
      },
    ],
    allow: ['kill', 'restart', 'pause', 'move', 'read', 'cut'],
    rules: [
      { rule: 'M26', text: 'Remember what was rolled back' },
      { rule: 'M20', text: 'Look for locks before you read' },
      { rule: 'M19', text: 'Fail if a key has changed since you read it' },
    ],
    budget: { actions: 6 },
    solution: [['move 5 ann bob', 'wait 1s', 'read ann bob', 'wait 1s']],
  },
};

const FOUR_KILLED = "count('node/killed', e => stores().some(s => s.id == e.node)) >= 4";

/** This revision wanted every store back, although its goal named only the last one. */
const keepThePromise2: SceneSource = {
  ...keepThePromise,
  edition: 6,
  challenge: {
    task: 'Kill four stores, one after the other, and let nobody wait for more than 5 seconds.',
    solved: 'Four stores died, and nobody noticed.',
    goals: [
      { text: 'Four stores were killed', when: FOUR_KILLED },
      {
        text: 'The last one is back, and writes go on',
        when: `${FOUR_KILLED} && stores().every(s => s.up) && leader('r1') != null`,
      },
    ],
    never: [
      { text: 'You killed the client. It has to keep writing.', when: "!client('c1').up" },
      {
        text: 'A client waited for more than 5 seconds.',
        when: "client('c1').open.some(o => now - o.started > 5000)",
      },
    ],
    allow: ['kill', 'restart'],
    solution: [['s2', 's3', 's4', 's5'].flatMap((s) => [`kill ${s}`, `restart ${s}`, 'wait 1s'])],
  },
};

/** This revision counted only a cleanup by c2, even of its own lock. It has the same bank as `wrongTotal`. */
const leaveALock: SceneSource = {
  ...wrongTotal,
  id: 'leave-a-lock',
  title: 'Leave a lock behind',
  edition: 6,
  challenge: {
    task: 'Leave a lock behind, and let another client clean it up.',
    solved: 'c2 cleaned up after c1.',
    goals: [
      {
        text: 'A key is locked, and the client that locked it is dead',
        when: 'locks().some(l => l.client != null && !client(l.client).up)',
      },
      {
        text: 'Another client removes the lock',
        when: "seen('client/lock-settled', e => e.node == 'c2' && (e.status == 'rolled-back' || e.status == 'committed'))",
      },
      { text: 'The accounts still add up to 200', when: '!broken()', end: true },
    ],
    allow: ['kill', 'restart', 'move', 'read', 'pause'],
    budget: { actions: 5 },
    solution: [['kill c1 at between-locks', 'move 30 ann bob', 'wait 5s', 'c2: read ann bob']],
  },
};

/** This revision counted only a lost first write to joe. */
const loseAWrite: SceneSource = {
  format: 'loom/1',
  id: 'lose-a-write',
  title: 'Lose a confirmed write',
  edition: 6,
  seed: 4,
  cluster: { stores: 3 },
  picture: 'cards',
  steer: [{ electionTimeout: { s2: '1100ms', s1: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'ready',
      do: ['put ann 100', 'put bob 70'],
      until: "leader('r1') == 's2' && op(2).ended && quiet()",
      say: 'S2 is the leader. All three stores have ann and bob.',
    },
  ],
  challenge: {
    task: 'Lose a confirmed write.',
    solved: 'You lost a confirmed write.',
    goals: [
      {
        text: 'The client hears that joe is saved',
        when: "ops().some(o => o.type == 'put' && o.key == 'joe' && o.ok)",
      },
      { text: 'A store without joe becomes leader', when: "broken('leader-completeness')" },
      {
        text: 'The client reads joe and gets nothing',
        when: "ops().some(o => o.type == 'get' && o.key == 'joe' && o.ok && o.value == null)",
      },
    ],
    allow: ['kill', 'restart', 'cut', 'put', 'get', 'campaign'],
    rules: [
      { rule: 'M01', text: 'Never vote for an older log' },
      { rule: 'M10', text: 'Confirm only what a majority has' },
      { rule: 'M06', text: 'Write to disk before you answer' },
      { rule: 'M04', text: 'Vote only once per term' },
    ],
    budget: { actions: 8 },
    solution: [
      ['mutate M10 on', 'cut s2 s1', 'cut s2 s3', 'put joe 1', 'wait 300ms', 'kill s2', 'get joe'],
    ],
  },
};

/** This revision counted only c1 reading ann = 100 after a write by c2, even if c2 wrote 100 again. */
const readOld: SceneSource = {
  format: 'loom/1',
  id: 'read-old',
  title: 'Read an old value',
  edition: 6,
  seed: 4,
  cluster: { stores: 3, clients: 2, config: { 'client.lease-reads': true } },
  steer: [{ electionTimeout: S1_FIRST }],
  script: [
    {
      id: 'ready',
      do: ['c1: put ann 100'],
      until: "leader('r1') == 's1' && op(1).ended && quiet()",
      say: 'S1 is the leader, and ann is 100.',
    },
  ],
  challenge: {
    task: 'Read an old value.',
    solved: 'A client read an old value.',
    goals: [
      {
        text: 'c2 changes ann',
        when: "ops('c2').some(o => o.type == 'put' && o.key == 'ann' && o.ok)",
      },
      {
        text: 'After that, c1 still reads 100',
        when: "ops('c1').some(r => r.type == 'get' && r.ok && r.value == '100' && ops('c2').some(w => w.type == 'put' && w.ok && w.at <= r.started))",
      },
    ],
    allow: ['kill', 'restart', 'pause', 'cut', 'put', 'get', 'campaign'],
    rules: [
      { rule: 'M01', text: 'Never vote for an older log' },
      { rule: 'M13', text: 'Check that you still lead before you answer a read' },
      { rule: 'M06', text: 'Write to disk before you answer' },
    ],
    budget: { actions: 8 },
    solution: [['c2: put ann 100', 'wait 1s', 'c1: get ann']],
  },
};

export const RETIRED: readonly SceneSource[] = [
  noWinner,
  keepThePromise,
  wrongTotal,
  keepThePromise2,
  leaveALock,
  loseAWrite,
  readOld,
];
