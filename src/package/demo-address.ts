// Turns the query of `demo.open` into an address, and serves the lesson file that it names.

import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Page } from 'playwright';
import { isLink } from '../lab/recording/is-link.ts';

/** Exact demos were written for this edition before they could name one, so this value must never change. */
const UNNAMED_EDITION = 4;

export function demoUrlOf(loom: string, query: string, exact: boolean, edition?: number): URL {
  const [, search = '', hash = ''] = /^([^#]*)(.*)$/s.exec(query) ?? [];
  const address = new URL(hash, loom);
  const { searchParams } = address;
  const all = {
    storage: 'memory',
    present: '1',
    // A demo finds elements by their text, so it must not depend on the machine's language.
    lang: searchParams.get('lang') ?? 'en',
    // Without a seed, the page would draw a new one for each take.
    ...(exact && { seed: searchParams.get('seed') ?? '1' }),
    ...Object.fromEntries(new URLSearchParams(search)),
  };
  for (const [name, value] of Object.entries(all)) searchParams.set(name, value);
  if (exact && searchParams.has('playground'))
    throw new Error('A playground follows the wall clock, so its demo cannot be exact.');
  const named = new URLSearchParams(search).get('edition');
  if (edition !== undefined && named !== null && named !== String(edition))
    throw new Error(
      `The query names edition ${named}, and the option names ${edition}. Keep only one.`,
    );
  if (edition !== undefined) searchParams.set('edition', String(edition));
  else if (exact && !searchParams.has('edition') && opensCluster(address))
    searchParams.set('edition', String(UNNAMED_EDITION));
  return address;
}

/** Whether the URL opens a new cluster or a shared moment. A lesson specifies its own edition. */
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

/** Some servers answer every unknown path with their front page. */
async function isOnServer(page: Page, { href }: URL): Promise<boolean> {
  const response = await page.request.get(href).catch(() => null);
  return response?.ok() === true && !response.headers()['content-type']?.includes('html');
}
