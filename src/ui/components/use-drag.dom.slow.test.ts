// Tests pointer handling in `useDrag`, by dragging the drawer's edge and across the grid of links.

import { expect, test } from 'vitest';
import { openPage } from '../../testing/dom/open-page.ts';

async function openDrawer() {
  const page = await openPage('?seed=1&storage=memory');
  await page.press('1');
  await page.click('Links');
  const edge = page.find('Height of the drawer');
  const send = async (target: Element, type: string, init: PointerEventInit): Promise<void> => {
    const usual = { bubbles: true, pointerId: 1, buttons: 1 };
    target.dispatchEvent(new page.window.PointerEvent(type, { ...usual, ...init }));
    await page.settle();
  };
  return { page, edge, send, height: () => Number(edge.getAttribute('aria-valuenow')) };
}

test('a drag follows the primary button of one pointer, until it is released or canceled', async () => {
  const { edge, send, height } = await openDrawer();
  const usual = height();
  await send(edge, 'pointerdown', { button: 2 });
  await send(edge, 'pointermove', { clientY: 100 });
  expect(height()).toBe(usual);

  for (const [type, buttons] of [
    ['pointerup', 0],
    ['pointercancel', 0],
    ['pointermove', 0],
  ] as const) {
    await send(edge, 'pointerdown', { pointerType: 'touch' });
    await send(edge, 'pointermove', { clientY: 100 });
    const before = height();
    await send(edge, 'pointermove', { clientY: 300, pointerId: 2 });
    expect(height(), type).toBe(before);
    await send(edge, 'pointermove', { clientY: 150 });
    expect(height(), type).toBe(before - 50);
    await send(edge, type, { buttons });
    await send(edge, 'pointermove', { clientY: 200 });
    expect(height(), type).toBe(before - 50);
  }
});

test('a canceled drag across links cuts none, and leaves none marked', async () => {
  const { page, send } = await openDrawer();
  const square = (way: string) => page.css(`.link-square[data-way="${way}"]`);
  await send(square('s1>s2'), 'pointerdown', {});
  await send(square('s1>s3'), 'pointermove', {});
  expect(square('s1>s3').getAttribute('data-marked')).toBe('true');
  await send(square('s1>s3'), 'pointercancel', { buttons: 0 });
  await send(square('s1>s3'), 'pointerup', { buttons: 0 });
  expect(square('s1>s3').getAttribute('data-marked')).toBe('false');
  expect(await page.newCommands()).toEqual([]);
});
