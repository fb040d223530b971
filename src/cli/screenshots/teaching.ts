// The screenshots of the teachers' pages.

import type { ScreenshotScript } from './setups.ts';

export const TEACHING_SCREENSHOTS: Readonly<Record<string, ScreenshotScript>> = {};
