// A client far from the leader reads in three ways. Only a stale read stays in its zone, up to the safe timestamp.

import { defineScene, type HandleSource } from '../../scenes/scene-format.ts';

const ZONES = { s1: 'west', s2: 'west', pd: 'west', c1: 'west', s3: 'east', c2: 'east' };
const CUT = 'partition zone=west|zone=east';
/** This is long enough for two rounds, so a follower that hears its leader catches up. */
const TWO_ROUNDS = '2400ms';

const took = (op: number): string => `op(${op}).at - op(${op}).started`;
const servedByS3 = (op: number): string =>
  `op(${op}).ok && op(${op}).to == 's3' && op(${op}).attempts == 1`;

/** The handle has a place every half second, from `oldest` seconds ago to now. */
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

const READ_AGAIN = [
  'c2: read ann --stale {{$ago}}s',
  "wait until {client('c2').open.length == 0} within 1500ms",
];

export const readNearby = defineScene({
  format: 'loom/1',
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
      say: '[c2](client:c2) is 80 ms from the leader, S1, but only 1 ms from the follower [S3](store:s3).',
    },
    {
      id: 'follower',
      show: ['times'],
      ask: {
        question: 'c2 needs the newest value. Is S3 faster than S1?',
        options: [
          {
            id: 'instant',
            text: 'Much faster',
            note: 'S3 has the value',
            why: 'S3 has a value, but cannot tell whether it is the newest. So in a [follower read](mark:follower-read), it asks S1 for a read index, across the ocean.',
          },
          {
            id: 'half',
            text: 'Twice as fast',
            note: 'One crossing',
            why: 'News that is already on its way may be out of date. So in a [follower read](mark:follower-read), S3 asks S1 for a read index, and waits for the answer.',
          },
          { id: 'same', text: 'No faster', note: 'There and back' },
        ],
        answer: "$follower < $leader / 4 ? 'instant' : $follower < $leader ? 'half' : 'same'",
        rule: 'A read of the newest data must involve the leader, whichever replica serves it.',
      },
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
      title: 'No. It takes {{$follower}} ms from S3 too.',
      say: 'A [leader read](mark:leader-read) crosses the ocean and comes back. So does a [follower read](mark:follower-read): S3 may have missed a write, such as c1’s ann = 70, so it asks S1 for a read index.',
    },
    {
      id: 'stale',
      show: ['times'],
      do: ['c2: read ann --stale 3s'],
      until: 'op(10).ended',
      bind: { $stale: took(10) },
      expect: [servedByS3(10), "op(10).value == '100' && key('ann').value == '70'", '$stale < 80'],
      highlight: ['mark:stale-read'],
      title: '{{$stale}} ms, if it may be a little old.',
      say: 'c2 asks S3 for ann as of 3 seconds ago. This stale read [never leaves its zone](mark:stale-read). The price: it returns 100, although c1 has since written 70.',
    },
    {
      id: 'safe',
      until: 'op(10).ended',
      expect: ['stores().every(s => safeTs(s.id) > 0)'],
      highlight: ['mark:safe', 'mark:read'],
      title: 'S3 knows which part of the past is final.',
      say: 'Every second, the leader names a moment up to which nothing more can commit. Once S3 has those commits, that is its safe timestamp. [Up to there](mark:safe) it answers alone, and it refuses any newer [read](mark:read).',
      try: {
        say: 'Drag the read toward now. Then cut the ocean link, and try again. Which reads still work?',
        from: 'stale',
        handles: [readAgo(3, 6), { ...OCEAN_LINK, start: 'works', do: [CUT] }],
        do: READ_AGAIN,
      },
    },
    {
      id: 'lock',
      picture: 'cluster',
      do: ['hold kv-commit from c1', 'c1: begin as B', 'c1: put ann 40', 'c1: commit'],
      until: '3500ms',
      expect: ["lock('ann') != null && lock('bob') == null"],
      highlight: ['lock:ann'],
      title: 'A lock stays open.',
      say: 'c1 writes ann = 40, but we hold up its commit. [The lock on ann](lock:ann) is now more than 3 seconds old.',
    },
    {
      id: 'held-back',
      ask: {
        question: 'c2 asks S3 for bob as of 3 seconds ago. Who answers?',
        options: [
          {
            id: 'nearby',
            text: 'S3, alone',
            note: 'bob has no lock',
            why: 'A replica has one [safe timestamp](mark:safe) for all keys of its Region. It cannot pass [the lock on ann](lock:ann), whose commit may still land there. So S3 refuses, and S1 answers.',
          },
          { id: 'leader', text: 'The leader', note: 'S3 refuses' },
          {
            id: 'nobody',
            text: 'Nobody yet',
            note: 'c1 must finish first',
            why: '[The lock on ann](lock:ann) holds back the [safe timestamp](mark:safe) of the whole Region, so S3 refuses. But the leader can serve an ordinary read, and finds no lock on bob.',
          },
        ],
        answer: "!op(14).ok ? 'nobody' : op(14).to == 's3' ? 'nearby' : 'leader'",
        rule: 'The oldest lock of an unfinished commit holds back the safe timestamp of its whole Region.',
      },
      do: ['c2: read bob --stale 3s'],
      until: 'op(14).ended',
      bind: { $safe: "safeTs('s3')" },
      expect: [
        "op(14).to == 's1' && op(14).value == '130'",
        "stores().every(s => safeTs(s.id) == txn('B').startTs)",
      ],
      highlight: ['lock:ann'],
      title: 'The leader. One lock holds back the whole Region.',
      say: 'Until a reader removes [the expired lock](lock:ann), its commit may land at any timestamp after its transaction’s start. So the [safe timestamp](mark:safe) stops there, for bob too.',
    },
    {
      id: 'cut',
      show: ['no-read'],
      do: [CUT, 'release all'],
      until: TWO_ROUNDS,
      expect: [
        "key('ann').value == '40' && lock('ann') == null",
        "safeTs('s1') > $safe && safeTs('s2') > $safe && safeTs('s3') == $safe",
      ],
      highlight: ['mark:safe', 'store:s3'],
      title: 'Without news, a safe timestamp stops.',
      say: 'We cut the ocean link, and release the commit, which keeps its old timestamp. S1 and S2 move on. [S3](store:s3) hears nothing, so its [safe timestamp](mark:safe) falls behind.',
    },
    {
      id: 'alone',
      do: ['c2: read ann --stale 7s'],
      until: 'op(15).ended',
      expect: [servedByS3(15), "op(15).value == '70'"],
      highlight: ['mark:safe', 'mark:read'],
      title: 'For old data, S3 needs no leader.',
      say: 'Up to its [safe timestamp](mark:safe), S3 answers alone, even if it is cut off. A newer [read](mark:read) must cross the ocean, so it waits if the link is cut.',
      try: {
        say: 'Drag the read to 3 s ago, and mend the link. Then leave the lock open. What does S3 need to catch up?',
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
      },
    },
  ],
});
