// A run with steps by hand keeps their modes, expressions and held commits, as a lesson and as a demo.

import { expect, test } from 'vitest';
import type { Lab } from '../../lab/lab.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../testing/harness/drivers/visitor.ts';
import { failuresOf } from '../check-scene.ts';
import { demoFromRun } from './demo-from-run.ts';
import { sceneFromRun } from './scene-from-run.ts';

const RUNS = Object.entries({
  'a lost update without transactions': [
    'try step read ann --mode none',
    'c2: try step read ann --mode none',
    'try step write ann +10 --mode none',
    'c2: try step write ann -30 --mode none',
    'try step commit --mode none',
    'c2: try step rollback --mode none',
  ],
  'a held commit': [
    'try step write ann 70 --mode optimistic',
    'try step write bob 130',
    'try step commit --step',
    ...Array.from({ length: 4 }, () => 'continue'),
    'kill c1',
    'c2: try step read bob --mode read-committed',
  ],
  'a deadlock': [
    'try step scan a b --mode lock-reads --async',
    'c2: try step delete bob --mode pessimistic',
    'try step lock bob',
    'c2: try step write ann 100',
    'c2: try step rollback',
    'try step insert eve 1',
    'try step commit',
  ],
});

async function played(lines: readonly string[]): Promise<Lab> {
  const lab = await firstVisit(5);
  for (const line of lines) await runAll(lab, [line, 'settle']);
  return lab;
}

test.each(RUNS)('a lesson repeats %s', async (_, lines) => {
  const made = await sceneFromRun((await played(lines)).conductor.recording(), { id: 'mine' });
  if (!made.ok) expect.fail(made.reason);
  const { scene, warnings } = made;
  expect(scene.script.flatMap((step) => step.do)).toEqual(lines);
  expect(scene.picture).toBe('steps');
  expect([...warnings, ...(await failuresOf(scene))]).toEqual([]);
});

test.each(RUNS)('a demo repeats %s', async (_, lines) => {
  const lab = await played(lines);
  const made = await demoFromRun({ recording: lab.conductor.recording(), hash: lab.hash() }, '');
  if (!made.ok) expect.fail(made.reason);
  expect(made.text.match(/(?<=demo\.run\(').*(?='\))/g)).toEqual(lines);
  expect(made.text).toContain("await demo.view('steps');");
});
