// Tests how a lesson's step highlights parts of the picture, and puts its action's button there.
// @ci
import { expect, test } from 'vitest';
import { attributes, openStep } from '../../../testing/dom/view-pages.ts';

test('a step’s action runs from its button in the picture, and hovering over a chip highlights its target', async () => {
  const page = await openStep('two-stores', 4);
  const chip = page.css('.mark-chip');
  const { ref } = chip.dataset;
  expect(page.css('[data-highlight]').dataset['highlight']).toContain(ref);

  await page.hover(chip);
  expect(attributes(page, '.mark-chip[data-lit]', 'data-ref')).toEqual([ref]);

  await page.newCommands();
  await page.click('Restart S2', { within: page.css('.step-target') });
  expect(await page.newCommands()).toEqual(['restart s2']);
  expect(page.texts('.mark-chip[data-lit]')).toEqual([]);
});
