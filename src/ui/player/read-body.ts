// Reads the text of a response, and stops at a limit.

import { sizeProblem } from '../../lab/recording/limits.ts';
import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import { textOfFile } from '../session/say-done.ts';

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
