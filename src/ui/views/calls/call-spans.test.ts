// Tests the tree of spans that the Calls view shows for an outside program's call.

import { expect, test } from 'vitest';
import { CallLog } from '../../../projections/topics/programs/program-calls.ts';
import { OutsideProgram } from '../../../testing/harness/drivers/outside-program.ts';
import { callSpanOf } from './call-spans.ts';

test('a call expands into its requests, and a request into Raft and disk steps while its records are kept', async () => {
  const program = await OutsideProgram.start();
  const put = { type: 'raw-put', key: 'a', value: '1' } as const;
  await program.ask('s2', put);
  await program.ask('s1', put);
  const { lab, records } = program;
  const log = new CallLog();
  for (const record of records) log.take(record);
  const source = { world: lab.world, now: lab.conductor.now, kept: records };

  const forgotten = callSpanOf(log.items[0]!, { ...source, kept: records.slice(-1) });
  expect(forgotten.children.map(({ hasChildren }) => hasChildren)).toEqual([false, false]);

  const call = callSpanOf(log.items[0]!, source);
  const rows = [call, ...call.children].map((span) => [span.kind, span.label, span.answer]);
  expect(rows).toEqual([
    ['operation', 'put a = 1', 'written'],
    ['failed', 'RawPut a', 'NotLeader: try S1'],
    ['write', 'RawPut retry', 'written'],
  ]);
  const { from, to, children, hasChildren } = call.children[1]!;
  const steps = children.filter(({ isDeciding }) => isDeciding);
  expect(hasChildren).toBe(true);
  expect(steps.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['replicate', 'disk']));
  expect([from, ...steps.map((step) => step.to)]).toEqual([...steps.map((step) => step.from), to]);
});
