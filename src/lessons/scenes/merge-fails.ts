// A lesson in which a merge fails because its target Region splits first. The source Region has already stopped taking
// writes, and resumes only after a majority of its replicas ask to roll the merge back.

import { defineScene } from '../../scenes/scene-format.ts';
import { STEADY } from './accounts.ts';
import { delayHandle } from './timer-handles.ts';

const SETTLED = 'ops().every(o => o.ended) && regions().every(r => r.leader != null)';

export const mergeFails = defineScene({
  id: 'merge-fails',
  title: 'What if a merge cannot finish?',
  minutes: 5,
  seed: 2,
  cluster: {
    stores: 3,
    clients: 2,
    config: {
      ...STEADY,
      'schedule.hot-region-schedule-limit': 0,
      // With these limits, the seven keys written in the first step split at the key `joe`.
      'coprocessor.region-split-keys': 3,
      'coprocessor.region-max-keys': 6,
    },
  },
  picture: 'merge',
  show: ['epochs'],
  script: [
    {
      id: 'epoch',
      do: ['c2: batch-put ann 100 bob 70 eve 55 joe 30 kim 25 pam 60 tom 80'],
      until: `regions().length == 2 && ${SETTLED} && quiet() && now >= 4000`,
      bind: { $source: "key('bob').region", $epoch: "region('r1').version" },
      expect: ["key('eve').region == $source", "key('joe').region == 1"],
      highlight: ['mark:changed'],
      title: 'Every split raises a Region’s epoch.',
      say: 'Keys run down, and time runs right. Region 1 has just split at joe, so it is now at [epoch {{$epoch}}](mark:changed). Next we try to merge the two parts again.',
    },
    {
      id: 'order',
      do: ['config set region-max-keys 24', 'merge r1001 r1'],
      until: "seen('raftstore/order-received', e => e.order == 'merge')",
      highlight: ['mark:source', 'mark:epoch'],
      title: 'PD orders a merge.',
      say: '[Region {{$source}}](mark:source), the source, is to join Region 1, the target. The order names the target as it is now, at [epoch {{$epoch}}](mark:epoch).',
    },
    {
      id: 'freeze',
      do: ['c1: put bob 71', 'split-at-leader r1 pam'],
      until: "seen('raftstore/request-refused', e => e.region == $source)",
      expect: ["seen('raftstore/merge-prepared')", "region('r1').version == $epoch"],
      highlight: ['mark:freeze'],
      title: 'The source freezes.',
      say: 'Region {{$source}} records the target’s epoch and [freezes](mark:freeze). It [rejects](mark:rejection) c1’s write.',
    },
    {
      id: 'owner',
      ask: {
        question: 'Region 1 splits at pam before it can take over. Who gets the frozen keys?',
        options: [
          {
            id: 'target',
            text: 'What is left of Region 1',
            why: 'After the split, Region 1 begins at pam and is no longer a neighbor. The keys were promised to Region 1 at epoch {{$epoch}}, but it is at [epoch {{$changed}}](mark:changed).',
          },
          {
            id: 'new',
            text: 'The new Region beside them',
            why: 'It is the neighbor now, but no log promises it these keys. They may go only to Region 1 at epoch {{$epoch}}, and that is at [epoch {{$changed}}](mark:changed).',
          },
          { id: 'neither', text: 'Neither of the two halves' },
        ],
        answer:
          "key('bob').region == $source ? 'neither' : key('bob').region == 1 ? 'target' : 'new'",
        rule: 'A frozen Region can join only the target that it recorded, at that very epoch.',
        decidedBy: 'raftstore/merge-target-unchanged',
      },
      until: "seen('raftstore/merge-doubted')",
      bind: { $changed: "region('r1').version", $neighbor: "key('joe').region" },
      expect: ["count('raftstore/merge-doubted') == 1", '$changed > $epoch'],
      highlight: ['mark:changed'],
      title: 'Neither.',
      say: 'The keys were promised to Region 1 at epoch {{$epoch}}. The split took it to [epoch {{$changed}}](mark:changed), and epochs never go back.',
    },
    {
      id: 'majority',
      ask: {
        question: 'One frozen replica has seen the new epoch. When can the merge roll back?',
        options: [
          { id: 'no', text: 'Once another has seen it too' },
          {
            id: 'yes',
            text: 'As soon as that replica asks',
            why: 'A store that missed a successful merge also finds the target changed. So one replica can be wrong, and the leader waits until [a majority has asked](mark:ballots).',
          },
        ],
        answer: "count('raftstore/merge-doubted') > 1 ? 'no' : 'yes'",
        rule: 'A merge is rolled back only if a majority of the source’s replicas ask for it.',
        decidedBy: 'raftstore/merge-rollback-quorum',
      },
      until: "seen('raftstore/admin-proposed', e => e.command == 'rollback-merge')",
      show: ['epochs', 'ballots'],
      highlight: ['mark:ballots'],
      title: 'It takes a majority.',
      say: 'One replica can be wrong: a store that missed a successful merge also finds the target changed. So the leader waits until [at least two of three have asked](mark:ballots).',
    },
    {
      id: 'thaw',
      until: `count('raftstore/merge-rolled-back') == 3 && ${SETTLED}`,
      expect: ["key('bob').region == $source", "key('bob').value == '71'"],
      highlight: ['mark:freeze', 'mark:changed'],
      title: 'The target changed, so the freeze ends.',
      say: 'Region {{$source}} [froze](mark:freeze) to join Region 1 at epoch {{$epoch}}, but found [epoch {{$changed}}](mark:changed). It rolls back, which raises its own epoch too. So c1 is [rejected](mark:rejection) once more for an old epoch, and then its write goes through.',
      try: {
        say: 'Drag the split to the right, until the merge goes through.',
        from: 'freeze',
        handles: [delayHandle('split:pam', 'Split at pam', { max: 80, step: 10 })],
        do: [
          'c1: put bob 71',
          'wait {{$late}}ms',
          'split-at-leader r1 pam',
          `wait until {${SETTLED} && count('raftstore/merge-rolled-back') + count('raftstore/region-merged') == 3} within 2s`,
        ],
        goal: {
          when: "count('raftstore/region-merged') == 3",
          say: 'This time the merge came first, while Region 1 was still at the promised epoch.',
        },
      },
    },
    {
      id: 'again',
      do: ['merge r1001 r1005'],
      until: "count('raftstore/region-merged') == 3",
      expect: ["key('bob').region == $neighbor", "key('bob').value == '71'"],
      highlight: ['mark:merged'],
      title: 'With a steady target, the merge wins.',
      say: 'We order a new merge, and no split gets in first. [Region {{$neighbor}}](mark:merged) takes the keys over. Whether a merge succeeds or fails, no key ever has two owners.',
    },
  ],
});
