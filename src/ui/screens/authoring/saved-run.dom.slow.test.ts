// Tests sending a run of transactions from Share to the lesson editor, and adding a question there.

import { EditorView } from '@codemirror/view';
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';

const viewOf = (page: DomPage): EditorView => EditorView.findFromDOM(page.css('.cm-editor'))!;

test('a saved run keeps its picture, and a question rewords the step that would answer it', async () => {
  const page = await openPage('?bench=race&seed=1&storage=memory');
  await page.run('wait 3s', 'c2: try step write bob 120', 'try step read bob');
  await page.click('Share');
  await page.click(/^Save as a lesson/);
  const text = (): string => viewOf(page).state.doc.toString();
  expect(text()).toMatch(/picture: race.*action: c2 writes bob = 120.*Clients buffer/s);

  await page.click('Add a question');
  await page.click(/What does B read for bob\?.*step 2 will say: “A is still open/);
  expect(text()).not.toContain('Clients buffer');
  expect(page.text(page.css('.lesson'))).toContain('It must wait');
});

test('a schedule’s run that has just been opened is saved whole, with its table', async () => {
  const page = await openPage('?schedule=lost-update&storage=memory');
  await page.click('Watch this run in the cluster');
  await page.click('Share');
  await page.click(/^Save as a lesson/);
  expect(viewOf(page).state.doc.toString()).toMatch(/picture: steps.*action: c2 commits/s);
});
