// The entry point of the single-file build, inlined as a classic script in place of the page's script tags.
// Untranslated file: its messages appear only when the archive that holds the translations is unusable.

import { openArchive } from '../../browser/single/open-archive.ts';
import { removeEarlyScreen } from '../screens/first-visit/early/early-state.ts';

const DAMAGED = 'Loom cannot start, because this file is damaged or incomplete. Download it again.';
const NOT_STARTED =
  'Loom could not start. Save this file on your computer, and open it there in a browser. If you already did, download it again.';

function bytesOf(base64: string): Uint8Array {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

/** Adds the styles to the page, and returns the URLs of the entry scripts. Throws if the archive cannot be read. */
function unpack(): string[] {
  const packed = document.getElementById('loom-archive');
  const { styles = '', scripts = '' } = packed?.dataset ?? {};
  const file = openArchive(bytesOf(packed?.textContent ?? ''));
  packed?.remove();
  const sheet = document.head.appendChild(document.createElement('style'));
  sheet.textContent = new TextDecoder().decode(file.read(styles));
  return scripts.split(' ').map((name) => file.moduleAddress(name));
}

async function start(): Promise<void> {
  let advice = DAMAGED;
  try {
    const addresses = unpack();
    advice = NOT_STARTED;
    for (const address of addresses) await import(/* @vite-ignore */ address);
  } catch (error) {
    document.querySelector('.late')?.replaceChildren(advice);
    // Remove the static placeholder screen, which would cover the error message.
    removeEarlyScreen();
    reportError(error);
  }
}

// Wait for the archive. It comes after this script, so that the script can report an error even if the file is truncated.
addEventListener('DOMContentLoaded', () => {
  if (document.documentElement.dataset['unusable'] === undefined) void start();
});
