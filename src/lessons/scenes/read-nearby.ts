// A lesson that compares leader, follower and stale reads by a client far from the leader. Only a stale read avoids
// contacting the leader, provided that it reads at or before the follower's safe timestamp.

import { defineScene, type HandleSource } from '../../scenes/scene-format.ts';

const ZONES = { s1: 'west', s2: 'west', pd: 'west', c1: 'west', s3: 'east', c2: 'east' };
const CUT = 'partition zone=west|zone=east';
/** Long enough for two resolved-ts rounds, so that a connected follower's safe timestamp catches up. */
const TWO_ROUNDS = '2400ms';

const took = (op: number): string => `op(${op}).at - op(${op}).started`;
const servedByS3 = (op: number): string =>
  `op(${op}).ok && op(${op}).to == 's3' && op(${op}).attempts == 1`;

/** Creates a draggable control for the stale read's age, from `oldest` seconds ago to now in half-second steps. */
const readAgo = (start: number, oldest: number): HandleSource => ({
  name: '$ago',
  on: 'read',
  values: Array.from({ length: 2 * oldest + 1 }, (_, halves) => oldest - halves / 2),
  start,
  label: 'Read {{$ago}} s ago',
});

const OCEAN_LINK: HandleSource = {
  name: '$link',
  on: 'zones:west-east',
  values: ['cut', 'works'],
  label: ['Link cut', 'Link works'],
};

const LAST_READ = "ops('c2').at(-1)";

const READ_AGAIN = [
  'c2: read ann --stale {{$ago}}s',
  "wait until {client('c2').open.length == 0} within 1500ms",
];

export const readNearby = defineScene({
  id: 'read-nearby',
  title: 'Can a read stay close to home?',
  minutes: 6,
  seed: 5,
  cluster: {
    stores: 3,
    clients: 2,
    config: {
      'resolved-ts.enable': true,
      'network.jitter': 0,
      'disk.fsync-jitter': 0,
      'schedule.leader-schedule-limit': 0,
      // Prevent log compaction and retries of the held commit, which would distract from the reads.
      'raftstore.raft-log-gc-threshold': 50,
      'raftstore.raft-log-gc-count-limit': 250,
      'client.rpc-timeout': 10_000,
    },
  },
  picture: 'freshness',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'ocean',
      picture: 'cluster',
      do: [
        ...Object.entries(ZONES).map(([node, zone]) => `store label ${node} zone=${zone}`),
        'latency zone=west zone=west 1ms',
        'latency zone=east zone=east 1ms',
        'latency zone=west zone=east 80ms',
        'c2: begin as setup',
        'c2: put ann 100',
        'c2: put bob 130',
        'c2: commit',
      ],
      until: '6s',
      expect: [
        "op(4).ok && leader('r1') == 's1'",
        "link('c2', 's1').latency == 80 && link('c2', 'pd').latency == 80",
        "link('c2', 's3').latency == 1",
      ],
      highlight: ['client:c2', 'store:s3'],
      title: 'The leader is an ocean away.',
      say: 'This cluster spans two data centers, called zones. [c2](client:c2) is 80 ms from the leader, S1, but only 1 ms from the follower [S3](store:s3).',
    },
    {
      id: 'follower',
      show: ['times'],
      ask: {
        question: 'c1 writes ann = 70, and c2 needs the newest value. Is S3 faster than S1?',
        options: [
          {
            id: 'instant',
            text: 'Much faster',
            why: 'S3 has a value, but cannot tell whether it is the newest. So in a [follower read](mark:follower-read), it first asks S1 how far the log is committed, across the ocean.',
          },
          {
            id: 'half',
            text: 'Twice as fast',
            why: 'One crossing is not enough. In a [follower read](mark:follower-read), S3 asks S1 how far the log is committed, and must wait for the answer.',
          },
          { id: 'same', text: 'No faster at all' },
        ],
        answer: "$follower < $leader / 4 ? 'instant' : $follower < $leader ? 'half' : 'same'",
        rule: 'A read of the newest data must involve the leader, whichever replica serves it.',
      },
      action: { label: 'Write 70, then read from both', on: 'client:c2' },
      do: [
        'c1: begin as A',
        'c1: put ann 70',
        'c1: commit',
        'c2: read ann',
        'c2: read ann --path replica --store s3',
      ],
      until: '2500ms',
      bind: { $leader: took(8), $follower: took(9) },
      expect: [
        servedByS3(9),
        "op(8).to == 's1' && op(8).value == '70' && op(9).value == '70'",
        '$follower == $leader',
      ],
      highlight: ['mark:follower-read'],
      title: 'No, S3 is just as slow.',
      say: 'A [leader read](mark:leader-read) crosses the ocean and comes back. So does a [follower read](mark:follower-read): S3 might have missed your write, so it first asks S1. What if an older value would do?',
    },
    {
      id: 'stale',
      show: ['no-replicas'],
      action: { label: 'Read ann as of 3 s ago', on: 'client:c2' },
      do: ['c2: read ann --stale 3s'],
      until: 'op(10).ended',
      bind: { $stale: took(10) },
      expect: [servedByS3(10), "op(10).value == '100' && key('ann').value == '70'", '$stale < 80'],
      highlight: ['mark:read'],
      title: 'An older value is close by.',
      say: 'ann is 70 now, but S3 also keeps its older version. [Three seconds ago](mark:read), ann was 100, and S3 can say so without asking anyone. This is a stale read.',
    },
    {
      id: 'safe',
      until: 'op(10).ended',
      expect: ['stores().every(s => safeTs(s.id) > 0)'],
      highlight: ['mark:safe', 'mark:read'],
      title: 'S3 knows which part of the past is final.',
      say: 'Every second, the leader names a moment up to which nothing more can commit. Once S3 has those commits, that moment is its safe timestamp: the end of [its green bar](mark:safe).',
      try: {
        say: 'Drag the read until S3 refuses it.',
        from: 'stale',
        handles: [readAgo(3, 6), { ...OCEAN_LINK, start: 'works', do: [CUT] }],
        do: READ_AGAIN,
        goal: {
          when: `${LAST_READ}.attempts > 1`,
          say: 'Past its safe timestamp, S3 refuses, and the read must cross the ocean. Next, see what a slow write does.',
        },
      },
    },
    {
      id: 'lock',
      show: ['no-replicas', 'no-read'],
      action: { label: 'Write 40, but hold its commit' },
      // Use a pessimistic transaction, which keeps renewing its lock. Otherwise the lock would expire after 3 seconds.
      do: [
        'hold kv-commit from c1',
        'c1: begin pessimistic as B',
        'c1: lock ann',
        'c1: put ann 40',
        'c1: commit',
      ],
      until: '3500ms',
      expect: ["lock('ann').expired == false && lock('bob') == null"],
      highlight: ['lock:ann'],
      title: 'A lock stays open.',
      say: 'c1 [locked ann](lock:ann) over 3 seconds ago, and put 40 behind the lock: the prewrite. Its commit is still held back.',
    },
    {
      id: 'held-back',
      ask: {
        question: 'c2 asks S3 for bob as of 3 seconds ago. Who answers?',
        options: [
          {
            id: 'nearby',
            text: 'S3, by itself',
            note: 'bob has no lock',
            why: 'One [safe timestamp](mark:safe) covers all keys, and it stops at [the lock on ann](lock:ann), so S3 refuses. S1 needs no safe timestamp: as the leader, it knows every lock, and bob has none.',
          },
          { id: 'leader', text: 'The leader', note: 'S3 cannot be sure' },
          {
            id: 'nobody',
            text: 'Nobody yet',
            note: 'c1 must finish first',
            why: '[The lock on ann](lock:ann) stops every [safe timestamp](mark:safe), so S3 refuses. But S1 needs none: as the leader, it knows every lock, and bob is not locked.',
          },
        ],
        answer: "!op(15).ok ? 'nobody' : op(15).to == 's3' ? 'nearby' : 'leader'",
        rule: 'The oldest lock of an unfinished commit holds back the safe timestamp of its whole Region.',
        decidedBy: 'resolved-ts/stop-at-locks',
      },
      action: { label: 'Read bob as of 3 s ago', on: 'client:c2' },
      do: ['c2: read bob --stale 3s'],
      until: 'op(15).ended',
      bind: { $safe: "safeTs('s3')" },
      expect: [
        "op(15).to == 's1' && op(15).value == '130'",
        "stores().every(s => safeTs(s.id) == txn('B').startTs)",
      ],
      highlight: ['lock:ann'],
      title: 'The leader, because S3 refuses.',
      say: 'The commit may still land anywhere along [the lock](lock:ann), so every [safe timestamp](mark:safe) stops there, for bob too. But S1 needs none: as the leader, it knows every lock, and bob is not locked.',
    },
    {
      id: 'cut',
      show: ['no-read'],
      action: { label: 'Cut off the east, then commit' },
      do: [CUT, 'release all'],
      until: TWO_ROUNDS,
      expect: [
        "key('ann').value == '40' && lock('ann') == null",
        "safeTs('s1') > $safe && safeTs('s2') > $safe && safeTs('s3') == $safe",
      ],
      highlight: ['mark:safe', 'store:s3'],
      title: 'Without news, a safe timestamp stops.',
      say: 'ann = 40 commits at the timestamp that it already had, and S1 and S2 move on. [S3](store:s3) hears nothing, so its [safe timestamp](mark:safe) falls behind. Can it still answer anything?',
    },
    {
      id: 'alone',
      action: { label: 'Read ann as of 7 s ago', on: 'store:s3' },
      do: ['c2: read ann --stale 7s'],
      until: 'op(16).ended',
      expect: [servedByS3(16), "op(16).value == '70'"],
      highlight: ['mark:safe', 'mark:read'],
      title: 'For old data, S3 needs no leader.',
      say: 'Up to its [safe timestamp](mark:safe), S3 answers alone, even if it is cut off. A newer [read](mark:read) must cross the ocean, so it waits if the link is cut.',
      try: {
        say: 'Get S3 to answer with the new value, 40.',
        from: 'cut',
        handles: [
          readAgo(7, 8),
          { ...OCEAN_LINK, start: 'cut' },
          {
            name: '$lock',
            on: 'lock',
            values: ['open', 'gone'],
            start: 'gone',
            label: ['Lock open', 'Committed'],
          },
        ],
        bind: {
          $cut: `$link == 'cut' ? '${CUT}' : 'wait 0s'`,
          $release: "$lock == 'gone' ? 'release all' : 'wait 0s'",
        },
        do: ['{{$cut}}', '{{$release}}', `wait ${TWO_ROUNDS}`, ...READ_AGAIN],
        goal: {
          when: `${LAST_READ}.to == 's3' && ${LAST_READ}.value == '40'`,
          say: 'S3 has caught up. That takes both a working link and a finished commit.',
        },
      },
    },
  ],
});
