// Runs the model check from the command line, on the small or large profiles, and prints the number of states.
//   node src/scripts/run-entry.mjs src/testing/model/model-check.ts [small|large] [max states] [part of a name]
//
// The check tries every order of steps for small transactions on two keys. It compares each state with the transaction
// invariants, and with a naive model from the Percolator paper.

import { LARGE, SMALL } from './plan.ts';
import { search } from './search.ts';

const [which = 'large', maxStates = '4000000', part = ''] = process.argv.slice(2);
const profiles = which === 'small' ? SMALL : [...SMALL, ...LARGE];
for (const profile of profiles.filter(({ name }) => name.includes(part))) {
  const startedAt = performance.now();
  const found = search(profile, Number(maxStates));
  const seconds = ((performance.now() - startedAt) / 1000).toFixed(1);
  const extent = found.complete ? 'complete' : `to ${found.depth} steps`;
  const summary = `${found.states} states, ${found.steps} steps, ${found.ends} ends, ${extent}`;
  console.log(`${profile.name}: ${summary}, ${found.skews} skews, ${seconds} s`);
  if (found.breach === null) continue;
  console.log(`  ${found.breach.invariant}: ${found.breach.what}`);
  console.log(`  ${found.breach.moves.join('; ')}`);
  process.exitCode = 1;
}
