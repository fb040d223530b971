// Repeats the lease lesson with the lease rule deliberately broken, so that a read misses a completed write.

import { defineScene } from '../../scenes/scene-format.ts';
import { delayHandle } from './timer-handles.ts';

export const staleRead = defineScene({
  id: 'stale-read',
  title: 'What if an old leader does not check its lease?',
  minutes: 3,
  seed: 9,
  cluster: { stores: 3, clients: 2, config: { 'client.lease-reads': true } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  picture: 'timestamps',
  show: ['lanes-only'],
  script: [
    {
      id: 'one',
      do: ['c1: put ann 1'],
      until: "op(1).ended && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      bind: { $old: "leader('r1')", $term: "region('r1').term" },
      expect: ["$old == 's1'"],
      highlight: ['mark:lease', 'store:{{$old}}'],
      title: 'The leader has a lease.',
      say: 'ann is 1, and [{{$old}}](store:{{$old}}) is the leader. During its [lease](mark:lease) no other store can be elected, so it may answer reads without asking anyone.',
    },
    {
      id: 'broken',
      do: ['mutate raftstore/lease-valid on'],
      until: '50ms',
      highlight: ['mark:lease'],
      title: 'Now nobody checks the lease.',
      say: 'We break one rule on every store: a leader no longer checks whether its [lease](mark:lease) has ended. It answers reads for as long as it thinks it is the leader.',
    },
    {
      id: 'cut',
      do: ['partition s1,c1|s2,s3,c2,pd1', 'set-timer s2 1200ms s3 1900ms'],
      until: "leaders('r1').some(l => l != $old)",
      within: '5s',
      bind: { $new: "leaders('r1').find(l => l != $old)", $next: "region('r1').term" },
      expect: ["peer($old).role == 'leader'"],
      highlight: ['mark:no-lease', 'store:{{$old}}', 'store:{{$new}}'],
      title: 'Two stores think that they lead.',
      say: 'We cut {{$old}} and c1 off, and the others elect [{{$new}}](store:{{$new}}) in term {{$next}}. {{$old}} has not heard of that, and [leads without a lease](mark:no-lease). That alone does no harm.',
    },
    {
      id: 'written',
      do: ['c2: put ann 2'],
      until: 'op(2).ended',
      within: '5s',
      expect: ['op(2).ok'],
      highlight: ['mark:write'],
      title: 'ann changes, and the old leader misses it.',
      say: 'c2 [writes ann = 2](mark:write) through {{$new}} and gets its confirmation. On {{$old}}, ann is still 1.',
    },
    {
      id: 'stale',
      do: ['c1: get ann'],
      until: 'op(3).ended',
      within: '5s',
      expect: ["op(3).value == '1'"],
      highlight: ['mark:read', 'mark:write'],
      title: 'Without a lease, a leader can return old data.',
      say: 'c1 asks {{$old}} and [gets 1](mark:read). The [write of 2](mark:write) had ended before this read began, so 1 was out of date. Checking the lease prevents exactly that.',
      try: {
        say: 'Drag c1’s read to a moment at which 1 is still a correct answer.',
        from: 'written',
        handles: [
          delayHandle('time:c1', 'c1 reads after {{$late}} ms', { max: 700, step: 50, start: 250 }),
        ],
        do: [
          'c2: put ann 2',
          'wait {{$late}}ms',
          'c1: get ann',
          'wait until {op(2).ended && op(3).ended} within 400ms',
        ],
        goal: {
          when: "op(3).value == '1' && op(3).started < op(2).at",
          say: 'This read began before the write ended. While the two overlap, either value is correct.',
        },
      },
    },
  ],
});
