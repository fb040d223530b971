// Tests the unsafe recovery dialog, which predicts what will be lost and then runs the recovery.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

/** Opens the recovery forecast for the manual's example, in which S1 misses ann = 60 and is then the only survivor. */
async function openForecast() {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('put ann 100', 'wait 2s', 'isolate s1', 'wait 3s', 'put ann 60', 'wait 4s');
  await page.run('destroy s2', 'destroy s3', 'heal', 'wait 4s');
  await page.newCommands();
  await page.click(page.css('.try-next'));
  const press = (name: string) => page.click(name, { within: page.css('.recovery') });
  return { page, press };
}

test('the dialog says what will be lost, recovers, and replaces the lost stores', async () => {
  const { page, press } = await openForecast();
  expect(page.texts('.recovery-facts strong')).toEqual(['ann = 60 will be lost.']);
  expect(page.texts('.recovery-outcome :is(h3, h4)')).toEqual([
    'Region 1, all keys, 1 of 3 replicas',
    'ann goes back to 100',
  ]);
  expect(page.text(page.css('.recovery-about'))).toMatch(/^S2 and S3 are gone.* S1 can carry on/);

  await press('Recover and lose one write');
  await page.run('wait 4s');
  expect(page.text(page.css('.recovery'))).toContain(
    'S1 is serving again. One confirmed write is lost.',
  );

  await press('Add two stores');
  expect(await page.newCommands()).toEqual([
    'unsafe remove-failed-stores s2,s3',
    'join s4',
    'join s5',
  ]);
});

test('Not now changes nothing, and a lost write leads to its operation', async () => {
  const { page, press } = await openForecast();

  await press('Not now');
  expect(page.texts('.recovery')).toEqual([]);

  await page.click(page.css('.try-next'));
  await press('Show when ann = 60 was confirmed');
  expect(page.text(page.css('.job-title'))).toBe('Operation 2');
  expect(await page.newCommands()).toEqual([]);
});

test('a recovery that waits for a survivor offers to heal the network, or to abort', async () => {
  const { page, press } = await openForecast();
  await page.run('isolate s1');
  expect(page.text(page.css('.recovery-problem'))).toMatch(/^S1 cannot answer PD/);

  await press('Recover and lose one write');
  await page.run('wait 100ms');
  await page.newCommands();
  await press('Heal the network');
  await press('Abort the recovery');
  expect(await page.newCommands()).toEqual(['heal', 'unsafe remove-failed-stores abort']);
});

test('a recovery from the console shows its stages, can be aborted, and names what it lost', async () => {
  const { page, press } = await openForecast();
  const recover = 'unsafe remove-failed-stores s2,s3';
  await press('Not now');
  await page.run(recover, 'wait 1ms');

  await page.click('Show the recovery', { within: 'Notices' });
  const shown = page.css('.recovery-shown');
  expect(page.text(shown)).toMatch(/^PD is recovering.*CollectReport/);
  await page.click('Abort the recovery');
  expect(await page.newCommands()).toEqual([recover, 'unsafe remove-failed-stores abort']);

  await page.run('wait 2s', recover, 'wait 4s');
  expect(page.text(shown)).toMatch(/^The last.*lost ann = 60.*ForceLeader.*DemoteFailedVoter/);
  expect(page.has('Abort the recovery')).toBe(false);
  await page.click('Close', { within: shown });
  expect(page.texts('.recovery-shown')).toEqual([]);
});
