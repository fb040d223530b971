// Tests the safety checks in the page. The top bar shows whether all invariants hold. A violation pauses the cluster and
// shows its evidence in the side panel, even after a reload.

import { expect, test } from './support/test.ts';
import { openLoom, openStopped, reload, run } from './support/live-page.ts';
import { fromPanels, menuEntry, sidePanel } from './support/bench.ts';
import { axeFindings } from './support/screen-page.ts';

test('a violation turns the chip red, stops time and shows its evidence, and the rule can be restored', async ({
  page,
}) => {
  await openLoom(page, '?bench');
  await page.evaluate(async () => {
    await window.lab.stop();
    await window.lab.until("leader('r1')");
  });
  const chip = page.locator('.invariants-chip');
  await expect(chip).toHaveText(/^All \d+ safety checks pass$/);

  const rules = sidePanel(page).getByRole('region', { name: 'Safety checks', exact: true });
  await chip.click();
  await expect(rules.getByRole('region', { name: 'Not checked here' })).toContainText('Same total');
  await expect(chip).toContainText(`All ${await rules.locator('.invariant').count()} `);
  await rules.getByRole('button', { name: 'Break a rule' }).click();
  await menuEntry(page, /^M10/).click();
  // The next leader commits its first entry without a quorum. Avoid a put, which could violate a second invariant
  // depending on timing.
  await run(page, 'kill leader');
  const off = rules.getByRole('region', { name: 'Switched off' });
  await expect(off).toContainText('A leader commits entries that only it has.');
  await sidePanel(page).getByRole('button', { name: 'Now', exact: true }).click();
  await expect(chip).toHaveAttribute('data-broken', '0');
  await page.evaluate(() => window.lab.play('max'));
  await page.waitForFunction(() => window.lab.status().violations.length > 0);
  const { playing, violations } = await page.evaluate(() => window.lab.status());
  const found = violations[0]?.violation;
  expect(found?.judge).toBe('inv:R8');
  expect(playing).toBe(false);
  expect(await page.evaluate(() => window.lab.now())).toBe((found?.at ?? 0) / 1000);
  await expect(chip).toHaveText('1 safety check failed');
  const promise = page.getByRole('region', { name: 'A safety check failed' });
  await expect(promise).toContainText('Quorum durability failed at');
  expect(await axeFindings(page)).toEqual([]);
  await promise.getByRole('button', { name: 'Why?' }).click();
  await expect(sidePanel(page)).toContainText('You switched off the rule M10');
  await chip.click();
  await promise.locator('.witness').first().click();
  await expect(page.getByRole('heading', { name: /^Entry \d+$/ })).toBeVisible();
  await fromPanels(page, 'Events');
  await expect(page.locator('.event-row[data-witness]').first()).toBeVisible();

  await chip.click();
  await off.getByRole('button', { name: 'Restore the rule' }).click();
  await expect(off).toHaveCount(0);

  // A reload replays the recording, and finds the same violation again.
  await reload(page);
  await expect(chip).toHaveText(/^\d+ safety checks? failed$/);
  await expect(promise).toBeVisible();
  const again = await page.evaluate(() => window.lab.status().violations[0]?.violation);
  expect(again).toEqual(found);
});

test('random faults find a short reproduction for a disabled rule, which opens at the violation', async ({
  page,
}) => {
  await openStopped(page, '?bench&seed=7&host=one&storage=memory');
  const chip = page.locator('.invariants-chip');
  await chip.click();
  await page.getByRole('button', { name: 'Find the harm' }).press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Find the harm' });
  const status = dialog.getByRole('status');
  const search = async (rule: string) => {
    await dialog.getByLabel('Rule to break').selectOption(rule);
    await dialog.getByRole('button', { name: 'Find a reproduction' }).press('Enter');
  };
  await expect(dialog.getByLabel('Rule to break')).not.toContainText(/\b(raft|raftstore|pd|txn)\//);
  await search('mut:M03');
  await expect(dialog.getByRole('progressbar')).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(status).toHaveText('You canceled the search.');
  await search('raft/vote-priority');
  await expect(status).toContainText('does no harm. All peers have the same priority.');
  await search('mut:M19');
  await expect(status).toHaveText(/^Found a reproduction with \d+ commands\.$/, {
    timeout: 40_000,
  });
  await expect(dialog.getByRole('listitem').last()).toContainText('has not seen what');
  expect(await axeFindings(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Open' }).click();
  await expect(chip).toHaveText('1 safety check failed');
  await expect(chip).toBeFocused();
  await expect(page.getByRole('region', { name: 'Switched off' })).toContainText(
    'A prewrite does not check',
  );
});
