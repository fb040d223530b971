// Tests presentation mode for slides, lessons and the workbench.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';
import { teacherOptions } from '../../../testing/dom/teacher-fixtures.ts';
import { customLessonLink } from '../../../testing/fixtures/custom-lesson.ts';

test('any key ends a black screen without turning the slide, and the spotlight follows the pointer', async () => {
  const page = await openPage('?slides=raft-90&slide=break&present&storage=memory');
  const covers = () =>
    ['black', 'spot'].filter((name) => page.texts(`.present-${name}`).length > 0).join();
  for (const [act, input, shown] of [
    ['press', '.', 'black'],
    ['press', '{PageDown}', ''],
    ['press', 'b', 'black'],
    ['press', 'z', ''],
    ['press', 'z', 'spot'],
    ['press', 'Z', ''],
    ['click', 'Spotlight', 'spot'],
    ['click', 'Black screen', 'black,spot'],
  ] as const) {
    await page[act](input);
    expect(covers(), input).toBe(shown);
  }
  expect(page.parameter('slide')).toBe('break');

  await page.drag(page.css('.present-black'), [0, 0], [30, 400]);
  expect(covers()).toBe('spot');
  expect(page.css('.present-spot').style.cssText).toBe('--x: 30px; --y: 400px;');
  expect(page.find('Talk').dataset['shown']).toBeUndefined();
  await page.drag(page.css('.slide'), [30, 880]);
  expect(page.find('Talk').dataset['shown']).toBe('true');
  await page.wait(3000, 3000);
  expect(page.find('Talk').dataset['shown']).toBeUndefined();
});

test('a number or a click marks the class’s choice, and only the next press runs the step', async () => {
  const page = await openPage('?scene=quiz&question=2&present&storage=memory', teacherOptions());
  await page.press('2');
  expect(page.texts('.present-words [data-chosen]')).toEqual(['[2] No']);
  await page.click('[1] Yes');
  expect(page.texts('.present-words [data-chosen]')).toEqual(['[1] Yes']);
  expect(await page.newCommands()).toEqual(['kill s3']);
  expect(page.texts('.present-foot')).toEqual(['']);

  await page.press('{PageDown}');
  await page.wait(500);
  expect(page.text()).toMatch(/You said: Yes\..*S3 is back.*End of the lesson/);
  await page.press('{PageUp}');
  expect(page.texts('.present-words h1')).toEqual(['Will S3 return?']);
});

test('a presented workbench takes faults and the suggested step from the keyboard', async () => {
  const page = await openPage('?bench&seed=1&present&storage=memory');
  await page.newCommands();
  expect(page.texts('.present-foot')).toEqual(['Time is stopped.']);
  for (const key of '2k') await page.press(key);
  expect(await page.newCommands()).toEqual(['kill s2']);

  await page.run('wait 3s');
  await page.press('{Control>}{Enter}{/Control}');
  expect(await page.newCommands()).toEqual([]);
  await page.press('{Enter}');
  expect(await page.newCommands()).toEqual(['restart s2']);

  await page.press(' ');
  expect(page.texts('.present-foot')).toEqual(['']);

  await page.press('?');
  expect(page.parameter('help')).toMatch(/^teaching.*presenting$/);
});

test('a talk shows a step’s words before its question, and returns from exploring', async () => {
  const page = await openPage(`?present&storage=memory${customLessonLink()}`);
  for (const [keys, words] of [
    [' ', 'S3 is down.'],
    ['{ArrowRight}', 'How many are up?'],
    ['{ArrowLeft}', 'S3 is down.'],
    ['{Alt>}{ArrowRight}{/Alt}', 'S3 is down.'],
    ['{PageDown}', 'How many are up?'],
    ['1{PageDown}', 'Not quite. You said: One (Just S1). You forgot S2.'],
    ['r', 'You are exploring.'],
    ['{PageDown}', 'Two are up.'],
  ] as const) {
    await page.press(keys);
    expect(page.text(page.css('.present-words')), keys).toContain(words);
  }
});
