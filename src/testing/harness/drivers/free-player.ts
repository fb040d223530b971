// Simulates a random user exploring the cluster with buttons, faults, console lines, Undo and reloads, and realistic
// pauses in between.

import { pageDialect } from '../../../lab/dialects/meanings.ts';
import { below, between, newRng, pick, type Rng } from '../../../base/rng.ts';
import { runOpening } from '../../../lab/sample-data/sample-writes.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { STAGED_ACTIONS } from '../../../projections/explanations/actions/offer.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { withPds, withZones } from '../../../sim/cluster-config.ts';
import { PAGE_SETTINGS } from '../../../tikv/config.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { QUICK_ACTIONS } from '../../../ui/actions/table/try-actions.ts';
import { click } from './clicks.ts';
import { pressNext, undoNewest } from './new-user.ts';

/** Keys and values that need escaping, because they have a special meaning in YAML, in conditions or in lesson text. */
export const ODD_WORDS: readonly string[] = [
  'yes',
  'null',
  '1e3',
  '"a: b"',
  '"#x"',
  '"{{x}}"',
  '"{{$x}}"',
  '"[a](b)"',
  '"[a](store:s1)"',
  `"it's"`,
  '"a\\"b"',
  '"a\\\\b"',
  '" a b "',
  '🙂',
  '键',
  '"\\xff\\xfe"',
];

export async function playFreely(seed: number): Promise<ClusterLab> {
  const rng = newRng(seed, 'free play');
  const settings = withZones(
    withPds(PAGE_SETTINGS, pick(rng, [1, 1, 1, 3])),
    pick(rng, [1, 1, 1, 1, 3]),
  );
  const lab = await startInMemory({
    seed,
    cluster: { stores: pick(rng, [3, 3, 3, 5]), settings },
    dialect: pageDialect(),
  });
  await runOpening(lab.conductor, pick(rng, ['samples', 'samples', 'empty'] as const), lab.dialect);
  for (let turns = between(rng, 3, 9); turns > 0; turns--) {
    await lab.pass(pause(rng));
    await doSomething(lab, rng);
  }
  await lab.pass(pause(rng));
  const { world, conductor } = lab;
  const isIdle = (): boolean => narrate(world, conductor.now).pace === 'rest';
  if (!isIdle()) await conductor.advance(conductor.now + 60 * SECOND, isIdle, 'window');
  return lab;
}

/** Returns a random pause. A quarter are so short that the previous action is still running, and a few are very long. */
function pause(rng: Rng): Micros {
  const roll = below(rng, 100);
  if (roll < 25) return between(rng, 5000, 400_000);
  return roll < 97 ? between(rng, SECOND, 6 * SECOND) : between(rng, 30 * SECOND, 90 * SECOND);
}

async function doSomething(lab: ClusterLab, rng: Rng): Promise<unknown> {
  const roll = below(rng, 100);
  if (roll < 40) return lab.run(`try ${pick(rng, QUICK_ACTIONS)}`);
  if (roll < 46) return lab.run(`try ${pick(rng, STAGED_ACTIONS)}`);
  if (roll < 54) return pressNext(lab);
  if (roll < 62) return lab.run(`try put ${pick(rng, ODD_WORDS)} ${pick(rng, ODD_WORDS)}`);
  if (roll < 67)
    return lab.run(
      pick(rng, ['put k 1', 'get k', 'mutate M01 on', 'store delete 2', 'restart s1']),
    );
  if (roll < 70) return undoNewest(lab);
  if (roll < 74) return lab.conductor.give({ type: 'power-cut', kept: [] });
  const gesture = pick(rng, ['tool', 'link', 'button', 'suggestion', 'heal'] as const);
  for (const [i, command] of click(lab, gesture, below(rng, 1000), below(rng, 1000)).entries())
    if (!(await lab.give(command, i > 0 ? { mark: { continues: true } } : {})).ok) break;
  return undefined;
}
