// The script of each screenshot in the manual, by the picture's name. The manual's alt text describes each screenshot.

import { EXPLAINING_SCREENSHOTS } from './explaining.ts';
import { PLAYING_SCREENSHOTS } from './playing.ts';
import type { ScreenshotScript } from './setups.ts';
import { TEACHING_SCREENSHOTS } from './teaching.ts';
import { VIEW_SCREENSHOTS } from './views.ts';

export const SCREENSHOT_SCRIPTS: Readonly<Record<string, ScreenshotScript>> = {
  ...VIEW_SCREENSHOTS,
  ...PLAYING_SCREENSHOTS,
  ...EXPLAINING_SCREENSHOTS,
  ...TEACHING_SCREENSHOTS,
};
