// Tests `loom serve`, `loom site` and `loom scorm`, which serve, copy and package the built page.

// @ci
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import * as built from '../package/built-page.ts';
import * as server from '../package/server.ts';
import { readSceneLink } from '../scenes/scene-link.ts';
import { examplesOf } from '../testing/manual.ts';
import { writeScorm } from './course.ts';
import { serve } from './serve.ts';
import { copySite } from './site.ts';

const folder = mkdtempSync(join(tmpdir(), 'loom-serve-'));
const page = join(folder, 'page');
let out = '';

const { serveFolder: reallyServe } = server;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}
const read = (path: string) => readFileSync(join(folder, path), 'utf8');

const SCRIPT = 'void 0;\n'.repeat(500);
for (const name of ['index.html', 'files.json', 'service-worker.js', 'licenses.txt'])
  write(`page/${name}`, `Loom's ${name}`);
write('page/assets/a.js', SCRIPT);
write('page/assets/a.js.map', '{}');

beforeEach(() => {
  out = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => Boolean((out += String(text))));
  vi.spyOn(built, 'builtPage').mockReturnValue(page);
  vi.spyOn(built, 'isCheckout').mockReturnValue(false);
  vi.spyOn(server, 'serveFolder').mockImplementation(async (...args) => {
    const served = await reallyServe(...args);
    onTestFinished(() => served.close());
    return served;
  });
  return () => void vi.restoreAllMocks();
});
afterAll(() => rmSync(folder, { recursive: true }));

test('serve gives a script its addresses and its embed code, and serves it as it is edited', async () => {
  write('我的 story.loom', 'title A <b>"story"\nsay One.');
  await serve(['127.0.0.1', '0', join(folder, '我的 story.loom')]);
  const link = new URL(/a lesson at +(\S+)/.exec(out)?.[1] ?? '');
  expect(out).toContain(`?embed&amp;${link.search.slice(1)}"`);
  expect(out).toContain('title="Loom: A &#60;b&#62;&#34;story&#34;"');
  write('我的 story.loom', 'say Two.');
  const file = new URL(link.searchParams.get('scene') ?? '', link);
  expect(await (await fetch(file)).text()).toBe('say Two.');

  write('wrong.loom', 'say One.\nkill s9');
  await expect(serve([join(folder, 'wrong.loom')])).rejects.toThrow('Line 2: There is no store s9');
});

test('serve prints an address that serves the page with compression', async () => {
  await serve(['127.0.0.1', '0']);
  expect(out).toContain('run: loom serve 0.0.0.0');
  const address = /http:\S+/.exec(out)?.[0] ?? '';
  expect(await (await fetch(`${address}?seed=7`)).text()).toBe("Loom's index.html");
  const script = await fetch(`${address}assets/a.js`, { headers: { range: 'bytes=9-2' } });
  expect(script.headers.get('content-type')).toBe('text/javascript');
  expect(await script.text()).toBe(SCRIPT);
  const compressed = await fetch(`${address}assets/a.js`);
  expect(compressed.headers.get('content-encoding')).toBe('gzip');
  expect((await fetch(`${address}lessons/none.yaml`)).status).toBe(404);
});

test('a port that is in use is an error, unless --or-next allows the next one', async () => {
  const { port } = await server.serveFolder(page);
  const taken = ['--host', '127.0.0.1', '--port', `${port}`];
  await expect(serve(taken)).rejects.toThrow(`Port ${port} is in use. Choose another`);
  await expect(serve(['--or-next', ...taken, '--exact'])).rejects.toThrow('is in use');
  await serve(['--or-next', ...taken]);
  expect(Number(/:(\d+)\//.exec(out)?.[1])).toBeGreaterThan(port);
  await expect(serve(['--port', '70000'])).rejects.toThrow('`70000` is not a port');
});

test('site copies the page, and keeps every file of the user', async () => {
  const site = join(folder, 'www/loom');
  await copySite([site]);
  expect(read('www/loom/assets/a.js')).toBe(SCRIPT);
  expect(existsSync(join(site, 'assets/a.js.map'))).toBe(false);

  write('www/index.html', 'mine');
  for (const flags of [[], ['--update']])
    await expect(copySite([join(folder, 'www'), ...flags])).rejects.toThrow('is not empty');
  await expect(copySite([join(folder, 'www/index.html')])).rejects.toThrow('is a file');
  expect(read('www/index.html')).toBe('mine');

  write('www/loom/index.html', 'older');
  write('www/loom/assets/mine.yaml', 'mine');
  await expect(copySite([site])).rejects.toThrow('add --update');
  expect(read('www/loom/index.html')).toBe('older');
  await copySite([site, '--update']);
  expect(read('www/loom/index.html')).toBe("Loom's index.html");
  expect(read('www/loom/assets/mine.yaml')).toBe('mine');
});

test('site --single writes one file without solutions, and overwrites only itself', async () => {
  const shell = 'assets/single-file-1.html';
  write('page/files.json', JSON.stringify([shell, 'assets/a.js']));
  write(
    `page/${shell}`,
    '<!doctype html><html data-single><head></head><script type="text/plain" id="loom-archive"></script>',
  );
  const lesson = examplesOf('writing-lessons.md').find(({ language }) => language === 'yaml');
  write('mine.yaml', lesson?.code ?? '');
  write('week.yaml', 'format: loom-assignment/1\nid: w\ntitle: W\ntasks: [{ rule: vote }]');
  write('notes.html', 'my notes');
  const single = (...names: string[]) =>
    copySite(['--single', ...names.map((name) => (name[0] === '-' ? name : join(folder, name)))]);

  await single('class.html', 'mine.yaml', 'week.yaml');
  const [, opens, link = ''] =
    /loom-opens" content="(.*?)".*loom-lesson" content="(.*?)"/s.exec(read('class.html')) ?? [];
  expect(opens).toMatch(/^#a=1\./);
  expect(readSceneLink(link)).toMatchObject({
    scene: { id: 'depose', challenge: { solution: [[]] } },
  });
  const archive = Buffer.from(/archive">(.*)</.exec(read('class.html'))?.[1] ?? '', 'base64');
  expect(strFromU8(unzipSync(archive)['assets/a.js'] ?? new Uint8Array())).toBe(SCRIPT);

  await expect(single('class.html')).rejects.toThrow('add --update');
  await expect(single('notes.html', '--update')).rejects.toThrow('not a copy of Loom');
  await expect(single('week.yaml')).rejects.toThrow('must end in .html');
  await expect(single('two.html', 'week.yaml', 'week.yaml')).rejects.toThrow('one assignment');
  await single('class.html', '--update');
  expect(read('class.html')).not.toContain('loom-opens');
});

test('scorm packs the page into the file that --out names', async () => {
  write('page/files.json', '["assets/a.js"]');
  const zip = join(folder, 'mine.zip');
  await writeScorm(['raft-90', '--out', zip]);
  expect(Object.keys(unzipSync(readFileSync(zip)))).toEqual(
    expect.arrayContaining(['imsmanifest.xml', 'assets/a.js']),
  );
});
