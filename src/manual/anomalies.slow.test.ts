// Checks that the manual's table of anomalies matches what the cluster does, in every interleaving.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MODES } from '../sim/mark.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import { listOrders } from '../schedules/notation/orders.ts';
import { readSchedule } from '../schedules/notation/read-schedule.ts';
import { playOrders } from '../schedules/runs/play-orders.ts';

const page = readFileSync(new URL('transactions.md', import.meta.url), 'utf8');
const ROWS = [...page.matchAll(/^\| ([^|]+) \| `([^`]+)` \|((?: (?:yes|no) \|){5})$/gm)];

test('the table has all its rows', () => expect(ROWS).toHaveLength(8));

test.each(ROWS.map(([, name, text, cells]) => [name, text!, cells!.match(/yes|no/g)] as const))(
  '%s',
  async (_name, text, cells) => {
    const read = readSchedule(text);
    if (!read.ok) throw new Error(read.reason);
    const { schedule } = read;
    const found = [];
    for (const mode of MODES) {
      const plan = { schedule, mode, edition: NEWEST_EDITION };
      const results = await playOrders({ plan, orders: listOrders(schedule).orders });
      found.push(results.some(({ outcome }) => outcome === 'wrong') ? 'yes' : 'no');
    }
    expect(found).toEqual(cells);
  },
);
