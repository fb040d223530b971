// Tests that setting a link back to its normal latency is described as a repair, not as a fault.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces } from '../../../testing/harness/drivers/why-of.ts';
import { commandLine, commandMark, commandText } from './command-words.ts';
import { issuedEarlier } from './issued-command.ts';
import { repairAll } from '../network/active-faults.ts';

/** Runs the lines, optionally repairs everything, and describes the last command. */
async function lastOf(lines: string[], repairs = false) {
  const lab = await labOf();
  await runAll(lab, lines);
  if (repairs) for (const command of repairAll(lab.world)) await lab.give(command);
  const item = lab.world.history.findLast((each) => each.type === 'single');
  if (item?.single.type !== 'command') throw new Error('No command was given.');
  const { given } = item.single;
  expect(issuedEarlier(lab.world, { at: item.at, command: given.command }).restoresLinks).toBe(
    given.restoresLinks,
  );
  return {
    text: plainSpaces(commandText(given) ?? ''),
    isRed: commandLine(given)?.glyph === 'fault',
    mark: commandMark(given.command, given).kind,
  };
}

test('a link that is set back to normal is described and drawn as a repair', async () => {
  const repair = { isRed: false, mark: 'mend' };
  expect(await lastOf(['latency s1 s2 200ms'], true)).toEqual({
    text: 'You restored the link S2 to S1 to its normal 30 ms',
    ...repair,
  });
  expect(await lastOf(['latency s1 s2 200ms', 'latency s1 s2 30ms'])).toEqual({
    text: 'You restored the latency between S1 and S2 to its normal 30 ms',
    ...repair,
  });
  expect(await lastOf(['lag s1 200ms', 'lag s1 30ms'])).toEqual({
    text: 'You restored the latency to and from S1 to its normal 30 ms',
    ...repair,
  });
});

test.each(['latency s1 s2 200ms', 'lag s1 31ms', 'link s1 s2 30ms loss 10%'])(
  '%s is still a fault',
  async (line) => {
    expect(await lastOf([line])).toMatchObject({ isRed: true, mark: 'fault' });
  },
);
