// Tests that the Timestamps figure shows the numbers from real runs, and does not give away a mystery lesson's answer.

import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import { isDrawnFrom, type FigureRun } from '../kit/run.ts';
import { pdLeaseEnd } from './pd-spans.ts';
import type { TimestampsFacts } from './timestamps-facts.ts';
import { TIMESTAMPS } from './timestamps-figure.ts';
import { newWorld } from '../../../state/world.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { atEachStep, scenesWith } from '../../../../testing/harness/drivers/figure-runs.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';

const verdictOf = (facts: TimestampsFacts): string =>
  TIMESTAMPS.verdict(facts)
    .parts.map(({ text }) => text)
    .join('')
    .replaceAll('\u00A0', ' ');

async function stepsOf(id: string): Promise<(step: string) => TimestampsFacts> {
  const scene = must(
    scenesWith('timestamps').find((each) => each.id === id),
    'the scene',
  );
  const all = new Map<string, TimestampsFacts>();
  await atEachStep(scene, 'timestamps', ({ where, run, ask }) => {
    all.set(where, TIMESTAMPS.facts(run, ask));
  });
  return (step) => must(all.get(`${id}/${step}`), step);
}

async function runOf(pds: number, lines: readonly string[]): Promise<FigureRun> {
  const records: JournalRecord[] = [];
  const settings = { 'pd.members': pds };
  const lab = await labOf(
    1,
    { settings },
    (more) => void records.push(...more.filter(isDrawnFrom)),
  );
  await runAll(lab, lines);
  return { world: lab.world, records, now: lab.conductor.now };
}

test('PD2 jumps above the saved bound, although its clock is behind', async () => {
  const at = await stepsOf('lose-pd-leader');
  const { oracle, spans } = at('skip');
  expect(oracle?.stamps.map(({ ms }) => ms)).toEqual([653, 1803, 2103, 3254]);
  expect(oracle?.takeover).toMatchObject({ member: 'pd2', found: { ms: 3253 }, clockMs: 1537 });
  expect(spans.map(({ node, kind }) => `${node} ${kind}`)).toEqual([
    'pd1 leads',
    'pd1 lease-left',
    'pd1 down',
    'pd2 election',
    'pd2 waits-out',
    'pd2 leads',
  ]);
  expect(['kill', 'skip', 'planned'].map((step) => verdictOf(at(step)))).toEqual([
    'PD has no leader, so c2 waits for a timestamp.',
    'After 2,103 comes 3,254: a gap, but never a step back.',
    'PD1 took over after 336 ms without a leader.',
  ]);
});

test('the timestamp that went back is hidden until the question is answered', async () => {
  const at = await stepsOf('story-oracle');
  expect(verdictOf(at('stale'))).toBe('c1 read ann = 100 after ann = 130 was confirmed: old data.');
  expect(verdictOf(at('cause'))).toBe('After 3,371 comes 2,406: a step back in time.');
  expect(TIMESTAMPS.text(at('cause'), false).join(' ')).toContain('2,406');
  expect(TIMESTAMPS.text(at('cause'), true).join(' ')).not.toContain('2,406');
  expect(TIMESTAMPS.text(at('stale'), false).join(' ')).not.toContain('2,406');
});

test('a lease ends before the next one begins', async () => {
  const at = await stepsOf('lease');
  expect(['cut', 'expired', 'silent', 'elsewhere'].map((step) => verdictOf(at(step)))).toEqual([
    'c1 read ann = 1, and S1 answered alone.',
    'No store has a lease, so none may answer a read alone.',
    'S1 has no lease, so c1 has no answer yet.',
    'Only S2 has a lease, for another 900 ms.',
  ]);
});

test('a late leader transfer gives two stores a lease, and is hidden until the question is answered', async () => {
  const at = await stepsOf('story-letter');
  expect(verdictOf(at('replaced'))).toBe('S1 and S2 have a lease at the same time.');
  expect(TIMESTAMPS.text(at('cause'), false).join(' ')).toMatch(/take over now.*votes for S2/);
  expect(TIMESTAMPS.text(at('cause'), true).join(' ')).not.toMatch(/take over|votes for/);
  expect(TIMESTAMPS.text(at('stale'), false).join(' ')).not.toMatch(/take over|votes for/);
});

test.each([3, 5])(
  'with %i PD members, an isolated leader steps down when the figure says that its lease ends',
  async (pds) => {
    const run = await runOf(pds, [
      'wait 700ms',
      'isolate pd1',
      "wait until {seen('pd/stepped-down')}",
    ]);
    const { at, event } = must(
      run.records.find((each) => each.event.type === 'pd/stepped-down'),
      'the end',
    );
    expect(event).toMatchObject({ why: 'lease-expired' });
    expect(pdLeaseEnd(run, 'pd1', at)).toBe(at);
  },
);

test.each([[[]], [['clock']], [['lanes-only']]])(
  'an empty cluster has a figure with %j',
  (show) => {
    const run = { world: newWorld(), records: [], now: 0 };
    const facts = TIMESTAMPS.facts(run, { region: 1, show, highlight: [] });
    expect(verdictOf(facts)).toMatch(/^(?:PD has no leader|No store has a lease)/);
    expect(TIMESTAMPS.text(facts, false)).toEqual(['Nothing has happened yet.']);
  },
);
