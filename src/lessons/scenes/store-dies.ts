// A lesson in which a store fails permanently. PD waits, declares it down, and rebuilds its replicas on another store.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from './accounts.ts';
import { powerOf, thenWrite } from './store-power.ts';

export const storeDies = defineScene({
  id: 'store-dies',
  title: 'What if a store never comes back?',
  minutes: 4,
  seed: 16,
  cluster: { stores: 4, config: { 'replication.max-replicas': 3, ...STILL_PD } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  picture: 'majority',
  show: ['all-stores', 'values', 'region', 'voters', 'pd'],
  script: [
    {
      id: 'written',
      do: ['put ann 1', 'put zoe 1'],
      until: "ops().every(o => o.ended) && leader('r1') == 's1'",
      within: '10s',
      show: ['all-stores', 'values', 'region', 'voters'],
      highlight: ['mark:voters'],
      title: 'Four stores, three replicas.',
      say: 'c1 wrote ann and zoe. PD keeps [three replicas](mark:voters) of every Region, so one of the four stores has none.',
    },
    {
      id: 'three-copies',
      do: ['split m'],
      until:
        "regions().length == 2 && regions().every(r => r.leader == 's1' && r.stores.length == 3)",
      within: '10s',
      expect: [
        'ops().every(o => o.ok)',
        "store('s3').regions.length == 2",
        "store('s4').regions.length == 0",
      ],
      show: ['all-stores', 'values', 'region', 'voters'],
      highlight: ['store:s3', 'store:s4'],
      title: 'Both Regions depend on S3.',
      say: 'The Region splits, and we follow the half with zoe. Both halves have replicas on S1, S2 and [S3](store:s3). [S4](store:s4) is empty.',
    },
    {
      id: 'silent',
      ask: {
        question: 'S3 dies. What does PD do in the first seconds?',
        options: [
          { id: 'nothing', text: 'It waits and watches', note: 'Two copies are left' },
          {
            id: 'copies',
            text: 'It makes new copies',
            note: 'S4 has room for them',
            why: 'Copying is expensive, and most stores are back soon. [PD](pd) waits before it gives up on a store.',
          },
        ],
        answer: "operators().length == 0 ? 'nothing' : 'copies'",
        rule: 'PD replaces a store only after it has been silent for max-store-down-time.',
        decidedBy: 'pd/store-down',
      },
      do: ['kill s3', 'put ann 2'],
      until: "store('s3').pd == 'Disconnected'",
      within: '10s',
      expect: ['op(3).ok', 'operators().length == 0'],
      highlight: ['store:s3', 'pd'],
      title: 'Nothing, at first.',
      say: '[S3](store:s3) dies and does not come back. The other two go on. [PD](pd) marks S3 as Disconnected but moves nothing yet, because most stores come back.',
    },
    {
      id: 'given-up',
      until: "seen('pd/operator-created', e => e.operator.desc == 'replace-rule-down-peer')",
      bind: {
        $silent: "last('pd/operator-created').operator.reason.silentMs",
        $seconds: '($silent + 50 - ($silent + 50) % 100) / 1000',
      },
      expect: [
        "operators().every(o => o.reason == 'store-down')",
        "store('s4').regions.length == 0",
      ],
      highlight: ['pd'],
      title: 'PD gives up on S3.',
      say: '[PD](pd) has not heard from S3 for {{$seconds}} seconds, longer than its setting max-store-down-time allows. It now treats S3 as lost and orders new replicas on S4.',
    },
    {
      id: 'copied',
      until: "seen('raft/snapshot-restored', e => e.node == 's4')",
      within: '20s',
      highlight: ['store:s4'],
      title: 'The survivors supply the data.',
      say: 'The leader sends [S4](store:s4) a snapshot, a copy of all the Region’s data. S3 is not needed for that: the other two have everything it had.',
    },
    {
      id: 'whole',
      until: "count('pd/operator-ended', e => e.desc == 'replace-rule-down-peer') == 2",
      within: '40s',
      expect: [
        "count('pd/operator-ended', e => e.desc == 'replace-rule-down-peer' && e.status == 'SUCCESS') == 2",
        "store('s4').regions.length == 2",
        "regions().every(r => last('raftstore/region-changed', e => e.region == r.id).to.peers.every(p => p.storeId != 3 && p.role == 'Voter'))",
      ],
      highlight: ['mark:voters'],
      title: 'There is one to spare again.',
      say: 'Both Regions have [three replicas](mark:voters) again, on S1, S2 and S4. The dead store is no longer a member of any Region.',
    },
    {
      id: 'next',
      do: ['kill s2', 'put ann 3', 'put zoe 3'],
      until: 'ops().every(o => o.ended)',
      within: '10s',
      expect: ['ops().every(o => o.ok)', "regions().every(r => r.leader == 's1')"],
      show: ['all-stores', 'values', 'region', 'saved'],
      highlight: ['mark:saved', 'store:s2'],
      title: 'The repair pays off at the next failure.',
      say: 'Now [S2](store:s2) dies as well. Without the repair, only one replica of three would be up. With it, [S1 and S4](mark:saved) are a majority, so c1 can still write.',
      try: {
        say: 'Click S4 to switch it off, and S3 to restart it. After each click, c1 tries a new write. Can S3 take S4’s place?',
        handles: powerOf('s1', 's2', 's3', 's4'),
        ...thenWrite('zoe'),
        goal: {
          when: "store('s1').up && store('s3').up && !store('s4').up && !region('r1').voters.includes('s3') && !client('c1').last.ok",
          say: 'S3 runs, but writes have stopped. PD replaced its replica, so it no longer counts toward a majority.',
        },
      },
    },
  ],
});
