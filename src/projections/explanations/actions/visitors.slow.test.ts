// Simulates users who mix the tour and one-click actions with faults, reloads and Undo at random moments. `LOOM_VISITORS`
// sets the number of users, and `LOOM_SEED` sets the first seed.

import { expect, test } from 'vitest';
import { below, newRng, pick, type Rng } from '../../../base/rng.ts';
import { narrate } from '../narrator/narrate.ts';
import { STAGED_ACTIONS } from './offer.ts';
import { actionAround, isSetup } from '../../../sim/mark.ts';
import { NarrationOracle } from '../../../testing/harness/oracles/narration-oracle.ts';
import {
  drawnKeys,
  firstVisit,
  pressNext,
  tourNow,
  undoNewest,
} from '../../../testing/harness/drivers/new-user.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';

const VISITORS = Number(process.env['LOOM_VISITORS'] ?? sampled(50, 500));
const FIRST_SEED = Number(process.env['LOOM_SEED'] ?? 1);
const PER_TEST = 25;
const BUTTON_ACTIONS = ['write', 'split', 'move', 'conflict', 'kill', 'store'];

/** Checks that a refused action has a reason and changes nothing, and that an accepted one counts as a single action. */
async function attempt(lab: ClusterLab, action: () => Promise<RunAnswer | null>) {
  const from = lab.conductor.commands.length;
  const answer = await action();
  const { commands } = lab.conductor;
  if (answer?.ok) expect(actionAround(commands, from)).toEqual({ from, to: commands.length });
  if (answer?.ok !== false) return;
  expect(answer.reason).toMatch(/\w.*\.$/);
  expect(commands, answer.reason).toHaveLength(from);
}

function randomAction(lab: ClusterLab, rng: Rng): Promise<unknown> {
  const node = () => pick(rng, Object.keys(lab.world.nodes));
  const roll = below(rng, 100);
  if (roll < 40) return attempt(lab, () => pressNext(lab));
  if (roll < 48) return attempt(lab, () => lab.run(`try ${pick(rng, STAGED_ACTIONS)}`));
  if (roll < 56) {
    const key = pick(rng, ['ann', 'bob', 'zoe']);
    return lab.run(pick(rng, [`put ${key} ${roll}`, `put ${key} 100`, `get ${key}`, 'scan']));
  }
  if (roll < 70) return attempt(lab, () => lab.run(`try ${pick(rng, BUTTON_ACTIONS)}`));
  if (roll < 78) return undoNewest(lab);
  if (roll < 80) return lab.conductor.give({ type: 'power-cut', kept: [] });
  return lab.run(
    pick(rng, [
      `kill ${node()}`,
      `kill ${node()}`,
      `cut ${node()} ${node()}`,
      `isolate ${node()}`,
      `pause ${node()}`,
      'heal',
    ]),
  );
}

async function simulateUser(seed: number) {
  const rng = newRng(seed, 'visitor');
  const oracle = new NarrationOracle();
  const lab = await firstVisit(seed, (records) => oracle.take(records));
  let seen = -1;
  const look = () => {
    if (lab.world.changes === seen) return false;
    seen = lab.world.changes;
    const { now } = lab.conductor;
    const narration = narrate(lab.world, now);
    const [problem] = oracle.check(narration, now);
    if (problem !== undefined) throw new Error(`${narration.what} ${narration.then} ${problem}`);
    const keys = drawnKeys(lab);
    if (keys.some((key, place) => key <= (keys[place - 1] ?? '')))
      throw new Error(`The picture has ${keys.join(' ')}.`);
    return false;
  };
  const watch = (ms: number) => (
    look(),
    lab.conductor.advance(lab.conductor.now + ms * 1000, look, 'window')
  );
  try {
    for (let turn = 0; turn < 12; turn++) {
      await randomAction(lab, rng);
      await watch(below(rng, pick(rng, [50, 400, 400, 2500])));
    }
    // Whatever the user has done, repeatedly pressing the tour's button must still finish the tour.
    const limit = lab.now() + 90_000;
    while (tourNow(lab).step.type !== 'end' && lab.now() < limit) {
      await attempt(lab, () => pressNext(lab));
      await watch(50);
    }
    expect(tourNow(lab).step).toEqual({ type: 'end' });
  } catch (cause) {
    const lines = lab.conductor.commands
      .filter((each) => !isSetup(each))
      .slice(3, 30)
      .map(({ at, command }) => `${at / 1000} ${printCommand(command)}`);
    throw new Error(`Visitor ${seed} at ${lab.now()}: ${String(cause)}\n${lines.join('; ')}`, {
      cause,
    });
  }
}

test.each(
  Array.from(
    { length: Math.ceil(VISITORS / PER_TEST) },
    (_, place) => FIRST_SEED + place * PER_TEST,
  ),
)(
  'users from seed %i on always have a next step, no duplicate keys, and accurate headlines',
  { timeout: 300_000 },
  async (first) => {
    for (let seed = first; seed < first + PER_TEST; seed++) await simulateUser(seed);
  },
);
