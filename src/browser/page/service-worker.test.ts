// Tests the offline cache against an in-memory server and in-memory caches.

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';

const SCOPE = 'https://school.example/loom/';
const CODE = 'assets/main-12345678.js';
const CHINESE = 'assets/zh.language-12345678.js';

const listeners = new Map<string, (event: object) => void>();
const site = new Map<string, () => Response | Promise<Response>>();
const stored = new Map<string, Map<string, Response>>();
let tabs: string[];

type Address = string | { readonly url: string };
const pathOf = (to: Address) => (typeof to === 'string' ? to : to.url).replace(SCOPE, '');
const cacheName = () => `loom ${SCOPE} ${__BUILD_ID__}`;
const cachedPaths = () => [...(stored.get(cacheName())?.keys() ?? [])];
const serve = (path: string, body: string, init?: ResponseInit) =>
  site.set(path, () => new Response(body, init));
const fromSite = async (to: Address) =>
  site.get(pathOf(to))?.() ?? Promise.reject(new TypeError('offline'));

function openCache(name: string) {
  const files = stored.get(name) ?? new Map<string, Response>();
  stored.set(name, files);
  return {
    match: async (to: Address) => files.get(pathOf(to))?.clone(),
    put: async (to: Address, response: Response) => files.set(pathOf(to), response),
    delete: async (to: Address) => files.delete(pathOf(to)),
    async addAll(all: string[]) {
      for (const to of all) files.set(pathOf(to), await fromSite(to));
    },
  };
}

async function send(type: string, fields = {}): Promise<Response | undefined> {
  let work: Promise<Response | undefined> | undefined;
  const take = (given: typeof work) => (work = given);
  listeners.get(type)?.({ ...fields, waitUntil: take, respondWith: take });
  return work;
}

/** Returns the response text for a tab's request, or undefined if the service worker leaves the request to the browser. */
async function get(path: string, mode = 'cors', clientId = ''): Promise<string | undefined> {
  const request = { url: SCOPE + path, method: 'GET', mode };
  return (await send('fetch', { request, clientId }))?.text();
}

beforeAll(async () => {
  vi.stubGlobal('__BUILD_ID__', 'today');
  vi.stubGlobal('fetch', fromSite);
  vi.stubGlobal('caches', {
    open: openCache,
    match: (to: Address) => openCache(cacheName()).match(to),
    keys: () => [...stored.keys()],
    delete: (name: string) => stored.delete(name),
  });
  vi.stubGlobal('self', {
    registration: { scope: SCOPE },
    addEventListener: listeners.set.bind(listeners),
    skipWaiting: () => undefined,
    clients: {
      claim: () => undefined,
      get: (path: string) => ({ url: SCOPE + path }),
      matchAll: () => tabs.map((path) => ({ url: SCOPE + path })),
    },
  });
  await import('./service.worker.ts');
});

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  site.clear();
  stored.clear();
  serve('files.json', JSON.stringify([CODE, CHINESE]));
  serve('', 'kept page');
  serve(CODE, 'kept code');
  serve(CHINESE, 'words');
  await send('install');
});

afterEach(() => void vi.useRealTimers());

test('the page and its code work offline, and a language is cached only if it is used', async () => {
  expect(cachedPaths()).toEqual([CODE, '']);

  await send('message', { data: { language: 'zh' } });
  site.clear();
  for (const path of ['', '?seed=1', 'index.html#m=1'])
    expect(await get(path, 'navigate')).toBe('kept page');
  expect([await get(CODE), await get(CHINESE)]).toEqual(['kept code', 'words']);
  expect(await get('other.html', 'navigate')).toBeUndefined();
  expect(await get('files.json')).toBeUndefined();
});

test.each([
  [200, 'new page'],
  [401, 'new page'],
  [400, 'kept page'],
  [503, 'kept page'],
])('if the server responds with %i, the user gets the %s', async (status, page) => {
  serve('', 'new page', { status });
  expect(await get('', 'navigate')).toBe(page);
});

test.each([
  [3999, 'new page'],
  [4001, 'kept page'],
])('if the server takes %i ms, the user gets the %s', async (ms, page) => {
  site.set('', () => new Promise((resolve) => setTimeout(resolve, ms, new Response('new page'))));
  const answer = get('', 'navigate');
  await vi.advanceTimersByTimeAsync(5000);
  expect(await answer).toBe(page);
});

test('the newest copy of a lesson is cached, unless a page other than Loom fetched it', async () => {
  for (const [text, tab] of Object.entries({ first: '', second: '', third: 'other.html' })) {
    serve('own.yaml', text);
    expect(await get('own.yaml', 'cors', tab)).toBe(text);
  }

  site.clear();
  expect(await get('own.yaml')).toBe('second');
});

test('installation fails and caches nothing if the server returns an error page for a script', async () => {
  stored.clear();
  serve(CODE, 'Not found', { headers: { 'content-type': 'text/html' } });
  await expect(send('install')).rejects.toThrow(CODE);
  expect(cachedPaths()).toEqual([]);
});

test('an older build’s cache is deleted only when the only Loom tab runs this build', async () => {
  const names = [
    `loom ${SCOPE} older`,
    `loom ${SCOPE}copy/ older`,
    cacheName(),
    `loom ${SCOPE} newer`,
  ];
  stored.clear();
  names.forEach(openCache);
  tabs = ['', '?traffic'];
  await send('message', { data: __BUILD_ID__ });
  tabs = ['', 'other.html'];
  await send('message', { data: 'older' });
  expect([...stored.keys()]).toEqual(names);

  await send('message', { data: __BUILD_ID__ });
  expect([...stored.keys()]).toEqual(names.slice(1));
});
