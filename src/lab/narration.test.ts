// The guide's sentences over a real cluster: they name the newest thing that matters, the right nodes, and nothing that
// cannot come. How they read is in projections/testdata.

import { expect, test } from 'vitest';
import { leaderOf } from '../projections/facts/questions.ts';
import { longName } from '../projections/state/format.ts';
import { narrate } from '../projections/events/narrate.ts';
import { labOf, runAll } from '../storm/lab-of.ts';
import type { Lab } from './lab.ts';

async function ready(): Promise<Lab> {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, ["wait until {leader('r1')}", 'wait 300ms']);
  return lab;
}

const told = (lab: Lab) => narrate(lab.world, 1, lab.world.at);

/** What a leader without a majority is told. */
const ALONE = /majority/;

test('a write is told when it is sent, when it is answered, and no longer after a fault', async () => {
  const lab = await ready();
  await runAll(lab, ['put a 1']);
  expect(told(lab).what).toMatch(/^Client c1 .*a = 1.* waiting/);
  await lab.until('op(1).ended');
  expect(told(lab).what).toMatch(/^Client c1 wrote a = 1\.$/);
  await lab.run('kill s2');
  expect(told(lab).what).toMatch(/Store 2/);
});

test('only a leader that reaches no majority is said to commit nothing', async () => {
  const lab = await ready();
  const leader = leaderOf(lab.world, 1)?.store ?? '';
  const [follower] = ['s1', 's2', 's3'].filter((store) => store !== leader);
  await lab.run(`isolate ${follower}`);
  expect(told(lab).then).not.toMatch(ALONE);
  await runAll(lab, ['heal', `isolate ${leader}`]);
  expect(told(lab).then).toMatch(ALONE);
  expect(told(lab).then).toContain(longName(leader));
  await lab.run('heal');
  expect(told(lab).then).not.toMatch(ALONE);
});

test('what PD and clients are asked for is told, and PD’s refusal with its reason', async () => {
  const lab = await ready();
  const cases = [
    ['join s4', /Store 4/],
    ['split m', /PD .* at m/],
    ['config set max-replicas 4', /PD|replicas/],
    ['store delete s4', /^PD refused\. S4 .{20,}/],
    ['load hot 20/s', /c1: .* 20 a second/],
    ['load stop', /c1/],
  ] as const;
  for (const [line, words] of cases) {
    await lab.run(line);
    expect(told(lab).what, line).toMatch(words);
    await lab.run('wait 1s');
  }
});

test('where there are several Regions, it is said which one has the leader', async () => {
  const lab = await ready();
  expect(told(lab).then).not.toMatch(/Region 1/);
  await runAll(lab, ['split m', 'wait 3s']);
  expect(told(lab).then).toMatch(/Store \d .*Region 1/);
  await lab.run("kill {leader('r1')}");
  expect(told(lab).what).toMatch(/Store \d .*Region 1/);
  await lab.until("leader('r1')", { within: '10s' });
  expect(told(lab).what).toMatch(/Store \d .*Region 1 .*term \d+/);
});
