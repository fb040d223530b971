// The growth chapter's opening and closing. Three stores join an overloaded cluster, and stay idle unless they get data.

import { BUSY_STORES, PUT_EVERYONE } from '../scenes/busy-stores.ts';
import { definePair } from './pair.ts';

/** The keys fill four Regions, and PD may move replicas of all four at once. */
const CONFIG = {
  ...BUSY_STORES,
  'coprocessor.region-split-keys': 25,
  'coprocessor.region-max-keys': 30,
  'schedule.region-schedule-limit': 4,
  'schedule.hot-region-schedule-limit': 0,
};

const PILES_UP = 'traffic(3).done < 0.85 * $wanted && stores().some(s => cpu(s.id, 1).queue > 15)';
const NEW_STORES = "['s4', 's5', 's6']";

export const GROWTH = definePair('growth', {
  picture: 'load',
  opening: {
    title: 'Nobody moves data',
    cluster: { stores: 3, config: { ...CONFIG, 'schedule.region-schedule-limit': 0 } },
  },
  closing: { title: 'PD moves the data', cluster: { stores: 3, config: CONFIG } },
  steps: [
    {
      id: 'design',
      do: [...PUT_EVERYONE, 'load traffic 48/s'],
      until: 'now >= 10000',
      bind: { $wanted: 'traffic(1).wanted' },
      expect: [PILES_UP],
      opening: {
        title: 'Writes pile up, and clients skip some.',
        say: 'You buy more computers. We switched off moving data between stores.',
      },
      closing: {
        highlight: ['pd'],
        title: 'The same writes pile up again.',
        say: 'You buy the same computers. This time, [PD](pd) may move replicas.',
      },
    },
    {
      id: 'joined',
      action: { label: 'Add three stores' },
      do: ['join s4', 'join s5', 'join s6'],
      until: '6s',
      opening: {
        expect: [
          `${NEW_STORES}.every(s => store(s).regions.length == 0 && cpu(s).busy == 0)`,
          PILES_UP,
        ],
        title: 'The new stores stay idle.',
        say: 'You pay for twice the computers, and the longest queue remains. A store without data has nothing to do.',
      },
      closing: {
        expect: [
          `${NEW_STORES}.every(s => cpu(s, 1).busy > 0.2)`,
          `${NEW_STORES}.some(s => store(s).leads.length > 0)`,
          // Require short queues, because the picture flags a queue of ten or more requests as long.
          'traffic(3).done >= 0.95 * $wanted && stores().every(s => cpu(s.id, 1).queue < 10)',
        ],
        title: 'All six stores share the work.',
        say: 'PD moved replicas to the new stores, so they are busy too, as the bar under each name shows. Together, the six keep up with {{$wanted}} writes a second.',
      },
    },
  ],
});
