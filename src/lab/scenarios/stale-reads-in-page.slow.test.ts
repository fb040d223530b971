// Tests how the workbench issues and describes a stale read, and that the supporting background messages stay hidden.

// @ci
import { expect, test } from 'vitest';
import { isDrawnFrom } from '../../projections/pictures/figures/kit/run.ts';
import { oracleOf } from '../../projections/pictures/figures/timestamps/oracle.ts';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';
import { isHeartbeat, traitsOf } from '../../projections/topics/network/message-kind.ts';
import { clientCard } from '../../projections/pictures/cluster/client-card.ts';
import { isRoutine } from '../../projections/pictures/cluster/message-style.ts';
import { raftRegionText } from '../../projections/topics/raft/raft-text.ts';
import { RoutineFilter } from '../../projections/pictures/spacetime/routine.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit, undoNewest } from '../../testing/harness/drivers/new-user.ts';
import { namesOf } from '../console/completions.ts';
import { readLine } from '../console/console.ts';
import { suggestionFor } from '../console/suggested-line.ts';
import type { ClusterLab } from '../lab.ts';

async function labAfter(lines: string, records: JournalRecord[] = []): Promise<ClusterLab> {
  const lab = await firstVisit(7, (batch) => void records.push(...batch));
  await runAll(lab, [...lines.split('; '), 'wait 1s']);
  return lab;
}

function narration({ world }: ClusterLab): string {
  const { what, then } = narrate(world, world.at);
  return `${what} ${then}`;
}

const card = ({ world }: ClusterLab) => clientCard(world, 'c1', world.at);
const steps = (lab: ClusterLab): string =>
  card(lab)
    .steps.map(({ words }) => words)
    .join(' | ');

const FIRST_STALE_READ = 'try read ann --stale 3s; wait 1s';

test.each([
  'try read ann --stale 3s',
  'try read ann --max-stale 3s',
  'try read ann --stale 8s',
  'try read ann --max-stale 3s; try read ann --stale 3s',
  'config set resolved-ts.enable true; wait 5s; try prepare; try read ann --max-stale 3s',
  `${FIRST_STALE_READ}; config set resolved-ts.enable false; wait 9s; try read ann --stale 3s`,
  'try begin; wait 1s; try read ann --stale 3s',
])('a follower answers with the value: %s', async (lines) => {
  const lab = await labAfter(lines);
  expect(narration(lab)).toMatch(/^The stale read needed only S\d\. c1 read ann = 100/);
  expect(steps(lab)).toMatch(/^100, after \d+\sms$/);
  expect(card(lab).waits.map(({ node }) => lab.world.replicas[node]?.[1]?.role)).toEqual([
    'follower',
  ]);
});

test('one Undo takes back the read and the switch', async () => {
  const lab = await labAfter(FIRST_STALE_READ);
  expect(raftRegionText(lab.world, 1).match(/safe-ts .+ ago/g)).toHaveLength(3);
  await undoNewest(lab);
  expect(raftRegionText(lab.world, 1)).not.toContain('safe-ts');
  expect(lab.world.settings['resolved-ts.enable']).toBe(false);
});

test('an old or missing value is explained', async () => {
  const lab = await labAfter(
    `${FIRST_STALE_READ}; try put ann 5; wait 1s; try read ann --stale 3s`,
  );
  expect(narration(lab)).toMatch(/ann = 100.* ann was written after that moment/);
  expect(narration(await labAfter('try read ann --stale 60s'))).toMatch(
    /not found\. ann was written after/,
  );
});

test('without CheckLeader, a follower is not ready and the read falls back', async () => {
  const lab = await labAfter(
    `${FIRST_STALE_READ}; hold check-leader; wait 5s; try read ann --stale 3s`,
  );
  expect(steps(lab)).toMatch(/^S\d not ready \| 100, after/);
  expect(narration(lab)).toMatch(/^The stale read fell back/);
  expect(card(lab).waits).toEqual([]);
  const held = () => lab.world.flights.filter(({ heldAt }) => heldAt !== null);
  expect(held().length).toBeGreaterThan(0);
  expect(held().filter((flight) => isHeartbeat(flight.kind) || !isRoutine(flight))).toEqual([]);
  await runAll(lab, ['drop check-leader']);
  expect(held()).toEqual([]);
});

test('the narrator describes a fallback step by step', async () => {
  const lab = await labAfter(FIRST_STALE_READ);
  await runAll(lab, ['read ann --stale 100ms &']);
  const headlines = new Set<string>();
  for (let i = 0; i < 40; i++) {
    await runAll(lab, ['wait 10ms']);
    headlines.add(narrate(lab.world, lab.world.at).what);
  }
  expect([...headlines].join(' ')).toMatch(
    /^c1 asks (S\d) to answer alone\. \1 is not ready for this read\. The stale read fell back/,
  );
});

test('a store that is cut off from the others is not said to hold up a stale read', async () => {
  const lab = await labAfter(`${FIRST_STALE_READ}; wait 3s`);
  await runAll(lab, [
    'cut s1 s2',
    'cut s1 s3',
    'cut s2 s3',
    'read ann --stale 3s --store leader &',
    'wait 5ms',
  ]);
  expect(card(lab).waits).toEqual([]);
  await runAll(lab, ['wait 200ms']);
  expect(card(lab).waits).toMatchObject([{ kind: 'served' }]);
});

test('a suggested line keeps the typed line’s options', async () => {
  const lab = await labAfter('put own 1 --raw');
  const meant = (line: string) =>
    suggestionFor(lab.world, readLine(line, namesOf(lab.world)))?.line;
  expect(meant('read ann --stale 3s --store s2')).toBe('try read ann --stale 3s --store s2');
  expect(await lab.run('try read own --stale 3s')).toMatchObject({ kind: 'cannot-try' });
  expect(await lab.run('try read at 1')).toMatchObject({ ok: false });
  await runAll(lab, ['config set resolved-ts.enable true']);
  expect(meant('read ann --max-stale 2s')).toBeUndefined();
});

test('an idle cluster with resolved-ts adds nothing to Messages or to the figure of timestamps', async () => {
  const records: JournalRecord[] = [];
  const { world } = await labAfter(`${FIRST_STALE_READ}; wait 5s`, records);
  const since = world.at - 3_000_000;
  const routine = new RoutineFilter();
  const drawn = records.filter(
    ({ at, event }) =>
      event.type === 'network/sent' &&
      !routine.has(at, event, traitsOf(event.message)) &&
      at > since,
  );
  expect(drawn).toEqual([]);
  expect(
    oracleOf({ world, records: records.filter(isDrawnFrom), now: world.at }, since).stamps,
  ).toEqual([]);
});

test('a client’s first read says that it also asked PD', async () => {
  const first = `${FIRST_STALE_READ}; join c2; wait 1s; c2: read ann --stale 3s`;
  expect(narration(await labAfter(first))).toMatch('c2 also asked PD');
  expect(narration(await labAfter(`${first}; wait 1s; c2: read ann --stale 3s`))).not.toMatch('PD');
});
