// Simulates random clicks in the workbench, and checks every headline and activity log row against the journal.
// LOOM_GUIDE_MINUTES sets the virtual duration, LOOM_GUIDE_SEED the seed, and LOOM_GUIDE_PDS the number of PD members.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LONGEST_HEADLINE } from '../../../projections/explanations/narrator/activity-narration.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { withPds } from '../../../sim/cluster-config.ts';
import { storyOf } from '../../../projections/explanations/story/story.ts';
import { click, GESTURES } from '../../../testing/harness/drivers/clicks.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { wrongSentences } from '../../../testing/harness/oracles/sentence-oracle.ts';
import { isTrueLine } from '../../../testing/harness/oracles/activity-oracle.ts';
import { NarrationOracle } from '../../../testing/harness/oracles/narration-oracle.ts';
import { JournalFacts } from '../../../testing/harness/oracles/journal-facts.ts';

const MINUTES = Number(process.env['LOOM_GUIDE_MINUTES'] ?? 2);
const SEED = Number(process.env['LOOM_GUIDE_SEED'] ?? 1);
const PDS = Number(process.env['LOOM_GUIDE_PDS'] ?? 1);
/** The delays in milliseconds between checks of the page after a click: immediately, during an election, and after it. */
const CHECK_DELAYS_MS = [0, 8, 40, 200, 500, 300, 300, 300, 700, 1500];

test('every headline and row is true in free play', { timeout: 60_000 * MINUTES }, async () => {
  const facts = new JournalFacts();
  const oracle = new NarrationOracle();
  const lab = await labOf(SEED, { clients: 1, settings: withPds({}, PDS) }, (records) => {
    records.forEach((each) => facts.take(each));
    oracle.take(records);
  });
  await runAll(lab, [
    'wait 3s',
    'begin',
    'put ann 1000',
    'put bob 1000',
    'commit',
    'wait 1s',
    'join s4',
  ]);
  const begin = lab.world.at - 1;
  const checked = new Set<string>();
  const wrong = new Set<string>();
  let sentences = 0;
  const read = () => {
    const at = lab.conductor.now;
    const lines = storyOf(lab.world).filter((line) => line.at > begin && line.op === null);
    for (const line of lines) {
      const key = `${line.at} ${line.text}`;
      if (!checked.has(key) && !isTrueLine(facts, line.text, line.at)) wrong.add(key);
      checked.add(key);
    }
    const narration = narrate(lab.world, at);
    const { what, then, kind, claims } = narration;
    for (const problem of oracle.check(narration, at)) wrong.add(problem);
    if (what.length > LONGEST_HEADLINE) wrong.add(`${at} is too long for a headline: ${what}`);
    // Headlines about ongoing problems and PD's plans say more than their structured `claims`, so check their wording
    // too.
    const isPlan = what.startsWith('PD is changing');
    const isAnswered = claims.some(({ type }) => type === 'op');
    const parts = kind === 'stopped' || isPlan ? [what, isAnswered ? null : then] : [];
    for (const part of parts.filter((each) => each !== null))
      for (const sentence of wrongSentences(facts, part, at)) wrong.add(`${at} ${sentence}`);
    sentences += 1;
  };
  const clicks = fc.tuple(fc.constantFrom(...GESTURES), fc.nat(999), fc.nat(999));
  let given = 0;
  for (const [gesture, a, b] of await fc.sample(fc.noBias(clicks), {
    seed: SEED,
    numRuns: 20 * MINUTES,
  })) {
    if (lab.conductor.now > MINUTES * 60e6) break;
    for (const command of click(lab, gesture, a, b)) {
      if (!(await lab.give(command)).ok || command.type === 'request') continue;
      given += 1;
      expect(storyOf(lab.world)[0]?.at, `${command.type} is listed at once`).toBe(
        lab.conductor.now,
      );
    }
    for (const ms of gesture === 'wait'
      ? Array.from({ length: 16 }, () => 1000)
      : CHECK_DELAYS_MS) {
      await lab.pass(ms * 1000);
      read();
    }
  }
  if (MINUTES > 2)
    process.stdout.write(
      `${given} commands, ${facts.regions.size} Regions, ${sentences} headlines, ${checked.size} lines of activity\n`,
    );
  expect([...wrong].slice(0, 25)).toEqual([]);
  expect(lab.conductor.now).toBeGreaterThan(MINUTES * 60e6);
  expect(checked.size).toBeGreaterThan(10);
});
