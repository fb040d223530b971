// Tests the columns and arrows of the Transactions tab's table.

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { stepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { stepLinesOf, stepsLayout, type ColumnSpan } from './steps-layout.ts';

const rightOf = ({ left, width }: ColumnSpan): number => left + width;

/** Runs these transaction steps, each written like `c1 read ann`, and lays out their table. */
async function drawn(...steps: string[]) {
  const lab = await labOf(7);
  await runAll(lab, ['wait 3s', ...steps.map((step) => step.replace(/^(c\d) /, '$1: try step '))]);
  const table = stepsTable(lab.world, lab.conductor.now);
  const layout = stepsLayout(table, 1000);
  const all = stepLinesOf(table, layout);
  expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
  const row = (client: string, type: string) => {
    const place = table.rows.findLastIndex((each) => each.client === client && each.type === type);
    const { id } = must(table.rows[place], `a row for ${type}`);
    return { top: layout.top(place), lines: all.filter((line) => line.id.startsWith(id)) };
  };
  return { table, layout, all, row };
}

test('a commit points to its key, and an old read comes from above the newer version', async () => {
  const { layout, row } = await drawn('c1 read ann', 'c2 write bob 5', 'c2 commit', 'c1 read bob');
  const bob = layout.key('bob');
  const commit = row('c2', 'commit');
  const read = row('c1', 'read');
  expect(row('c2', 'write').lines).toEqual([]);
  expect(commit.lines).toMatchObject([
    {
      type: 'commit',
      dot: { x: layout.client('c2').left },
      tip: { x: rightOf(bob), direction: -1 },
    },
  ]);
  expect(read.lines).toMatchObject([
    { type: 'read', tip: { x: rightOf(layout.client('c1')), direction: -1 } },
  ]);
  const { dot, tip } = must(read.lines[0], 'an arrow');
  expect(dot?.x).toBeGreaterThan(bob.left);
  expect(dot?.x).toBeLessThan(rightOf(bob));
  expect(dot?.y).toBeLessThan(commit.top);
  expect(tip?.y).toBeGreaterThan(read.top);
});

test('a fresh read’s arrow is horizontal, a scan spans its keys, and no columns overlap at any width', async () => {
  const { table, layout, all, row } = await drawn('c1 read ann', 'c2 scan a z');
  const { dot, tip } = must(row('c1', 'read').lines[0], 'an arrow');
  expect(dot?.y).toBe(tip?.y);
  const [, from, to] =
    all.find(({ type }) => type === 'bracket')?.path.match(/M(\d+).*H(\d+)/) ?? [];
  expect(Number(from)).toBeLessThan(layout.key('ann').left);
  expect(Number(to)).toBeGreaterThan(rightOf(layout.key('bob')));

  for (const room of [690, 1000, 2400]) {
    const { client, key } = stepsLayout({ ...table, clients: ['c1', 'c2', 'c3'] }, room);
    const spans = [client('c1'), key('ann'), key('bob'), client('c2'), client('c3')];
    const edges = [0, ...spans.flatMap((span) => [span.left, rightOf(span)])];
    expect(edges).toEqual(edges.toSorted((a, b) => a - b));
  }
});

test('a wait’s arrow ends at its key, and a deadlock’s cycle points to both clients', async () => {
  const locks = ['c1 lock ann', 'c2 lock bob', 'c1 lock bob', 'c2 lock ann'];
  const { layout, all } = await drawn(...locks.map((step) => `${step} --mode pessimistic`));
  const tips = (type: string) => all.flatMap((line) => (line.type === type ? line.tip?.x : []));
  expect(tips('wait')).toContain(layout.key('bob').left);
  expect(new Set(tips('circle'))).toEqual(
    new Set([rightOf(layout.client('c1')), layout.client('c2').left]),
  );
});

test('with three clients, no line crosses the words of another client', async () => {
  const locks = [
    'c3 lock joe',
    'c2 lock bob',
    'c1 lock ann',
    'c1 lock bob',
    'c2 lock joe',
    'c3 lock ann',
  ];
  const { table, layout, all } = await drawn(
    'join c3',
    ...locks.map((step) => `${step} --mode pessimistic`),
  );
  const { left } = layout.client('c2');
  // A line may change its height only before it reaches the second column.
  const curves = all.flatMap(({ path }) => path.match(/C[^H]*/) ?? []);
  expect(curves).toHaveLength(3);
  for (const curve of curves) expect(Number(curve.split(' ').at(-2))).toBeLessThanOrEqual(left);
  const start = table.rows.findIndex(({ type, client }) => type === 'start' && client === 'c2');
  expect(table.rows[start - 1]?.client).toBe('c3');
  expect(layout.top(start + 1)).toBeGreaterThan(layout.top(start));
});

test('a scan that locks draws one straight line below the locks’ labels, and so does the next scan', async () => {
  const { layout, table, all } = await drawn('c1 scan a z --mode lock-reads', 'c1 scan a z');
  const first = table.rows.findIndex(({ type }) => type === 'scan');
  expect(new Set(all.map(({ type }) => type))).toEqual(new Set(['read', 'bracket']));
  for (const { path, dot, tip } of all) {
    expect(dot?.y).toBe(tip?.y);
    expect(Number(path.match(/^M\d+ (\d+)/)?.[1])).toBeGreaterThan(layout.top(first) + 15);
  }
});
