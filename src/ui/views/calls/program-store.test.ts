// Tests which moment the page shows after the user chooses a call in the Calls view.

import { expect, test } from 'vitest';
import { CallLog } from '../../../projections/topics/programs/program-calls.ts';
import { OutsideProgram } from '../../../testing/harness/drivers/outside-program.ts';
import { staticSession } from '../../app/static-page.ts';
import { WorldSource } from '../../state/cluster/world-source.ts';
import { chooseCall, notableCall } from './program-store.ts';

test('choosing a call that has only just been sent holds its moment while time runs', async () => {
  const program = await OutsideProgram.start();
  await program.send('s1', { type: 'raw-get', key: 'a' });
  const { records } = program;
  const at = program.lab.conductor.now;
  const log = new CallLog();
  for (const record of records) log.take(record);
  const lookingAfterChoice = (playing: boolean) => {
    const session = staticSession({ records, at, state: { playing } });
    const source = new WorldSource(session);
    chooseCall({ session, source }, notableCall(log, at)!);
    source.lookBack.frame(0);
    return source.looking;
  };
  expect(lookingAfterChoice(true)).toMatchObject({ at, records: records.length });
  expect(lookingAfterChoice(false)).toBeNull();
});
