// An operator challenge in which a dropped table leaves empty Regions behind, and two settings keep PD from merging them.

import { defineScene } from '../../scenes/scene-format.ts';

const ROWS = Array.from({ length: 12 }, (_, i) => `row${10 + i} 1`).join(' ');
const CHECKER_ON = 'config set max-merge-region-keys 4';

export const emptyRegions = defineScene({
  id: 'empty-regions',
  title: 'Thousands of empty Regions',
  minutes: 4,
  seed: 1,
  cluster: {
    stores: 3,
    config: {
      'coprocessor.region-split-keys': 1,
      'coprocessor.region-max-keys': 1,
      'coprocessor.batch-split-limit': 12,
      'raftstore.hibernate-regions': true,
      'schedule.leader-schedule-limit': 0,
      'schedule.split-merge-interval': 3_600_000,
    },
  },
  picture: 'stores',
  script: [
    {
      id: 'table',
      do: [`batch-put ann 100 ${ROWS}`],
      until: "regions().length == 13 && seen('pd/split-reported') && quiet()",
      expect: ["key('row10').region == 1005"],
      highlight: ['region:r1005'],
      title: 'A large table has thousands of Regions.',
      say: 'Our table has only twelve, and [Region 1005](region:r1005) is the first. Each Region is a Raft group, and costs memory and heartbeats whether it holds data or not.',
    },
    {
      id: 'briefing',
      do: ['config set coprocessor.region-max-keys 24', 'delete-range row10 row99'],
      until: 'op(2).ok',
      highlight: ['pd'],
      title: 'The rows are gone, but their Regions remain.',
      say: 'The table was dropped minutes after its import. [PD](pd) should merge its empty Regions, but does not. Find out what holds it back.',
    },
  ],
  challenge: {
    task: 'Have PD merge the empty Regions away.',
    solved: 'The empty Regions are gone.',
    because:
      'The merge checker takes only Regions within max-merge-region-keys, and spares those that were split within split-merge-interval. In a real cluster, raise merge-schedule-limit too, and restore the interval afterward.',
    goals: [
      {
        text: 'At most two Regions are left, and no merge is under way',
        when: "seen('pd/operator-ended') && operators().length == 0 && regions().length <= 2 && quiet()",
      },
    ],
    allow: ['config'],
    hints: [
      'Two of PD’s settings are in the way. “config show schedule” lists them all.',
      `PD merges only if max-merge-region-keys is above 0. “${CHECKER_ON}” sets it.`,
      'PD also spares a Region for an hour after its split. Run “config set split-merge-interval 1s”.',
    ],
    solution: [[CHECKER_ON, 'config set split-merge-interval 1s']],
    wrong: [[CHECKER_ON]],
  },
});
