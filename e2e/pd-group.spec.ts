// Tests a three-member PD in the page. The fault tools work on each member, each has its own worker and database, and the
// journal matches Node's, even after a reload.

import type { Recording } from '../src/sim/recording.ts';
import { sidePanel, selection, entityToolbar } from './support/bench.ts';
import { openStopped, reload, run } from './support/live-page.ts';
import { replayInNode } from './support/recordings.ts';
import { axeFindings } from './support/screen-page.ts';
import { shootThemes, takesShots } from './support/shots.ts';
import { expect, test, type Page } from './support/test.ts';
import { fingerOn } from './support/gestures.ts';

const member = (page: Page, node: string) => page.locator(`.actor-member[data-node="${node}"]`);

test('members are drawn, and can be killed, paused and cut off like stores', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openStopped(page, '?seed=7&pds=3&host=one&storage=memory');
  await run(page, "wait until {leader('r1')}");
  await expect(member(page, 'pd1')).toHaveAccessibleName('Placement driver PD1, leader');
  await shootThemes(page, 'pd-ring');

  await page.keyboard.press('k');
  await member(page, 'pd1').click();
  await expect(sidePanel(page)).toContainText('PD has no leader.');
  await run(page, "wait until {seen('pd/lease-awaited')}");
  await shootThemes(page, 'pd-ring-election');
  for (const line of ['wait until {pdLeader()}', 'restart pd1', 'wait 1s', 'split m', 'wait 2s'])
    await run(page, line);

  const group = page.getByRole('group', { name: 'PD’s members' });
  await expect(group.getByRole('button', { name: /PD[23], leader/ })).toBeVisible();
  await shootThemes(page, 'pd-cluster');
  await member(page, 'pd1').focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('f');
  await expect(member(page, 'pd1')).toHaveAccessibleName(/PD1, paused$/);
  await member(page, 'pd2').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Cut off/ }).click();
  await run(page, 'wait 3s');
  await expect(group).toContainText('no majority');
  await expect(page.getByText('It needs 2 of its 3 members').first()).toBeVisible();
  expect(await axeFindings(page, group)).toEqual([]);
  if (takesShots) await page.setViewportSize({ width: 1280, height: 720 });
  await shootThemes(page, 'pd-cluster-low');

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(member(page, 'pd3')).toBeInViewport({ ratio: 1 });
  await shootThemes(page, 'pd-phone');
});

test('with a worker and a database per member, the hash matches Node’s, even after a reload', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&pds=3&host=workers');
  const same = async () => {
    const recording = JSON.parse(await page.evaluate(() => window.lab.export())) as Recording;
    expect(await page.evaluate(() => window.lab.hash())).toBe((await replayInNode(recording)).hash);
  };
  const lines = ["wait until {leader('r1')}", 'begin', 'put ann 1', 'commit', 'wait 1s'];
  for (const line of [
    ...lines,
    'skew pd2 -5s drift 900',
    'kill pd1',
    'begin',
    'wait 6s',
    'restart pd1',
    'wait 500ms',
  ])
    await run(page, line);
  const hosts = await page.evaluate(() => window.lab.hosts());
  expect(hosts.filter(({ node, worker }) => node.startsWith('pd') && worker)).toHaveLength(3);
  await same();

  const { notices } = await reload(page);
  expect(notices.map(({ kind }) => kind)).not.toContain('history-begins-anew');
  for (const line of ['wait until {pdLeader()}', 'begin', 'get ann', 'wait 8s'])
    await run(page, line);
  const read = await page.evaluate(() =>
    window.lab.until("ops().some(o => o.value == '1')", { within: '10s' }),
  );
  expect(read).toMatchObject({ met: true });
  await same();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });
  test('a tap opens a member’s menu, and a second tap kills the member', async ({ page }) => {
    await openStopped(page, '?seed=7&pds=3&host=one&storage=memory');
    await run(page, "wait until {leader('r1')}");
    const box = await member(page, 'pd2').boundingBox();
    if (box === null) throw new Error('PD2 is not drawn.');
    expect(Math.min(box.width, box.height)).toBeGreaterThanOrEqual(24);
    const finger = await fingerOn(page);
    await finger.down({ x: box.x + box.width / 2, y: box.y + box.height / 2 });
    const lead = page.getByRole('menuitem', { name: 'Make it PD’s leader' });
    await expect(page.getByRole('menu')).toBeVisible();
    await finger.up();
    await shootThemes(page, 'pd-phone-menu');
    await page.getByRole('menuitem', { name: 'More' }).tap();
    await lead.tap();
    await run(page, 'wait 2s');
    await expect(member(page, 'pd2')).toHaveAccessibleName('Placement driver PD2, leader');

    await member(page, 'pd2').tap();
    const kill = entityToolbar(page).getByRole('button', { name: 'Kill' });
    await kill.tap();
    await expect(selection(page)).toContainText('If you kill PD2, PD elects a new leader.');
    await expect(member(page, 'pd2')).toHaveAccessibleName('Placement driver PD2, leader');
    await kill.tap();
    await expect(member(page, 'pd2')).toHaveAccessibleName('Placement driver PD2, down');
  });
});
