// Tests exact (deterministic) demos, in which only the script advances time, so a film's length does not depend on the
// machine.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { Camera } from '../../src/cli/camera.ts';
import { TerminalProgress } from '../../src/cli/progress.ts';
import { SCENES } from '../../src/lessons/catalogue.ts';
import { Demo } from '../../src/package/demo.ts';
import { STAGE_SIZE } from '../../src/package/stage.ts';
import { Take } from '../../src/package/take.ts';

import { playScene } from '../../src/scenes/play-scene.ts';
import { SCENE_FILE } from '../../src/scenes/scene-reader.ts';
import { readData } from '../../src/scenes/file-format.ts';
import { NEWEST_EDITION } from '../../src/tikv/editions.ts';
import { expect, freshTest as test } from '../support/test.ts';

const exact = true;

/** A fake recorder that counts frames, and spends `ms` real milliseconds on each. */
class FrameCounter extends Take {
  frames = 0;
  ms = 0;

  override async frame() {
    this.frames++;
    await new Promise((resolve) => setTimeout(resolve, this.ms));
  }
}

test('a demo has the same hash at any pace, and the same frame count on a slow computer', async ({
  page,
  baseURL,
}) => {
  const play = async (pace: number, ms: number) => {
    const take = Object.assign(new FrameCounter(), { ms });
    const demo = new Demo(page, baseURL!, pace, { take });
    await demo.open('?stores=3', { exact });
    await demo.run("kill {leader('r1')}");
    await demo.run('speed 400ms');
    await demo.see("leader('r1') != null");
    await demo.run('try move 30 ann bob');
    await demo.see('locks().length == 2');
    await demo.say('Both keys are locked.');
    await expect(demo.loom.locator('[data-mark=leader] [data-state=locked]')).toHaveCount(2);
    await demo.wait('20s');
    await expect(page.locator('p')).toBeEmpty();
    return { hash: await demo.hash(), frames: take.frames };
  };
  const first = await play(5, 0);
  // Without fast-forwarding, the 20 idle seconds alone would take 1,500 frames.
  expect(first.frames).toBeLessThan(200);
  expect(await play(5, 30)).toEqual(first);
  expect(await play(Infinity, 0)).toEqual({ ...first, frames: 0 });
});

test('a film points, clicks, saves a screenshot, and omits its setup', async ({
  page,
  baseURL,
}, info) => {
  await page.setViewportSize(STAGE_SIZE);
  const take = new Camera(STAGE_SIZE, new TerminalProgress({ isTTY: false, write: () => true }));
  const demo = new Demo(page, baseURL!, 5, { take });
  await demo.open('?seed=7&present=0', { exact });
  await demo.unseen(async () => {
    await demo.say('Nobody reads this.');
    await demo.wait('2s');
    await expect(demo.see('false', { seconds: 1 })).rejects.toThrow('1 s of virtual time');
  });
  expect([take.pictures, demo.captions]).toEqual([[], []]);
  await expect(demo.wait('soon')).rejects.toThrow("such as '1.5s'");
  await expect(demo.point('store:s9')).rejects.toThrow('There is no node s9');
  await expect(demo.point('txn:Z')).rejects.toThrow('is not in the picture');

  await demo.point("store:{leader('r1')}");
  await expect(demo.loom.locator('[data-highlight]')).toHaveAttribute(
    'data-highlight',
    /^store:s\d$/,
  );
  await demo.say('It leads.');
  await demo.click('Kill the leader');
  expect(demo.captions).toEqual([
    { at: 0, words: 'It leads.' },
    { at: 500, words: '' },
  ]);
  // Only the cursor moves after the caption's 15 frames.
  expect(new Set(take.pictures.slice(15).map(({ data }) => data)).size).toBe(6);
  await demo.see("leader('r1') == null", { seconds: 0 });

  await demo.unseen(() => demo.click('store:s1'));
  await expect(demo.loom.getByRole('button', { name: /^Kill/ }).first()).toBeVisible();

  await demo.still(info.outputPath('down.png'));
  const png = readFileSync(info.outputPath('down.png'));
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1280, 632]);
});

test('a film pauses on each headline, and a caption takes the headline’s place', async ({
  page,
  baseURL,
}) => {
  const held: string[] = [];
  const shown = new Set<string>();
  const take = new Take();
  take.frame = async (stage) => void shown.add(await stage.headline());
  take.hold = async (stage, ms) => {
    if (ms >= 1500) held.push(await stage.headline());
  };
  const demo = new Demo(page, baseURL!, 1, { take });
  await demo.open('?seed=4', { exact });
  await demo.run('put bob 8');
  await demo.see('ops().at(-1).ended');
  expect(shown.size).toBeGreaterThan(1);
  expect(held).toEqual([...shown]);
  expect(demo.subtitles.map(({ words }) => words)).toEqual(held.flatMap((words) => [words, '']));
  expect(demo.captions).toEqual([]);
  await expect(demo.loom.locator('.actor')).toContainText('c1');
  await demo.say('A majority has it.');
  const band = page.locator('footer');
  await expect(band).toHaveText('A majority has it.', { useInnerText: true });
  await demo.run('get bob');
  await expect(band).toContainText('c1', { useInnerText: true });
  await expect(demo.sentence).toHaveCSS('opacity', '0');
});

test('a demo can replace Loom’s headline, and its trace view stays up to date', async ({
  page,
  baseURL,
}) => {
  const demo = new Demo(page, baseURL!, Infinity);
  await demo.open('?seed=7', { exact, captions: 'headline' });
  await demo.say(`${String(await demo.value("leader('r1')"))} leads.`);
  await expect(demo.sentence).toHaveText('s3 leads.');
  await demo.point('client:c1');
  await expect(demo.loom.locator('[data-node=pd1]')).toHaveCount(0);
  await demo.point('pd');
  await demo.view('trace');
  await demo.run('put zoe 100');
  await demo.wait('1s');
  await expect(demo.loom.locator('[data-view=trace]')).toContainText('The answer travels');
});

test('a lesson file next to the script gives the same hash as in Node', async ({ page, baseURL }, {
  outputDir: folder,
}) => {
  const elect = SCENES.find(({ id }) => id === 'elect')!;
  const golden = JSON.parse(readFileSync('src/lessons/scenes/golden.json', 'utf8'));
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/my lesson.yaml`, JSON.stringify({ ...elect, id: 'mine' }));
  writeFileSync(`${folder}/broken.yaml`, 'id: [');
  const play = async (ms: number) => {
    const take = Object.assign(new FrameCounter(), { ms });
    const demo = new Demo(page, baseURL!, 100, { folder, take });
    await demo.open('?scene=my lesson.yaml', { exact });
    await demo.run('speed 300ms');
    await demo.toTheEnd();
    expect(await demo.hash()).toBe(golden.elect.hash);
    expect(demo.captions[0]?.words).toContain('no leader yet');
    return take.frames;
  };
  expect(await play(0)).toBe(await play(20));
  const broken = new Demo(page, baseURL!, 1, { folder }).open('?scene=broken.yaml');
  await expect(broken).rejects.toThrow(/broken\.yaml.*line/is);
});

test('a lesson’s waiting lines are played, and give the same hash as in Node', async ({
  page,
  baseURL,
}, { outputDir: folder }) => {
  const script = [
    { id: 'start', say: 'Three stores are ready.' },
    { id: 'write', do: ['begin', 'put order 42', 'commit'], say: 'The order is stored.' },
    {
      id: 'read',
      do: ['kill leader', 'get order'],
      expect: "client('c1').last.value == 42",
      say: 'It is still there.',
    },
  ];
  const source = {
    format: 'loom/2',
    id: 'mine',
    title: 'Mine',
    seed: 1,
    cluster: { stores: 3 },
    script,
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/waits.yaml`, JSON.stringify(source));
  const take = Object.assign(new FrameCounter(), { ms: 0 });
  const demo = new Demo(page, baseURL!, 100, { folder, take });
  await demo.open('?scene=waits.yaml', { exact });
  await demo.run('speed 1s');
  await demo.toTheEnd();
  const read = readData(SCENE_FILE, source);
  expect(await demo.hash()).toBe(read.ok && (await playScene(read.scene)).hash);
  expect(take.frames).toBeGreaterThan(10);
});

test('a demo keeps its engine edition, and an invalid edition is rejected', async ({
  page,
  baseURL,
}) => {
  const demo = new Demo(page, baseURL!, Infinity);
  const editions = async () => {
    await demo.wait('1s');
    const text = await page.evaluate(() => window.lab.export());
    return [...text.matchAll(/"edition": ?(\d+)/g)].map(([, edition]) => Number(edition));
  };
  await demo.open('', { exact });
  expect(await editions()).toEqual([NEWEST_EDITION]);
  await demo.open('', { exact, edition: 4 });
  expect(await editions()).toEqual([4]);
  expect(await page.evaluate(() => window.lab.client.raw.get('ann'))).toMatchObject({
    value: '100',
  });
  await demo.open('?scene=elect', { exact, edition: 2 });
  expect(await editions()).toEqual([2]);
  await expect(demo.open('?scene=elect', { edition: 99 })).rejects.toThrow('has no edition 99');
  await expect(demo.open('?edition=new', { exact })).rejects.toThrow('`new` is not an edition');
});

test('a demo opens the screens that show no cluster', async ({ page, baseURL }) => {
  const demo = new Demo(page, baseURL!, Infinity);
  for (const [query, words] of [
    ['?teachers=assignments', 'Assignments'],
    ['?teachers=gradebook', 'Gradebook'],
    ['?rule=vote', 'Test my rule'],
  ] as const) {
    await demo.open(query, { exact });
    await expect(demo.loom.locator('#root')).toContainText(words);
  }
});
