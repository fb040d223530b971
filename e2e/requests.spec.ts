// Tests the Requests control with real gestures.

import { must } from '../src/base/assert.ts';
import { story } from './support/bench.ts';
import { layoutFaults } from './support/layout-faults.ts';
import { openStopped, reload, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { expect, test } from './support/test.ts';

test('mouse and keyboard steer Requests, Undo takes a change back, and a reload keeps them running', async ({
  page,
}) => {
  const control = page.getByRole('group', { name: 'Requests', exact: true });
  const slider = control.getByRole('slider');
  const expectRunning = async (kind: string | undefined, rate?: number): Promise<void> => {
    await settled(page);
    await run(page, 'wait 200ms');
    const load = await page.evaluate(async () => (await window.lab.state()).clients['c2']?.load);
    expect([load?.load.kind, load?.load.rate]).toEqual([kind, rate]);
    await expect(slider).toHaveAttribute('aria-valuetext', rate ? `${rate} a second` : 'off');
  };
  await page.setViewportSize({ width: 1366, height: 660 });
  await openStopped(page, '?bench&seed=7&host=one');
  await run(page, 'wait 3s');
  const place = await control.boundingBox();

  const track = must(await control.locator('.slider').boundingBox(), 'the track');
  await page.mouse.click(track.x + 0.4 * track.width, track.y + track.height / 2);
  await expectRunning('keys', 2);
  await control.getByRole('button', { name: /^Kind of requests/ }).click();
  await page.getByRole('menuitemradio', { name: 'transfers' }).click();
  await expectRunning('transfers', 2);
  await slider.dragTo(control.getByRole('button', { name: 'Traffic' }), { steps: 6 });
  await expectRunning('transfers', 5);
  // The whole drag was one action.
  await story(page).getByRole('button', { name: /^Undo/ }).click();
  await expectRunning('transfers', 2);

  await slider.press('ArrowRight');
  await expectRunning('transfers', 3);
  await run(page, 'wait 8s');
  await expect(slider).toBeFocused();
  expect(await control.boundingBox()).toEqual(place);
  expect(await page.evaluate(layoutFaults, undefined)).toEqual([]);
  expect(await axeFindings(page, page.locator('.stage'))).toEqual([]);

  await reload(page);
  await expectRunning('transfers', 3);
  await slider.press('Home');
  await expectRunning(undefined);
});
