// A lesson on why an even number of replicas gains nothing. Any two majorities must overlap, so four replicas need three.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from './accounts.ts';
import { powerOf, replicasUpTo, thenWrite } from './store-power.ts';

const POWER = powerOf('s1', 's2', 's3', 's4', 's5', 's6', 's7');

export const fourStores = defineScene({
  id: 'four-stores',
  title: 'Why are four stores no safer than three?',
  minutes: 5,
  seed: 1,
  cluster: {
    stores: 7,
    // PD must not replace a dead store or move a replica on its own during the lesson.
    config: { 'replication.max-replicas': 3, 'pd.max-store-down-time': 3_600_000, ...STILL_PD },
  },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  picture: 'majority',
  show: ['values', 'saved', 'client'],
  script: [
    {
      id: 'three',
      do: ['put ann 100'],
      until: 'op(1).ok && quiet()',
      expect: ["leader('r1') == 's1'", "region('r1').voters.length == 3"],
      show: ['values', 'voters', 'client'],
      highlight: ['mark:voters'],
      title: 'Three stores keep ann.',
      say: 'Each has a full copy, called a replica. A write needs [a majority](mark:voters), which means more than half: two of the three.',
    },
    {
      id: 'one-fails',
      do: ['kill s3', 'put ann 90'],
      until: 'op(2).ok',
      highlight: ['mark:saved', 'store:s3'],
      title: 'One may fail.',
      say: '[S3](store:s3) dies, and c1 writes again. The other two [save the write](mark:saved), so it succeeds. A second failure would stop all writes.',
    },
    {
      id: 'fourth',
      do: ['restart s3', 'config set max-replicas 4'],
      until:
        "region('r1').voters.join(' ') == 's1 s2 s3 s4' && peer('s3').applied == region('r1').commit && quiet()",
      within: '60s',
      show: ['values', 'client'],
      highlight: ['store:s4'],
      title: 'We add a fourth replica.',
      say: 'S3 is back, and [S4](store:s4) gets a fourth replica.',
    },
    {
      id: 'half',
      ask: {
        question: 'S3 and S4 die. Can c1 write?',
        options: [
          {
            id: 'yes',
            text: 'Yes',
            note: 'Half are left',
            why: 'Half is not enough. S3 and S4 might only be cut off, and could claim the same. Both halves would then write different values. So [ann = 80](mark:open) is not committed.',
          },
          { id: 'no', text: 'No', note: 'Half are gone' },
        ],
        answer: "op(3).ok ? 'yes' : 'no'",
        rule: 'A majority is more than half, so a majority of four is three.',
        decidedBy: { rule: 'raft/commit-quorum', holds: false },
      },
      do: ['kill s3', 'kill s4', 'put ann 80'],
      until: "op(3).ended && leader('r1') == null",
      expect: ["op(3).status == 'undetermined'", "key('ann').value == '90'"],
      show: ['values', 'voters', 'client'],
      highlight: ['mark:voters', 'mark:open'],
      title: 'No, two of four is not a majority.',
      say: 'S1 and S2 have [ann = 80](mark:open), but cannot commit it: [a majority of four](mark:voters) is three. Two failures stop four stores, just as they stop three.',
    },
    {
      id: 'missed',
      do: ['restart s3', 'restart s4', 'cut s1 s4', 'set-timer s1 1300ms s2 1900ms', 'put ann 70'],
      until:
        "op(4).ok && peer('s2').applied == region('r1').commit && peer('s3').applied == region('r1').commit",
      expect: ["leader('r1') == 's1'", "peer('s4').lastIndex < peer('s3').lastIndex"],
      highlight: ['mark:saved', 'store:s4'],
      title: 'S4 misses a write.',
      say: 'Both are back, but [S4](store:s4) cannot hear S1. It misses ann = 70, which the other three [save](mark:saved).',
    },
    {
      id: 'overlap',
      ask: {
        question: 'Now S1 dies. Which stores could become the next leader?',
        options: [
          { id: 'no', text: 'Any that has the write' },
          {
            id: 'yes',
            text: 'Any that is still running',
            why: 'S4 would need three votes, and three stores [saved the write](mark:saved). Some store is [in both](mark:both) groups, and it refuses a candidate whose log is behind. So they [elected S2](mark:elected).',
          },
        ],
        answer: "peer(leader('r1')).lastIndex > peer('s4').lastIndex ? 'no' : 'yes'",
        rule: 'Any two majorities share a store, and it votes for no candidate that lacks its writes. So every leader has every committed write.',
        decidedBy: 'raft/vote-log',
      },
      do: ['kill s1', 'heal', 'set-timer s2 1100ms s3 1900ms s4 1900ms'],
      until: "leader('r1') == 's2'",
      show: ['values', 'saved', 'elected', 'stacks'],
      highlight: ['mark:saved', 'mark:elected', 'mark:both'],
      title: 'Any with the write: majorities overlap.',
      say: 'Three stores [saved the write](mark:saved). Then S1 died, and three [elected S2](mark:elected). Some store has to be [in both](mark:both) groups. Two pairs could miss each other, so a majority of four is three.',
      try: {
        say: 'Click a store to switch it off or on, and c1 tries a write. Stop the writes with half of the replicas still up.',
        handles: [...POWER, replicasUpTo(7, 4)],
        ...thenWrite('ann'),
        goal: {
          when: "region('r1').voters.filter(s => store(s).up).length * 2 == region('r1').voters.length && !client('c1').last.ok",
          say: 'Half is not a majority. Two halves share no store, so neither may go on alone.',
        },
      },
    },
    {
      id: 'fifth',
      do: ['restart s1', 'config set max-replicas 5'],
      until:
        "region('r1').voters.join(' ') == 's1 s2 s3 s4 s5' && peer('s1').applied == region('r1').commit && quiet()",
      within: '60s',
      show: ['values', 'voters', 'stacks'],
      highlight: ['mark:voters', 'mark:spare'],
      title: 'Of five, two may fail.',
      say: 'S1 is back, and we add a fifth replica. [A majority of five](mark:voters) is still three, so now there are [two to spare](mark:spare).',
    },
    {
      id: 'five',
      do: ['kill s3', 'kill s4', 'put ann 60'],
      until: 'op(5).ok',
      show: ['values', 'saved', 'stacks'],
      highlight: ['mark:saved', 'mark:spare'],
      title: 'Add replicas two at a time.',
      say: 'S3 and S4 die again, and this time three stores [save the write](mark:saved). An even number of replicas is one more copy, but only the next odd number has one more [to spare](mark:spare).',
      try: {
        say: 'Drag the number of replicas, and click stores to switch them off or on. Get a write through with three replicas down.',
        handles: [...POWER, replicasUpTo(7, 5)],
        ...thenWrite('ann'),
        goal: {
          when: "region('r1').voters.filter(s => !store(s).up).length == 3 && client('c1').last.ok",
          say: 'It takes seven replicas, so that the four that are left are still a majority.',
        },
      },
    },
  ],
});
