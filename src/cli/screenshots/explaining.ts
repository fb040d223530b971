// The screenshots of the tools that explain a run or measure many.

import { EXACT, type ScreenshotScript, SETTLE } from './setups.ts';

const REFUSED_VOTE = [
  SETTLE,
  'isolate s3',
  'put ann 1',
  'wait 500ms',
  'kill leader',
  'heal',
  'set-timer s1 1900ms',
  'wait 1200ms',
  'campaign s3',
  'wait 55ms',
];

export const EXPLAINING_SCREENSHOTS: Readonly<Record<string, ScreenshotScript>> = {
  rule: async (demo) => {
    await demo.open('?bench&seed=2&present=0', EXACT);
    for (const line of REFUSED_VOTE) await demo.run(line);
    await demo.loom.locator('main [data-message^="s1#"]').last().click();
    await demo.loom.getByRole('button', { name: 'Why?' }).click();
    await demo.loom.getByRole('button', { name: 'Show the rule' }).click();
    await demo.loom.locator('.rule-expression').waitFor();
    return demo.loom.locator('.rule-cover');
  },
};
