// The Regions chapter's opening and closing. Traffic doubles twice, and overloads a single leader while its followers idle.

import { BUSY_STORES, PUT_EVERYONE } from '../scenes/busy-stores.ts';
import { definePair } from './pair.ts';

/** A read-only load. Followers do not serve reads, so all the work visibly falls on the leader. */
const reads = (rate: number): string => `load traffic ${rate}/s --reads 100%`;

const THREE_REGIONS = { 'coprocessor.region-split-keys': 34, 'coprocessor.region-max-keys': 40 };

export const REGIONS = definePair('regions', {
  picture: 'load',
  opening: { title: 'One leader for all the data', cluster: { stores: 3, config: BUSY_STORES } },
  closing: {
    title: 'A leader for each Region',
    cluster: { stores: 3, config: { ...BUSY_STORES, ...THREE_REGIONS } },
  },
  steps: [
    {
      id: 'design',
      do: [...PUT_EVERYONE, reads(10)],
      until: 'now >= 12000',
      opening: {
        expect: ["regions().length == 1 && leader('r1') == 's1'"],
        title: 'Your bank is getting popular.',
        say: 'Each account is a key, and S1 serves them all. We switched off dividing them up.',
      },
      closing: {
        expect: ['stores().every(s => s.leads.length == 1)'],
        title: 'Each store leads one Region.',
        say: 'Splitting is on. The stores and the traffic are the same.',
      },
    },
    {
      id: 'doubled',
      action: { label: 'Double the traffic', on: 'client:c1' },
      do: [reads(20)],
      until: '2s',
      expect: ['traffic(1).done >= 0.9 * traffic(1).wanted'],
      opening: { title: 'S1 still keeps up.', say: 'But only just.' },
      closing: {
        title: 'All three share the work.',
        say: 'Each read goes to the leader of its key’s Region.',
      },
    },
    {
      id: 'doubled-again',
      action: { label: 'Double it again', on: 'client:c1' },
      do: [reads(40)],
      until: '3s',
      bind: { $wanted: 'traffic(1).wanted', $done: 'traffic(1).done' },
      opening: {
        expect: [
          "cpu('s1', 1).queue > 20 && $done < 0.7 * $wanted",
          "cpu('s2', 3).busy + cpu('s3', 3).busy == 0",
        ],
        title: 'Reads pile up at the one leader.',
        say: 'S1 manages only {{$done}} of {{$wanted}} reads a second, while two stores do nothing.',
      },
      closing: {
        expect: ['stores().every(s => cpu(s.id, 1).queue < 3) && $done >= 0.9 * $wanted'],
        title: 'Three leaders keep up.',
        say: 'The same three stores now answer {{$done}} reads a second, and nothing piles up.',
      },
    },
  ],
});
