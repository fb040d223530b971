// Tests a step that waits for the student's action: by mouse, keyboard and touch, and in a lesson, a presentation and an
// embed.

import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { expect, test, type Page } from './support/test.ts';

const LESSON = `
format: loom/1
id: hands
title: In your hands
seed: 7
cluster: { stores: 3 }
picture: cards
steer: [{ electionTimeout: { s1: 1100ms, s2: 1900ms, s3: 1900ms } }]
script:
  - id: leads
    do: [put ann 43]
    until: 3s
    bind: { $first: "leader('r1')" }
    say: Kill the leader.
  - id: kill
    action: { label: 'Kill {{$first}}', on: 'store:{{$first}}' }
    do: ['kill {$first}', set-timer s2 100ms]
    until: 5ms
    say: It is down.
  - id: restart
    ask:
      question: Will it still have ann?
      options: [{ id: kept, text: It will }, { id: lost, text: It will not }]
      answer: kept
    action: { label: Restart S1, on: 'store:s1' }
    do: [restart s1]
    until: 5ms
    picture: logs
    title: Its disk has ann.
    say: It is back.
  - id: freeze
    action: { label: Freeze S3, on: 'store:s3' }
    do: [freeze s3]
    until: 5ms
    say: S3 is frozen.
  - id: cut
    action: { label: Cut the link, on: 'link:s1-s2' }
    do: [cut s1 s2]
    until: 5ms
    say: The link is cut.
  - id: heal
    action: Heal it
    do: [heal]
    say: It is healed.
`;

async function open(page: Page, query: string): Promise<void> {
  await page.route('**/lessons/hands.yaml', (route) => route.fulfill({ body: LESSON }));
  await page.goto(`/?scene=lessons/hands.yaml&host=one&storage=memory&${query}`);
  await page.locator('[data-phase=standing]').waitFor();
  await settled(page);
}

async function expectStep(page: Page, step: number): Promise<void> {
  await page.locator(`[data-phase=standing][data-step="${step}"]`).waitFor();
  await settled(page);
}

async function middleOfRing(page: Page): Promise<[number, number]> {
  const { x, y, width, height } = (await page.locator('.step-target > i').boundingBox())!;
  return [x + width / 2, y + height / 2];
}

async function type(page: Page, line: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(line);
  await settled(page);
  await page.keyboard.press('Enter');
}

const hashOf = (page: Page): Promise<string> => page.evaluate(() => window.lab.hash());

test.use({ hasTouch: true });

test('a step waits for its action, and gives the same result with every input method', async ({
  page,
}) => {
  const lesson = page.locator('.lesson');
  const action = lesson.locator('.step-action');
  const target = page.locator('.step-target button');
  await open(page, 'step=1');
  await expect(action).toHaveText('Kill S1');
  await expect(target).toHaveText('Kill S1');
  await expect(lesson).toContainText('Time waits for you.');
  expect(await axeFindings(page)).toEqual([]);
  await page.mouse.dblclick(...(await middleOfRing(page)));
  await expectStep(page, 2);
  await expect(page.locator('.learn-events')).toBeHidden();

  // The student must make a prediction before the action appears, and the prediction stays visible.
  await expect(target).toBeHidden();
  await page.keyboard.press('2');
  await expect(action).toBeFocused();
  await expect(lesson.locator('.answer[data-chosen]')).toBeDisabled();
  await expect(lesson.locator('.answer:visible')).toHaveCount(1);
  await page.keyboard.press('Enter');
  await expectStep(page, 3);
  await expect(lesson).toContainText('You said: It will not');
  await expect(action).toBeFocused();

  // An action can also target a store in a figure, or a network link.
  await page.touchscreen.tap(...(await middleOfRing(page)));
  await expectStep(page, 4);
  await target.tap();
  await expectStep(page, 5);
  await expect(target).toBeHidden();
  await action.click();
  await expectStep(page, 6);
  const hash = await hashOf(page);
  await page.getByRole('button', { name: 'Events' }).click();
  await expect(page.locator('.learn-events')).toContainText('You killed S1');

  await open(page, 'step=1');
  for (const step of [2, 3, 4, 5, 6]) {
    await page.keyboard.press('PageDown');
    await expectStep(page, step);
  }
  expect(await hashOf(page)).toBe(hash);

  // The action can also be performed from a menu or the console. Any other command counts as exploring, and keeps the
  // prediction.
  await open(page, 'step=1&tools');
  await page.locator('.stage [data-node=s1]').first().click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Kill/ }).first().click();
  await expectStep(page, 2);
  await lesson.getByRole('button', { name: 'It will not' }).click();
  await type(page, 'kill s2');
  await lesson.getByRole('button', { name: 'Back to the question' }).click();
  for (const [i, line] of ['restart S1', 'freeze s3', 'cut s1 s2', 'heal'].entries()) {
    await expect(action).toBeVisible();
    await type(page, line);
    await expectStep(page, i + 3);
  }
  expect(await hashOf(page)).toBe(hash);
  await lesson.locator('.lesson-back').click();
  await expect(action).toHaveText('Heal it');
});

test('a presentation and an embed show the action, and a clicker needs no extra presses', async ({
  page,
}) => {
  const target = page.locator('.step-target button');
  for (const goOn of [() => page.keyboard.press('PageDown'), () => target.click()]) {
    await open(page, 'present&question=1');
    await expect(target).toBeHidden();
    await page.keyboard.press('1');
    await expect(target).toHaveText('Restart S1');
    await goOn();
    await expect(page.locator('.present-words')).toContainText('It is back.');
  }

  await open(page, 'embed&question=1');
  await page.getByRole('button', { name: 'It will not' }).click();
  // Check the styling too, because embeds have a separate style sheet.
  await expect(target).toHaveCSS('position', 'absolute');
  await page.mouse.click(...(await middleOfRing(page)));
  // The last action has no target in the picture, but still has its button.
  for (const step of [3, 4, 5]) {
    await expectStep(page, step);
    await target.click();
  }
  await expectStep(page, 6);
});
