// The entry point of the single file, in place of the page's script tags. It is built into that file as a classic script.

import { openArchive } from '../../browser/single/open-archive.ts';
import { removeEarlyScreen } from '../screens/first-visit/early/early-state.ts';

function bytesOf(base64: string): Uint8Array {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

async function start(): Promise<void> {
  const packed = document.getElementById('loom-archive');
  const { styles = '', scripts = '' } = packed?.dataset ?? {};
  const file = openArchive(bytesOf(packed?.textContent ?? ''));
  packed?.remove();
  const sheet = document.head.appendChild(document.createElement('style'));
  sheet.textContent = new TextDecoder().decode(file.read(styles));
  for (const name of scripts.split(' ')) await import(/* @vite-ignore */ file.moduleAddress(name));
}

// The archive follows this script, so that a file that was cut off still says so.
addEventListener('DOMContentLoaded', () => {
  if (document.documentElement.dataset['unusable'] !== undefined) return;
  start().catch((error: unknown) => {
    // The advice for a damaged file is behind that screen.
    removeEarlyScreen();
    reportError(error);
  });
});
