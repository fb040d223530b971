// Tests clearing the log of commands that the user typed.

import { expect, test } from 'vitest';
import { staticSession } from '../app/static-page.ts';
import { clearCommandLog, logLine, useCommandLog } from './command-log.ts';

test('Clear keeps the commands of other sessions, which it did not show', () => {
  const workbench = staticSession({ records: [], at: 0 });
  const lesson = staticSession({ records: [], at: 0 });
  logLine(workbench, 'kill s1');
  logLine(lesson, 'store');
  clearCommandLog(lesson);
  expect(useCommandLog.getState().entries.map(({ line }) => line)).toEqual(['kill s1']);
});
