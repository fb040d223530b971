// Builds the page URL for a recorded demo from the query given to `demo.open`, and serves any lesson file that it names.

import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Page } from 'playwright';
import { isLink } from '../lab/recording/is-link.ts';

/** The default engine version for `exact` (reproducible) demos. Older demo scripts rely on it, so it must never change. */
const DEFAULT_EDITION = 4;

export function demoUrlOf(loom: string, query: string, exact: boolean, edition?: number): URL {
  const [, search = '', hash = ''] = /^([^#]*)(.*)$/s.exec(query) ?? [];
  const address = new URL(hash, loom);
  const { searchParams } = address;
  const all = {
    storage: 'memory',
    present: '1',
    // Pin the language, because a demo script finds elements by their text.
    lang: searchParams.get('lang') ?? 'en',
    // Pin the seed, or the page would pick a random one for each recording.
    ...(exact && { seed: searchParams.get('seed') ?? '1' }),
    ...Object.fromEntries(new URLSearchParams(search)),
  };
  for (const [name, value] of Object.entries(all)) searchParams.set(name, value);
  if (exact && searchParams.has('playground'))
    throw new Error('A playground follows the wall clock, so its demo cannot be exact.');
  if (searchParams.has('embed'))
    throw new Error('A demo cannot control an embed. Leave out `embed` to open the full page.');
  const named = new URLSearchParams(search).get('edition');
  if (edition !== undefined && named !== null && named !== String(edition))
    throw new Error(
      `The query names edition ${named}, and the option names ${edition}. Keep only one.`,
    );
  if (edition !== undefined) searchParams.set('edition', String(edition));
  else if (exact && !searchParams.has('edition') && opensCluster(address))
    searchParams.set('edition', String(DEFAULT_EDITION));
  return address;
}

/** Checks whether the URL opens a new cluster or a shared run, rather than a lesson, which sets its own engine version. */
const opensCluster = ({ searchParams, hash }: URL): boolean =>
  !searchParams.has('scene') && (hash === '' || isLink(hash));

/** If `scene` names a file that the server lacks, serves it from `folder` or the working directory, and updates the URL. */
export async function serveCustomLesson(page: Page, address: URL, folder: string): Promise<void> {
  const name = address.searchParams.get('scene') ?? '';
  const path = [resolve(folder, name), resolve(name)].find((each) =>
    statSync(each, { throwIfNoEntry: false })?.isFile(),
  );
  if (!/[/.]/.test(name) || path === undefined) return;
  if (path !== name && (await isOnServer(page, new URL(name, address)))) return;
  const served = `own/${encodeURIComponent(basename(path))}`;
  const { href } = new URL(served, address);
  await page.route(
    (url) => url.href === href,
    (route) => route.fulfill({ path }),
  );
  address.searchParams.set('scene', served);
}

/** Checks whether the server has the file. HTML does not count, because some servers return their front page for any path. */
async function isOnServer(page: Page, { href }: URL): Promise<boolean> {
  const response = await page.request.get(href).catch(() => null);
  return response?.ok() === true && !response.headers()['content-type']?.includes('html');
}
