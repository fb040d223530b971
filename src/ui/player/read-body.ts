// Reads the text of a response, and stops at a limit.

import { SCENE_BYTES_MAX, sizeProblem } from '../../lab/recording/limits.ts';
import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import { textOfFile } from '../platform/file-text.ts';

/** Throws if the connection breaks. */
export async function readBody(
  response: Response,
  max: number,
): Promise<Read<{ readonly text: string }>> {
  const reader = response.body?.getReader();
  if (reader === undefined) return { ok: true, text: '' };
  const declared = Number(response.headers.get('content-length')) || 0;
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  // A chunked response declares no length, and a compressed one declares too little, so what has been read counts too.
  for (let total = 0; ;) {
    const problem = sizeProblem(Math.max(declared, total), max);
    if (problem !== null) {
      await reader.cancel();
      return refuse(problem);
    }
    const { done, value } = await reader.read();
    if (done) break;
    chunks.push(value);
    total += value.length;
  }
  const name = response.url.split('/').at(-1) ?? '';
  return textOfFile(name, new Uint8Array(await new Blob(chunks).arrayBuffer()));
}

/** A file that a teacher has put beside Loom. `shown` is its path, for messages. */
export async function fetchBeside(
  path: string,
  what: 'lesson' | 'exercise',
): Promise<Read<{ readonly text: string; readonly shown: string }>> {
  const address = new URL(path, document.baseURI);
  if (address.origin !== location.origin)
    return refuse(
      `${what === 'lesson' ? 'A' : 'An'} ${what} must be on the same server as Loom. Put its file there, or open it from your computer.`,
    );
  const shown = address.pathname.slice(0, 80);
  try {
    const response = await fetch(address);
    const missing = refuse(`There is no ${what} at ${shown} on this server.`);
    if (!response.ok) {
      await response.body?.cancel();
      return missing;
    }
    const read = await readBody(response, SCENE_BYTES_MAX);
    if (!read.ok) return refuse(`${shown}: ${read.reason}`);
    // Some servers answer with the page itself where there is no such file.
    return /^\s*</.test(read.text) ? missing : { ...read, shown };
  } catch {
    return refuse(`${shown} cannot be loaded. Check the network, then load the page again.`);
  }
}
