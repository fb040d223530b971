// Tests that the Logs figure matches its lessons' text, and stays correct with a safety rule disabled and without a
// Region.

import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import type { LogsFacts } from './logs-facts.ts';
import { LOGS } from './logs-figure.ts';
import { newWorld } from '../../../state/world.ts';
import { textOfParts } from '../../../topics/wording/line.ts';
import type { SceneSource } from '../../../../scenes/scene-format.ts';
import { atEachStep, playTry, sceneOf } from '../../../../testing/harness/drivers/figure-runs.ts';
import { lostMajority } from '../../../../lessons/operations/lost-majority.ts';
import { awayForLong } from '../../../../lessons/scenes/away-for-long.ts';
import { figure8 } from '../../../../lessons/scenes/figure-8.ts';
import { playScene } from '../../../../scenes/play-scene.ts';
import { powerCut } from '../../../../lessons/scenes/power-cut.ts';
import { whoCanWin } from '../../../../lessons/scenes/who-can-win.ts';

async function stepsOf(source: SceneSource): Promise<(step: string) => LogsFacts> {
  const facts = new Map<string, LogsFacts>();
  await atEachStep(sceneOf(source), 'logs', ({ where, run, ask }) => {
    facts.set(where, LOGS.facts(run, ask));
  });
  return (step) => must(facts.get(`${source.id}/${step}`), step);
}

const verdictOf = (facts: LogsFacts): string => textOfParts(LOGS.verdict(facts).parts);
const votesIn = ({ forecasts }: LogsFacts): number[] => forecasts.map(({ votes }) => votes.length);
const kindsIn = ({ columns }: LogsFacts, row: number) =>
  columns.map(({ cells }) => cells[row]?.kind ?? null);

test('an old entry on four disks is not safe, and a question hides who could erase it', async () => {
  const at = await stepsOf(figure8);
  const facts = at('on-most');
  expect(
    facts.columns.map(({ from, outcome }) => [from, outcome?.disks.length, outcome?.kind]),
  ).toEqual([
    [10, 5, 'committed'],
    [11, 4, 'old-term'],
    [12, 1, 'minority'],
  ]);
  expect(votesIn(facts)).toEqual([5, 3, 3, 3, 4]);
  expect(verdictOf(facts)).toBe('S5 could erase ann = 1, so S1 has not committed it.');
  expect(LOGS.text(facts, false).join(' ')).toContain('could win');
  expect(LOGS.text(facts, true).join(' ')).not.toContain('win');
  const hues = { 'term:6': 'term1', 'term:7': 'term2' };
  expect(LOGS.hues?.(facts)).toEqual({ ...hues, 'term:8': 'term3' });
  // The entry that wins keeps its color, so the learner sees it spread.
  expect(LOGS.hues?.(at('erased'))).toEqual({ ...hues, 'term:9': 'term3' });
  expect(verdictOf(at('erased'))).toMatch(/ann = 1 is gone/);
});

test('two copies of the leader’s own entry advance the commit point, and leave S5 with two votes', async () => {
  const moves = ['s3', 's4'].map((value) => ({ name: '$to', value }));
  const { tried } = await playTry(sceneOf(figure8), 5, moves);
  const facts = LOGS.facts(tried.run, { region: 1, show: ['winners'], highlight: ['entry:11'] });
  expect([facts.commit, votesIn(facts)[4]]).toEqual([12, 2]);
  expect(verdictOf(facts)).toBe('Every store that could win has ann = 1, so it is safe.');
});

test('one store’s data loses a value and gets it back, while its entry stays committed', async () => {
  const at = await stepsOf(powerCut);
  const steps = ['acknowledged', 'forgotten', 'rebuilt'].map(at);
  expect(steps.map(verdictOf)).toEqual([
    'S3’s data: ann = 43.',
    'S3’s data: no ann.',
    'S3’s data: ann = 43.',
  ]);
  for (const facts of steps)
    expect([facts.rows.length, facts.commit, kindsIn(facts, 0)]).toEqual([1, 7, ['disk', 'disk']]);
  expect(verdictOf(at('elected'))).toBe('The stores’ data agrees: ann = 43.');
});

test('a power cut loses what was only in memory, and keeps the commit point', async () => {
  const at = await stepsOf(powerCut);
  expect(kindsIn(at('in-memory'), 0)).toEqual(['disk', 'disk', 'memory']);
  expect(kindsIn(at('in-memory'), 1)).toEqual(['disk', 'disk', 'coming']);
  expect(kindsIn(at('dark'), 0)).toEqual(['disk', 'disk', 'gone']);
  expect(at('dark').writes?.map(({ heard }) => heard)).toEqual(['waiting', 'confirmed']);
  const { lab } = await playScene(sceneOf(powerCut), { steps: 5 });
  for (const line of ['restart s1', 'restart s2', 'restart s3', 'wait 200ms']) await lab.run(line);
  expect(LOGS.facts(lab.figureRun(), { region: 1, show: [], highlight: [] }).commit).toBe(7);
});

test.each([
  [20, 'Only S1 has bob = 7. Whether it survives depends on who leads next.'],
  [40, 'Every store that could lead next has bob = 7, so it will survive.'],
  [80, '3 of 3 disks have bob = 7, and it is committed.'],
])(
  'after a power cut %i ms later, the verdict tells the write’s outcome',
  async (value, verdict) => {
    const { tried } = await playTry(sceneOf(powerCut), 4, [{ name: '$after', value }]);
    const facts = LOGS.facts(tried.run, { region: 1, show: ['client'], highlight: ['entry:8'] });
    expect(verdictOf(facts)).toBe(verdict);
  },
);

test('compacted entries share a column, and a snapshot takes their place', async () => {
  const at = await stepsOf(awayForLong);
  expect(verdictOf(at('more'))).toBe('S3 needs entry 8, and the leader no longer has it.');
  expect(kindsIn(at('more'), 0).slice(0, 2)).toEqual(['compacted', 'compacted']);
  expect(verdictOf(at('returns'))).toBe('A snapshot is on its way to S3.');
  expect(at('installed').rows.map((row) => row.isFromSnapshot)).toEqual([false, false, true]);
});

test('a write is lost with its disks', async () => {
  const facts = (await stepsOf(lostMajority))('briefing');
  expect(facts.rows.slice(0, 2).map(({ status }) => status)).toEqual(['destroyed', 'destroyed']);
  expect(kindsIn(facts, 0)).toEqual(['wiped', 'wiped', 'lost']);
  expect(verdictOf(facts)).toBe('Although ann = 60 was committed, it is lost.');
});

test('without the vote rule, a store that lacks a committed write could win, and loses it', async () => {
  const at = await stepsOf({
    ...whoCanWin,
    cluster: { stores: 3, mutations: ['M01'] },
    show: ['winners'],
    script: [
      ...whoCanWin.script.slice(0, 4),
      { id: 'won', until: "leader('r1') == 's3' && peer('s3').commit >= $joe", say: 'S3 leads.' },
    ],
  });
  expect(verdictOf(at('down'))).toBe('S3 could win and erase joe = 30.');
  expect(verdictOf(at('won'))).toBe('Although joe = 30 was committed, it is lost.');
});

test('a cluster without a Region has no rows', () => {
  const run = { world: newWorld(), records: [], now: 0 };
  const facts = LOGS.facts(run, {
    region: 1,
    show: Object.keys(LOGS.parts),
    highlight: ['entry:7'],
  });
  expect([facts.rows, facts.columns, LOGS.text(facts, false)]).toEqual([[], [], []]);
  expect(verdictOf(facts)).toBe('No log has an entry yet.');
});

test('the forecast of votes follows the vote rule that the stores follow', async () => {
  const seen = { weakened: false, written: false };
  await atEachStep(sceneOf(figure8), 'logs', ({ run, ask }) => {
    const votesUnder = (change: Partial<typeof run.world>) =>
      votesIn(LOGS.facts({ ...run, world: { ...run.world, ...change } }, ask)).join();
    seen.weakened ||= votesUnder({ broken: ['mut:M02'] }) !== votesUnder({});
    seen.written ||= votesUnder({ written: { 'raft/vote-log': 'true' } }) !== '';
  });
  expect(seen).toEqual({ weakened: true, written: false });
});
