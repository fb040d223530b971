// Checks that the picture shows every node named by the narrator or a label.

import { expect, test } from 'vitest';
import { listener, narrationText } from '../../../testing/harness/drivers/listener.ts';
import { visibleNodesOf } from './visible-nodes.ts';
import { overviewOf } from './overview.ts';

test.each([
  [['try kill', 'try write', 'try split']],
  [['try move 30 ann bob']],
  [['get ann', 'kill c1']],
  [['join s4']],
  [['pause pd1', 'resume pd1']],
  [['isolate s1', 'heal']],
  [['partition s1,c1|s2,s3,pd', 'put bob 9', 'heal']],
  [['load uniform 5/s']],
  [['destroy s2']],
  [['operator add remove-peer r1 s2']],
])('during %j, every node that is named is drawn', async (lines) => {
  const {
    lab: { world },
    hear,
  } = await listener(2);
  expect(visibleNodesOf(world)).toBe('stores');
  const undrawn = new Set<string>();
  for (const line of lines) {
    const end = world.at + 3e6;
    await hear([line], (narration) => {
      const { clients, pd, groups } = overviewOf(world, world.at, visibleNodesOf(world));
      const drawn = [...clients.map(({ node }) => node), pd && 'PD'];
      for (const text of [narrationText(narration), ...groups.map(({ company = '' }) => company)])
        if (text.match(/\b(c\d|PD)\b/g)?.some((name) => !drawn.includes(name))) undrawn.add(text);
      return narration.at > end;
    });
  }
  expect([...undrawn]).toEqual([]);
});
