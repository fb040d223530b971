// The README's animation. It clicks the first screen's main button four times, to show an election, a write, a split and
// a transfer.

import { film as killTheLeader } from './kill-the-leader.film.mjs';

const OUTCOMES = [
  'ops().at(-1).ended && quiet()',
  'regions().length == 2 && leader(regions()[0].id) != leader(regions()[1].id) && quiet()',
  'locks().length == 2',
  'txns().at(-1).ended && locks().length == 0 && quiet()',
];

/** @param {import('../../package/demo.ts').Demo} demo */
export async function film(demo) {
  await killTheLeader(demo);
  await demo.run('speed 200ms');

  const button = demo.loom.locator('.big-next');
  for (const outcome of OUTCOMES) {
    await demo.click(button);
    await demo.see(outcome);
    // The button stays disabled until the followers have caught up.
    while (await button.isDisabled()) await demo.wait('20ms');
    await demo.rest(2);
  }
}
