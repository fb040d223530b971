// The service worker. It caches the whole app, so that lessons work offline and an open tab survives a deployment. The
// page itself is fetched from the server when possible, so updates appear immediately. Other files on the site are left
// alone.
// Untranslated file: users never see cache names or this thread’s errors.

import type { LanguageMessage } from '../protocol/languages.ts';

const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;
/** The prefix includes the scope, so that several copies of Loom on one server keep separate caches. */
const CACHE_PREFIX = `loom ${scope} `;
const CACHE = `${CACHE_PREFIX}${__BUILD_ID__}`;
/** After this long without a response, a cached copy is used if there is one. */
const TIMEOUT_MS = 4000;

/** These file names contain a content hash, so their contents never change. */
const ASSET = /^assets\/[\w.-]+-[\w-]{8}\.(?:js|css|webp|woff2|html|json)$/;
/** Matches translation files, which are downloaded only for users of their language. (scripts/languages.mjs) */
const LANGUAGE = /^assets\/([\w-]+)\.language-/;
const LESSON = /\.(?:ya?ml|json|loom)$/;
/** Servers may send a `Vary` header, but these files are the same for every request. */
const IGNORE_VARY = { ignoreVary: true };

/** Returns a URL's path relative to Loom's folder, or null if it is outside. */
const pathOf = (url: string): string | null =>
  url.startsWith(scope) ? url.slice(scope.length).replace(/[?#].*/, '') : null;
const isPage = (url: string): boolean => pathOf(url) === '' || pathOf(url) === 'index.html';

worker.addEventListener('install', (event) => event.waitUntil(cacheAll()));
worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()));
worker.addEventListener('message', (event) => {
  const data = event.data as string | LanguageMessage;
  event.waitUntil(typeof data === 'string' ? pruneCaches(data) : cacheLanguage(data));
});
worker.addEventListener('fetch', (event) => {
  const { request } = event;
  const path = pathOf(request.url);
  if (request.method !== 'GET' || path === null || path === 'files.json') return;
  if (request.mode === 'navigate' && isPage(request.url))
    event.respondWith(networkFirst(request, scope));
  else if (path === 'favicon.svg' || path === 'licenses.txt')
    event.respondWith(networkFirst(request, request.url));
  else if (ASSET.test(path)) event.respondWith(cacheFirst(request));
  else if (LESSON.test(path) && request.mode !== 'navigate') event.respondWith(fetchLesson(event));
});

/** Returns the URLs of one language's files or, if `language` is null, the files that every user needs. */
async function filesOf(language: string | null): Promise<string[]> {
  const listed = await fetch(`${scope}files.json`, { cache: 'no-cache' });
  const files = (await listed.json()) as string[];
  return files
    .filter((file) => (LANGUAGE.exec(file)?.[1] ?? null) === language)
    .map((file) => `${scope}${file}`);
}

/** Checks that the response is really the requested file, because some hosts serve their error page with status 200. */
const isFile = (name: string, { ok, headers }: Response): boolean =>
  ok && (name.endsWith('.html') || headers.get('content-type')?.includes('html') !== true);

/** Caches all of these files, or none. */
async function cacheFiles(cache: Cache, names: string[]): Promise<void> {
  await cache.addAll(names);
  for (const name of names) {
    const cached = await cache.match(name, IGNORE_VARY);
    if (cached !== undefined && isFile(name, cached)) continue;
    await Promise.all(names.map((each) => cache.delete(each, IGNORE_VARY)));
    throw new Error(`The server sent a page in place of ${name}.`);
  }
}

async function cacheLanguage({ language }: LanguageMessage): Promise<void> {
  const cache = await caches.open(CACHE);
  for (const file of await filesOf(language))
    if ((await cache.match(file, IGNORE_VARY)) === undefined) await cacheFiles(cache, [file]);
}

async function cacheAll(): Promise<void> {
  const files = await filesOf(null);
  // Try the directory URL first, then `index.html`. Some hosts reject the former, and others redirect the latter.
  let page = await fetch(scope, { cache: 'no-cache' });
  if (!page.ok) page = await fetch(`${scope}index.html`, { cache: 'no-cache' });
  if (!page.ok) throw new Error(`The page cannot be fetched (status ${page.status}).`);
  const cache = await caches.open(CACHE);
  await cacheFiles(cache, files);
  await cache.put(scope, page);
  await worker.skipWaiting();
}

/** Deletes older caches once no tab can need them: when only one Loom tab is open, and it is running this build. */
async function pruneCaches(build: unknown): Promise<void> {
  await worker.clients.claim();
  const tabs = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (build !== __BUILD_ID__ || tabs.filter(({ url }) => isPage(url)).length > 1) return;
  // Delete only the caches listed before this build's. A later cache belongs to an update that is being installed.
  const names = await caches.keys();
  for (const name of names.slice(0, Math.max(0, names.indexOf(CACHE))))
    if (name.startsWith(CACHE_PREFIX)) await caches.delete(name);
}

const cacheFirst = async (request: Request): Promise<Response> =>
  (await caches.match(request, IGNORE_VARY)) ?? fetch(request);

/** Caches lessons that Loom fetches from the same server. Requests from other pages are not cached. */
async function fetchLesson({ request, clientId }: FetchEvent): Promise<Response> {
  const client = await worker.clients.get(clientId);
  if (client === undefined || !isPage(client.url)) return fetch(request);
  return networkFirst(request, request.url);
}

/**
 * Fetches from the network, falling back to the cache on an error or timeout. The request is never aborted, because that
 * would also cut off a body that is still arriving.
 */
async function networkFirst(request: Request, name: string): Promise<Response> {
  const cache = await caches.open(CACHE);
  const cached = await cache.match(name, IGNORE_VARY);
  const fetching = fetch(request).then((response) => {
    // Redirects and password prompts are passed through, because the user could not sign in otherwise.
    const asksToSignIn = response.status === 401 && request.mode === 'navigate';
    if (response.status >= 400 && !asksToSignIn) return cached ?? response;
    if (!LESSON.test(pathOf(name) ?? '')) return response;
    if (!isFile(name, response)) return cached ?? response;
    cache.put(name, response.clone()).catch(() => undefined);
    return response;
  });
  if (cached === undefined) return fetching;
  const late = new Promise<Response>((resolve) => setTimeout(() => resolve(cached), TIMEOUT_MS));
  return Promise.race([fetching.catch(() => cached), late]);
}
