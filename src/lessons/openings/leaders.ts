// The leaders chapter's opening and closing. A machine dies, and if it was the only one, its data is unavailable.

import { STEADY } from '../scenes/accounts.ts';
import { answeredOrLate, definePair } from './pair.ts';

export const LEADERS = definePair('leaders', {
  picture: 'answers',
  opening: { title: 'One computer', cluster: { stores: 1, config: STEADY } },
  closing: { title: 'Three stores that elect a leader', cluster: { stores: 3, config: STEADY } },
  steps: [
    {
      id: 'design',
      do: ['put ann 100'],
      until: "op(1).ok && leader('r1') == 's1' && quiet()",
      opening: {
        title: 'Your bank runs on one computer.',
        say: 'The computer S1 knows that the account ann holds 100. There is no copy.',
      },
      closing: {
        title: 'Now your bank runs on three stores.',
        say: 'Each store has a copy of ann. At first, S1 leads.',
      },
    },
    {
      id: 'killed',
      action: { label: 'Kill S1', on: 'store:s1' },
      do: ['kill s1'],
      opening: { title: 'S1 is dead.', say: 'Now a customer wants to see her money.' },
      closing: {
        until: "leader('r1') != null && stores().every(s => !s.up || peer(s.id).leader != null)",
        bind: { $new: "leader('r1')" },
        title: 'S1 is dead.',
        say: 'Its heartbeats stopped, so the other two elected {{$new}}.',
      },
    },
    {
      id: 'read',
      action: { label: 'Read ann', on: 'client:c1' },
      do: ['get ann'],
      until: answeredOrLate(2),
      opening: {
        expect: ['!op(2).ended'],
        title: 'Nobody can read ann.',
        say: 'Three seconds, and no answer. One computer failed, and your whole bank is closed. The database TiKV prevents this.',
      },
      closing: {
        bind: { $read: 'op(2).value' },
        expect: ["$read == '100'", 'op(2).to == $new'],
        title: 'You can still read ann.',
        say: '{{$new}} answers {{$read}} from its own copy. One computer failed, and your bank stays open.',
      },
    },
  ],
});
