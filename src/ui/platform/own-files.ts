// Reads Loom's own build files, either from the server or, in the single-file build, from the page itself.

import { singleFile } from '../../browser/protocol/single-file.ts';
import { t } from '../../language/translate.ts';
import { asWork } from '../../browser/protocol/pending-work.ts';

export async function readOwnFile(path: string): Promise<Uint8Array> {
  const bundle = singleFile();
  if (bundle !== undefined) return bundle.read(path);
  // Not every server serves the page under the name `index.html`.
  const address = new URL(path === 'index.html' ? location.pathname : path, document.baseURI);
  const response = await asWork('download', fetch(address));
  if (!response.ok) throw new Error(t('{path} is not on this server', { path }));
  return new Uint8Array(await asWork('download', response.arrayBuffer()));
}

const addresses = new Map<string, string>();

/** Returns a URL for one of the page's own files, which has the given media type. */
export function ownAddress(path: string, type: string): string {
  const bundle = singleFile();
  if (bundle === undefined) return `./${path}`;
  const address =
    addresses.get(path) ?? URL.createObjectURL(new Blob([bundle.read(path)], { type }));
  addresses.set(path, address);
  return address;
}
