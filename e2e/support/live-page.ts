// Helpers that drive the page through `window.lab` alone. The disks' contents are read directly from IndexedDB.

import { expect, type Page } from 'playwright/test';
import type { SessionState } from '../../src/browser/protocol/session-types.ts';
import { imageDigest } from '../../src/sim/memory-disk.ts';
import type { DiskImage } from '../../src/tikv/node/node.ts';
import { settled } from './settled.ts';

/** A small viewport for tests of threads and disks, so that drawing takes as little CPU time as possible. */
export const SMALL_WINDOW = { viewport: { width: 360, height: 560 } };

/** Saves CPU time by skipping layout and painting until the next reload. React still renders the views. */
export const skipPainting = (page: Page): Promise<void> =>
  page.evaluate(() => document.body.style.setProperty('content-visibility', 'hidden'));

/** Disables painting, but not layout, until the next reload. */
export const hidePaint = (page: Page): Promise<unknown> =>
  page.addStyleTag({ content: 'html { opacity: 0 }' });

/** Opens the page and waits until it shows `phase`. */
export async function openLoom(page: Page, query = '', phase = 'running'): Promise<SessionState> {
  await page.goto(`/${query}`);
  return waitForPhase(page, phase);
}

/** A URL on Loom's origin that runs no code. A test can open it to set up storage. */
export const BLANK = '/favicon.svg';

/** Opens the page with the simulation paused from the first frame, because animating it takes a whole core. */
export async function openStopped(page: Page, query = ''): Promise<SessionState> {
  if (!page.url().endsWith(BLANK)) await page.goto(BLANK);
  await page.evaluate(() => {
    for (const key of ['loom.clock', 'loom.traffic-clock'])
      sessionStorage.setItem(key, '{"playing":false}');
  });
  return openLoom(page, query);
}

export async function waitForPhase(page: Page, phase: string): Promise<SessionState> {
  // Check and return the status in one call, because an opening lesson may replace the cluster between two calls.
  const found = await page.waitForFunction(
    (wanted) => {
      const status = window.lab?.status();
      return [wanted, 'failed'].includes(status?.phase.name) ? status : null;
    },
    phase,
    { polling: 50 },
  );
  const status = (await found.jsonValue()) as SessionState;
  expect(status.phase, JSON.stringify(status.phase)).toMatchObject({ name: phase });
  if (phase !== 'running') return status;
  await settled(page);
  return page.evaluate(() => window.lab.status());
}

export async function reload(page: Page): Promise<SessionState> {
  await page.reload();
  return waitForPhase(page, 'running');
}

/** Waits this many animation frames, to reach an arbitrary moment without using a clock. */
export function frames(page: Page, count: number): Promise<void> {
  return page.evaluate(
    (left) =>
      new Promise<void>((done) => {
        const frame = () => (left-- > 0 ? void requestAnimationFrame(frame) : done());
        frame();
      }),
    count,
  );
}

/** Waits for a notice of this kind. */
export async function waitForNotice(page: Page, kind: string): Promise<void> {
  await page.waitForFunction(
    (wanted) => window.lab.status().notices.some((notice) => notice.kind === wanted),
    kind,
    { polling: 50 },
  );
}

/** Runs one console line and expects it to be accepted. */
export async function run(page: Page, line: string): Promise<number | null> {
  const answer = await page.evaluate((text) => window.lab.run(text), line);
  expect(answer, `${line}: ${JSON.stringify(answer)}`).toMatchObject({ ok: true });
  return answer.ok && answer.kind === 'command' ? answer.op : null;
}

/** Issues an operation, lets time pass until it ends, and returns its outcome. */
export async function complete(page: Page, line: string): Promise<unknown> {
  const op = await run(page, line);
  const met = await page.evaluate(
    (number) => window.lab.until(`op(${number}).ended`, { within: '60s' }),
    op,
  );
  expect(met, line).toMatchObject({ met: true });
  return page.evaluate(async (number) => {
    const { clients } = await window.lab.state();
    const ended = Object.values(clients).flatMap((client) => client.ended);
    return ended.find((operation) => operation.op === number)?.outcome;
  }, op);
}

/** The fingerprint of every node's disk in IndexedDB, by database name. */
export async function diskDigests(page: Page): Promise<Record<string, string>> {
  const cluster = await page.evaluate(() => window.lab.status().cluster?.id);
  const stored = await page.evaluate(async (id) => {
    const text = (value: unknown): unknown =>
      value instanceof ArrayBuffer ? String.fromCharCode(...new Uint8Array(value)) : value;
    const wait = <T>(request: IDBRequest<T>) =>
      new Promise<T>((done, failed) => {
        request.addEventListener('success', () => done(request.result));
        request.addEventListener('error', () => failed(request.error));
      });
    const images: [string, Record<string, [unknown, unknown][]>][] = [];
    for (const { name = '' } of await indexedDB.databases()) {
      if (!name.startsWith(`loom/${id}/`) || name.endsWith('/session')) continue;
      const database = await wait(indexedDB.open(name));
      const stores = [...database.objectStoreNames].filter((store) => store !== 'loom');
      const transaction = database.transaction(stores, 'readonly');
      const image: Record<string, [unknown, unknown][]> = {};
      for (const store of stores) {
        const rows = transaction.objectStore(store);
        const [keys, values] = await Promise.all([wait(rows.getAllKeys()), wait(rows.getAll())]);
        if (keys.length > 0) image[store] = keys.map((key, i) => [text(key), values[i]]);
      }
      database.close();
      images.push([name, image]);
    }
    return images;
  }, cluster);
  return Object.fromEntries(
    stored.map(([name, image]) => [name, imageDigest(image as unknown as DiskImage)]),
  );
}

/** Uploads files through the page's file input. `files` maps each file name to its contents. */
export const addFiles = (page: Page, files: Record<string, string>): Promise<void> =>
  page
    .locator('input[type=file]')
    .setInputFiles(Object.entries(files).map(([name, text]) => fileOf(name, text)));

export const fileOf = (name: string, content: string | Uint8Array) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(content),
});

/** Counts the frames that the page requests. */
export const framesInHalfASecond = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const request = window.requestAnimationFrame;
    let count = 0;
    window.requestAnimationFrame = (callback) => {
      count += 1;
      return request(callback);
    };
    await new Promise((done) => setTimeout(done, 500));
    window.requestAnimationFrame = request;
    return count;
  });
