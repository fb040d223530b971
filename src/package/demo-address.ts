// Builds the page URL for a recorded demo from the query given to `demo.open`, and serves any lesson file that it names.

import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Page } from 'playwright';
import { typedWithPlus, withPlusSigns } from '../base/query.ts';
import { readTypedAddress } from '../schedules/notation/typed-address.ts';

export interface AddressOptions {
  /** The engine version. Defaults to the newest, or to a lesson's own. */
  readonly edition?: number | undefined;
  /** The kind of key that every plain line means. By default, a line acts on a key as the kind that it is. */
  readonly api?: 'raw' | 'txn' | undefined;
}

export function demoUrlOf(
  loom: string,
  query: string,
  exact: boolean,
  options: AddressOptions = {},
): URL {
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
    ...Object.fromEntries(new URLSearchParams(withPlusSigns(search))),
    ...typedSchedule(search),
  };
  for (const [name, value] of Object.entries(all)) searchParams.set(name, value);
  if (exact && searchParams.has('playground'))
    throw new Error('A playground follows the wall clock, so its demo cannot be exact.');
  if (searchParams.has('embed'))
    throw new Error('A demo cannot control an embed. Leave out `embed` to open the full page.');
  for (const name of ['edition', 'api'] as const) {
    const option = options[name];
    if (option === undefined) continue;
    const named = new URLSearchParams(search).get(name);
    if (named !== null && named !== String(option))
      throw new Error(
        `The query names ${name} ${named}, and the option names ${option}. Keep only one.`,
      );
    searchParams.set(name, String(option));
  }
  if (searchParams.has('api') && searchParams.has('scene'))
    throw new Error('A lesson chooses its own kind of keys. Write `api` in its file.');
  return address;
}

/** Decides now what each `+` of a schedule means, because the URL's encoding would make them all spaces. */
function typedSchedule(search: string): { readonly schedule?: string } {
  const typed = typedWithPlus(search, 'schedule');
  if (typed === undefined) return {};
  const read = readTypedAddress(typed);
  if (!read.ok) throw new Error(read.reason);
  return { schedule: read.text };
}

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
