// The screenshots of the screens on which a learner acts on a cluster or a schedule.

import { EXACT, type ScreenshotScript } from './setups.ts';

export const PLAYING_SCREENSHOTS: Readonly<Record<string, ScreenshotScript>> = {
  traffic: async (demo) => {
    await demo.open('?traffic&present=0', EXACT);
    for (const line of ['wait 7s', 'load traffic 100/s', 'wait 8s']) await demo.run(line);
    return demo.loom.locator('.stage');
  },
  crashes: async (demo) => {
    await demo.open('?schedule=read-skew&crashes&present=0', EXACT);
    await demo.click(demo.loom.locator('.crash-square').nth(3));
    return demo.loom.locator('.schedule-main');
  },
};
