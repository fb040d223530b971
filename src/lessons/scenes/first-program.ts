// A lesson on the requests that TiKV's official client sends for one transfer. A script cannot use a response in a later
// request, so the timestamps that PD returns in this run are hard-coded, and the steps check them.

import { defineScene } from '../../scenes/scene-format.ts';

const START_TS = 524288001;
const COMMIT_TS = 694681601;

const ANSWER = "last('client/outside-answered').answer";

/** Formats a message as a quoted JSON argument. Backslashes are doubled, because the console unescapes arguments first. */
const quoted = (message: object): string =>
  `'${JSON.stringify(message).replaceAll('\\', '\\\\').replaceAll('\xfb', '\\xfb')}'`;

const toPd = (rpc: string, call: object): string =>
  `c2: outside pd1 ${rpc} ${quoted({ type: 'pd-request', call })}`;

function toStore(store: number, rpc: string, request: object): string {
  const context = {
    regionId: 1,
    regionEpoch: { confVer: 1, version: 1 },
    peer: { id: 100 + store, storeId: store, role: 'Voter' },
    term: 0,
  };
  return `c2: outside s${store} ${rpc} ${quoted({ type: 'txn-request', context, request })}`;
}

const TSO = toPd('Tso', { type: 'tso', count: 1 });

/** The key `ann` as sent to PD: with the transactional key prefix, and padded to an eight-byte group. */
const ENCODED_ANN = 'xann\0\0\0\0\xfb';

const READ_BOTH = toStore(1, 'KvBatchGet', {
  type: 'batch-get',
  keys: ['ann', 'bob'],
  version: START_TS,
  isolation: 'SI',
  resolvedLocks: [],
  committedLocks: [],
  isReplicaRead: false,
});

const put = (key: string, value: string): object => ({
  op: 'Put',
  key,
  value,
  assertion: 'None',
  pessimisticAction: 'SkipPessimisticCheck',
  expectedForUpdateTs: null,
});

const prewrite = (store: number): string =>
  toStore(store, 'KvPrewrite', {
    type: 'prewrite',
    mutations: [put('ann', '70'), put('bob', '130')],
    primary: 'ann',
    startTs: START_TS,
    lockTtl: 3000,
    forUpdateTs: 0,
    minCommitTs: 0,
    maxCommitTs: 0,
    txnSize: 2,
    useAsyncCommit: false,
    secondaries: [],
    tryOnePc: false,
    isRetryRequest: false,
    assertionLevel: 'Off',
  });

const answered = (count: number): string => `count('client/outside-answered') == ${count}`;

export const firstProgram = defineScene({
  id: 'first-program',
  title: 'What does my program send?',
  minutes: 4,
  seed: 2,
  picture: 'program',
  cluster: { stores: 3, clients: 2, config: { 'schedule.leader-schedule-limit': 0 } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'accounts',
      do: ['begin as setup', 'put ann 100', 'put bob 100', 'commit'],
      until: "txn('setup').phase == 'done' && locks().length == 0 && quiet()",
      within: '15s',
      highlight: ['store:s1'],
      title: 'Your program moves 30 from ann to bob.',
      say: 'Both accounts have 100, in one Region that [S1](store:s1) leads. Your program uses TiKV’s official client: it begins, reads both accounts, writes both, and commits.',
    },
    {
      id: 'begins',
      ask: {
        question: 'Your program calls begin. Who gets the request?',
        options: [
          { id: 'pd', text: 'PD', note: 'It serves the whole cluster' },
          {
            id: 'leader',
            text: 'The leader',
            note: 'It has the accounts',
            why: 'A transaction may touch many Regions, so no single leader can start it. The client gets a start timestamp from [PD](pd).',
          },
        ],
        answer: "last('client/outside-sent').to == 'pd1' ? 'pd' : 'leader'",
        rule: 'A client gets timestamps and routes from PD, and data from the stores.',
      },
      do: [TSO],
      until: answered(1),
      expect: [`${ANSWER}.answer.timestamp == ${START_TS}`],
      highlight: ['pd'],
      title: 'PD does.',
      say: 'Beginning a transaction only means getting a start timestamp from [PD](pd). No store knows about it yet.',
    },
    {
      id: 'looks-up',
      do: [toPd('GetRegion', { type: 'get-region', key: ENCODED_ANN })],
      until: answered(2),
      expect: [`${ANSWER}.answer.leader.storeId == 1`],
      highlight: ['pd'],
      title: 'The client asks where ann lives.',
      say: 'Your program reads ann and bob. The client doesn’t know where they live, so it asks [PD](pd), and remembers the answer: Region 1, led by S1.',
    },
    {
      id: 'reads',
      do: [READ_BOTH, 'transfer-leader s2'],
      until: `${answered(3)} && leader('r1') == 's2' && quiet()`,
      expect: [`${ANSWER}.result.response.pairs.every(pair => pair.value == '100')`],
      highlight: ['store:s2'],
      title: 'Reads go out, and writes wait.',
      say: 'The client reads both accounts from S1. It holds your two put calls back until you commit. Meanwhile [S2](store:s2) becomes the leader, and nobody tells the client.',
    },
    {
      id: 'refused',
      ask: {
        question: 'Your program commits, and the client sends its prewrite to S1. What does S1 do?',
        options: [
          {
            id: 'forwards',
            text: 'It forwards it',
            note: 'S2 can handle it',
            why: 'Then the client would keep asking the wrong store, [S1](store:s1), and pay for the detour every time. So S1 answers NotLeader and names S2, and the client library tries again there.',
          },
          { id: 'refuses', text: 'It refuses it', note: 'The client can try S2' },
        ],
        answer: `${ANSWER}.result.ok ? 'forwards' : 'refuses'`,
        rule: 'Only the leader accepts writes. Any other store answers NotLeader, and names the leader if it knows one.',
        decidedBy: { rule: 'raftstore/leader-only', holds: false },
      },
      do: [prewrite(1)],
      until: answered(4),
      expect: [`${ANSWER}.result.error.type == 'NotLeader'`],
      highlight: ['store:s1'],
      title: 'It refuses.',
      say: '[S1](store:s1) answered NotLeader and named S2. The client library handles this itself, so your program sees no error.',
    },
    {
      id: 'retries',
      do: [prewrite(2)],
      until: answered(5),
      expect: ["lock('ann') != null && lock('bob') != null"],
      highlight: ['store:s2'],
      title: 'The client tries the new leader.',
      say: 'It sends the same prewrite to [S2](store:s2), which locks both keys. Nobody can see the new values yet.',
    },
    {
      id: 'commit-timestamp',
      do: [TSO],
      until: answered(6),
      expect: [`${ANSWER}.answer.timestamp == ${COMMIT_TS}`],
      highlight: ['pd'],
      title: 'The commit needs a timestamp too.',
      say: 'With both locks in place, the client gets a commit timestamp from [PD](pd).',
    },
    {
      id: 'commits',
      do: [
        toStore(2, 'KvCommit', {
          type: 'commit',
          keys: ['ann', 'bob'],
          startTs: START_TS,
          commitTs: COMMIT_TS,
        }),
      ],
      until: answered(7),
      expect: ["key('ann').value == '70' && key('bob').value == '130'"],
      highlight: ['store:s2'],
      title: 'One commit, four requests.',
      say: '[S2](store:s2) made both new values visible. To watch your own program like this, run loom playground, and point the client at the address it prints.',
    },
  ],
});
