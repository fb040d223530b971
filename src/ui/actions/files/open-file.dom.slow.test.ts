// Tests that a file dropped on the page opens on the right screen.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';
import { SAMPLE_FILES } from '../../../testing/sample-files.ts';

const EXERCISE = `format: loom-rule/1
name: own-term
title: Which entries may a leader count?
intro: A majority has this entry on disk.
prompt: Commit the entry if
rule: raft/commit-current-term
facts:
  entryTerm: the term of the entry
  term: your term
answer: entryTerm == term
hints: [Compare the terms.]`;

const EXPERIMENT = `format: loom-experiment/1
id: disk
title: What does a slow disk cost?
question: How long does it take?
cluster: { stores: 1, config: { disk.fsync: "{{$fsync}}" } }
vary:
  $fsync: { values: [10, 50], label: One disk write, unit: ms }
seeds: 1
script:
  - do: put ann 0
    until: op(1).ended
measure:
  time: { value: op(1).at - op(1).started, label: Time for a write, unit: ms }`;

test('a dropped file opens according to its contents, whatever its name', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('kill s2', 'wait 100ms');
  const recording = await page.lab.export();
  const hash = await page.lab.hash();
  await page.run('kill s3');

  await page.dropFiles({ 'a.txt': 'format: loom-assignment/1' });
  expect(page.text('Notices')).toContain('could not open a.txt. This seems to be an assignment.');

  await page.dropFiles({ 'a.yaml': SAMPLE_FILES.puzzle.text.replace(/.*\n/, '') });
  expect(page.text('Notices')).toContain('format: loom-puzzle/1');

  for (const kind of ['work', 'history', 'link', 'film', 'demo', 'class-file', 'table'] as const) {
    const { name, text } = SAMPLE_FILES[kind];
    await page.dropFiles({ [name]: text });
    expect(page.text('Notices')).toContain(`could not open ${name}. This seems to be`);
  }

  await page.dropFiles({ 'b.txt': EXERCISE });
  expect(page.window.location.search).toMatch(/^\?rule=own-term&/);

  await page.dropFiles({ 'c.txt': EXPERIMENT });
  expect(page.window.location.hash).toMatch(/^#e=/);

  await page.dropFiles({ 'd.txt': recording });
  expect(page.window.location.search).toMatch(/^\?bench&/);
  expect(await page.lab.hash()).toBe(hash);
});
