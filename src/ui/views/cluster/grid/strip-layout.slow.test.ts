// Tests that the strip of clients and PD gives its width to those who need it, and holds still while they work.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../../../lab/lab.ts';
import { runAll, txnLabOf } from '../../../../testing/harness/drivers/lab-of.ts';
import { laidOut, LAPTOP, PHONE } from '../../../../testing/harness/drivers/lay-out-cluster.ts';
import { sampled } from '../../../../testing/harness/whole-matrix.ts';
import { clientFace, pdCaption } from '../layout/actors-layout.ts';
import { boxIn, idOf } from '../layout/layout.ts';

const SIZES = [LAPTOP, { ...LAPTOP, width: 1104, height: 595 }, PHONE, { width: 360, height: 290 }];

async function clusterOf(seed: number): Promise<ClusterLab> {
  const lab = await txnLabOf(seed, { stores: 3, clients: 4 });
  await runAll(lab, ['wait 4s', 'put ann 100', 'put bob 50', 'put zoe 9', 'wait 1s', 'split joe']);
  await runAll(lab, ['config set region-schedule-limit 0', 'join s4', 'wait 3s']);
  return lab;
}

/** Runs the lines, and calls `look` every 40 ms for the next four seconds. */
async function watch(lab: ClusterLab, lines: string[], look: () => void): Promise<void> {
  await runAll(lab, lines);
  for (let i = 0; i < 100; i++) {
    look();
    await runAll(lab, ['wait 40ms']);
  }
}

const SEEDS = sampled([1], [1, 2, 3, 4, 5]);

test.each(SEEDS)('a request moves the strip only as it begins and ends, seed %i', async (seed) => {
  const lab = await clusterOf(seed);
  for (const line of ['move 10 ann zoe', 'put bob 7', 'get bob', 'move 5 zoe ann']) {
    const seen = SIZES.map(() => ({ widths: new Set<number>(), rows: new Set<number>() }));
    await watch(lab, [line], () => {
      for (const [i, size] of SIZES.entries()) {
        const { boxes } = laidOut(lab.world, size).layout;
        seen[i]!.widths.add(boxIn(boxes, 'c1').width);
        seen[i]!.rows.add(boxIn(boxes, 's1').y);
        expect(['c2', 'c3', 'c4'].map((id) => boxIn(boxes, id).width)).toEqual([44, 44, 44]);
      }
    });
    for (const { widths, rows } of seen) {
      expect(widths.size, line).toBeLessThanOrEqual(2);
      expect(rows.size, line).toBe(1);
    }
  }
});

test.each(SEEDS)('working clients and PD have words that fit, seed %i', async (seed) => {
  const lab = await clusterOf(seed);
  const said = new Set<string>();
  for (const lines of [
    ['operator add transfer-peer r1 s2 s4'],
    ['move 10 ann zoe', 'c2: move 5 zoe bob', 'operator add transfer-peer r1 s3 s2'],
    ['partition s1,c1|s2,s3,s4,c2,c3,c4,pd', 'put ann 1', 'c2: get bob'],
  ])
    await watch(lab, lines, () => {
      for (const size of SIZES) {
        const { overview, layout } = laidOut(lab.world, size);
        const what = `${lines[0]}, ${size.width} wide`;
        for (const client of overview.clients.filter(({ phase }) => phase === 'busy')) {
          const { caption, steps } = clientFace(client, boxIn(layout.boxes, client.node));
          expect(steps, what).not.toEqual([]);
          if (size.width > 1000) expect(caption, what).not.toBe('');
          said.add(caption);
        }
        const news = pdCaption(overview.pd!, boxIn(layout.boxes, idOf.pd));
        // Beside two clients, a phone has room only for PD's name.
        const hasRoom = size.width > 1000 || overview.clients[1]!.steps.length === 0;
        if (overview.pd!.tone !== 'plain' && hasRoom)
          expect(news, `${what}: ${overview.pd!.doing}`).not.toBe('');
        said.add(news);
      }
    });
  expect([...said]).toContain('moves Region\u00a01 from S2 to S4');
  expect([...said]).toContain('S2 → S4');
  expect([...said].join()).not.toContain('…');
});
