// Tests the Messages view and its exports, on one page.

import { readFile } from 'node:fs/promises';
import { openStopped } from './support/live-page.ts';
import { axeFindings, scrolls, smallTexts } from './support/screen-page.ts';
import { shoot, shootThemes } from './support/shots.ts';
import { expect, test } from './support/test.ts';
import { fromShareMenu, nodeOf, showView, sidePanel, entityToolbar } from './support/bench.ts';

test('the Messages view shows an event’s causal history @ci', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openStopped(page, '?seed=7&host=one&storage=memory');
  const run = (...lines: string[]) =>
    page.evaluate(async (all) => {
      for (const line of all) await window.lab.run(line);
    }, lines);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const picture = page.getByRole('listbox', { name: /^Messages and events/ });
  const item = (name: string | RegExp) => picture.getByRole('option', { name });
  const selected = picture.getByRole('option', { selected: true });
  const from = page.getByRole('textbox', { name: 'From, in seconds' });
  const to = page.getByRole('textbox', { name: 'To, in seconds' });
  const panel = page.getByRole('region', { name: 'Selected event' });
  const press = async (name: string | RegExp) => {
    const box = (await item(name).boundingBox())!;
    await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  };

  const save = async (entry: RegExp) => {
    await fromShareMenu(page, 'Export');
    const download = page.waitForEvent('download');
    await page.getByRole('dialog').getByRole('button', { name: entry }).click();
    return readFile(await (await download).path(), 'utf8');
  };
  /** Saves the SVG and renders it in an `<img>`. Without the page's styles, it looks the way it would anywhere else. */
  const savedSvg = async (name: string) => {
    const svg = await save(/SVG/);
    expect(svg).not.toMatch(/var\(--|foreignObject|class=/);
    const image = await page.evaluateHandle(async (text) => {
      const shown = new Image();
      shown.src = URL.createObjectURL(new Blob([text], { type: 'image/svg+xml' }));
      shown.style.cssText = 'position: fixed; top: 0; z-index: 999';
      await shown.decode();
      return document.body.appendChild(shown);
    }, svg);
    await shoot(page, `svg-${name}`);
    await image.evaluate((shown) => shown.remove());
    return svg;
  };

  // The leader sends an entry and is killed before it hears back. The next leader commits it.
  await run('wait 3s', 'put a 3', "wait until {peer('s3').lastIndex == 7}", 'wait 5ms');
  await run('kill s3', "wait until {region('r1').commit == 8}", 'wait 5ms');
  await page.keyboard.press('Alt+5');
  await expect(picture.getByText(/s folded/).first()).toBeVisible();
  await expect(item(/heartbeat/)).toHaveCount(0);
  const times = await picture.evaluate((list) =>
    (list.getAttribute('aria-owns')?.split(' ') ?? []).map((id) =>
      parseFloat(document.getElementById(id)?.ariaLabel ?? ''),
    ),
  );
  expect(times).toHaveLength(await picture.getByRole('option').count());
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  await shoot(page, 'spacetime-plain');
  await press(/leads term 7/);
  await expect(sidePanel(page).getByRole('heading', { name: /leads term 7/ })).toBeVisible();
  await expect(item(/S3 to S1: entry 7$/)).not.toHaveAttribute('data-faint');
  await expect(item(/S3: killed/)).not.toHaveAttribute('data-faint');
  await expect(item(/S1 to S3: has 7, lost/)).toHaveAttribute('data-faint');
  await expect(item(/8 committed/)).toHaveAttribute('data-faint');
  await shootThemes(page, 'spacetime');
  expect([await axeFindings(page), await smallTexts(page)]).toEqual([[], []]);

  expect(await savedSvg('spacetime')).toMatch(
    /font\/woff2;base64.*opacity="0.28".*>leads term 7</s,
  );

  // Clicking a step of a “Why?” explanation moves the playhead, but the diagram keeps its position and selection.
  await panel.getByRole('button', { name: 'Why?' }).click();
  await sidePanel(page)
    .getByRole('button', { name: /You killed S3/ })
    .first()
    .click();
  await expect(page.locator('.st-playhead')).toHaveCount(1);
  await expect(selected).toHaveCount(1);
  await page.keyboard.press('Escape');

  await nodeOf(page, 's3').click();
  await expect(entityToolbar(page).getByRole('button', { name: 'Restart' })).toBeVisible();
  await page.keyboard.press('Escape');

  await expect(item(/leads term 7/)).toHaveCount(1);
  await picture.press('Home');
  const first = await selected.getAttribute('id');
  await picture.press('ArrowRight');
  await expect(selected).not.toHaveAttribute('id', first!);
  await picture.press('Escape');
  await expect(button('Follow')).toHaveAttribute('aria-pressed', 'true');

  const box = (await picture.boundingBox())!;
  const before = await item(/./).count();
  await page.mouse.move(box.x + box.width * 0.6, box.y + 40);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.8, box.y + 40, { steps: 2 });
  await page.mouse.up();
  await expect(button('Follow')).toHaveAttribute('aria-pressed', 'false');
  expect(await item(/./).count()).toBeLessThan(before / 2);
  await from.fill('3');
  await to.fill('4.5');
  await to.press('Enter');
  await expect(page.getByText('Only routine messages were sent').first()).toBeVisible();
  await button('Heartbeats').click();
  await expect(item(/heartbeat/).first()).toBeAttached();
  await button('Heartbeats').click();

  await run('restart s3', 'wait 2s', 'split m', 'wait 2s', 'begin', 'put ann 1', 'put zoe 2');
  await run('commit', 'wait 1s', 'put b 4', 'wait 1s');
  await page.getByRole('combobox', { name: /diagram is about/ }).selectOption({ index: 1 });
  await expect(item(/prewrite (ann|zoe)/).first()).toBeAttached();
  await expect(item(/put b/)).toHaveCount(0);
  await shoot(page, 'spacetime-transaction');
  const mermaid = await save(/Mermaid/);
  expect([/c1->>s\d: R\d+ prewrite zoe/.test(mermaid), mermaid.includes('put b')]).toEqual([
    true,
    false,
  ]);
  expect(await save(/Perfetto/)).toMatch(/"name":"receive KvPrewrite.*\]\}\n$/s);
  for (const [key, text] of Object.entries({ 1: 'S1', 2: 'S1', 3: 'ann @7', 4: 'zoe' })) {
    await page.keyboard.press(`Alt+${key}`);
    expect(await savedSvg(key)).toContain(`>${text}<`);
  }
  await page.keyboard.press('Alt+5');
  await page.setViewportSize({ width: 1280, height: 720 });
  await shoot(page, 'spacetime-1280');

  await page.setViewportSize({ width: 390, height: 844 });
  await showView(page, 'Keys');
  await showView(page, 'Messages');
  await button('Zoom in').click();
  await shoot(page, 'spacetime-phone');
  await picture.press('End');
  await sidePanel(page)
    .getByRole('button', { name: /had to happen first is solid/ })
    .click();
  await expect(panel).toBeVisible();
  await shootThemes(page, 'spacetime-phone-why');
  expect(await scrolls(page)).toBeFalsy();
});
