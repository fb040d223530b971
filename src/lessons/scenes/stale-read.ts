// The lease scene again, but with its rule broken on purpose: a read misses a write that had already ended.

import { defineScene } from '../../scenes/scene-format.ts';

export const staleRead = defineScene({
  format: 'loom/1',
  id: 'stale-read',
  title: 'What if an old leader does not check its lease?',
  minutes: 3,
  seed: 9,
  cluster: { stores: 3, clients: 2, config: { 'client.lease-reads': true } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'one',
      do: ['c1: put x 1'],
      until: "op(1).ended && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      bind: { $old: "leader('r1')", $term: "region('r1').term" },
      expect: ["$old == 's1'"],
      highlight: ['store:{{$old}}', 'client:c1'],
      say: '{{$old}} is the leader in term {{$term}}, x is 1, and every rule holds.',
    },
    {
      id: 'broken',
      do: ['mutate raftstore/lease-valid on'],
      until: '50ms',
      highlight: ['store:{{$old}}'],
      say: 'Now we break one rule on every store: a leader no longer checks whether its lease is valid. It answers reads for as long as it thinks it is the leader.',
    },
    {
      id: 'cut',
      do: ['partition s1,c1|s2,s3,c2,pd1', 'set-timer s2 1200ms s3 1900ms'],
      until: "leaders('r1').some(l => l != $old)",
      within: '5s',
      bind: { $new: "leaders('r1').find(l => l != $old)", $next: "region('r1').term" },
      expect: ["peer($old).role == 'leader'"],
      highlight: ['store:{{$old}}', 'store:{{$new}}'],
      say: '{{$old}} and c1 are cut off, and the others elect {{$new}} in term {{$next}}. Two stores think they are the leader. That alone does no harm.',
    },
    {
      id: 'written',
      do: ['c2: put x 2'],
      until: 'op(2).ended',
      within: '5s',
      expect: ['op(2).ok'],
      highlight: ['client:c2', 'store:{{$new}}'],
      say: 'c2 writes x = 2 through {{$new}} and gets its confirmation.',
    },
    {
      id: 'stale',
      do: ['c1: get x'],
      until: 'op(3).ended',
      within: '5s',
      expect: ["op(3).value == '1'"],
      highlight: ['client:c1', 'store:{{$old}}'],
      title: 'Without a lease, a leader can return old data.',
      say: 'c1 asks {{$old}} and gets 1. The write of 2 had ended before this read began, so 1 was out of date. The lease prevents exactly that.',
    },
  ],
});
