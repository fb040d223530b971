// Tests the story panel: its headline, and its list of what happened.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('the story undoes its newest action, and a row leads to its moment and its Why', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'put ann 1', 'wait 1s', 'kill s3', 'wait 1s', 'pause s2');
  const inStory = () => ({ within: page.css('.story') });

  await page.click('Undo', inStory());
  expect(page.texts('.story-words').join()).not.toContain('paused');

  await page.click(/You killed S3/, inStory());
  expect(page.text(page.css('[data-testid=clock]'))).toBe('3.03 s');
  await page.click(/You asked to write ann/, inStory());
  expect(page.texts('.story [data-later]').join()).toContain('You killed S3');
  expect(page.texts('.story [data-later]').join()).not.toContain('You asked');
  await page.click('Why?', inStory());
  expect(page.window.location.search).toContain('why=op-1');
});

test.each([
  ['Logs', 'logs'],
  ['Race', 'race'],
])(
  'typing %s in the palette opens its figure, and the headline leads back to the cluster',
  async (label, view) => {
    const page = await openPage('?seed=1&storage=memory');
    await page.run('wait 1s', 'begin', 'put ann 1', 'put bob 2', 'commit', 'wait 1s');
    expect(page.texts('.headline-links button').join()).not.toMatch(/See the lo/);

    await page.press('/');
    await page.fill(page.css('[role=dialog] [role=combobox]'), label);
    await page.press('{Enter}');
    expect(page.window.location.search).toContain(`bench=${view}`);
    await page.click('Back to the cluster', { within: page.css('.headline-links') });
    expect(page.window.location.search).not.toContain(view);
  },
);

test('the headline leads to its figure and back, and to the next step', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'kill s1', 'put ann 1', 'wait 3s');
  await page.newCommands();

  await page.click('See the majority');
  expect(page.window.location.search).toContain('majority');
  await page.click('Back to the cluster', { within: page.css('.headline-links') });
  expect(page.window.location.search).not.toContain('majority');
  expect(page.text(page.css('[data-testid=clock]'))).toBe('5.03 s');

  await page.click('Bring S1 back');
  expect(await page.newCommands()).toEqual(['restart s1']);
});
