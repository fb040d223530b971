// Fetches a teacher's files from Loom's server as text, with a size limit.

import { SCENE_BYTES_MAX, sizeProblem } from '../../lab/recording/limits.ts';
import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import { t } from '../../language/translate.ts';
import { textOfFile } from './file-text.ts';
import { asWork } from '../../browser/protocol/pending-work.ts';
import type { FileKind } from '../../lab/files/file-kind.ts';
import { parseUrl } from './public-address.ts';

/** Reads a response's bytes, and rejects it if it exceeds `max` bytes. Throws if the connection breaks. */
export async function readBody(
  response: Response,
  max: number,
): Promise<Read<{ readonly bytes: Uint8Array }>> {
  const reader = response.body?.getReader();
  if (reader === undefined) return { ok: true, bytes: new Uint8Array() };
  const declared = Number(response.headers.get('content-length')) || 0;
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  // Count the bytes too, because Content-Length is missing for chunked responses and too low for compressed ones.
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
  return { ok: true, bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()) };
}

type ServedKind = Extract<FileKind, 'lesson' | 'exercise' | 'experiment' | 'puzzle'>;

/** Fetches a teacher's file with `fetchBeside` and parses it. A parse error starts with the file's path. */
export async function readBeside<T>(
  path: string,
  what: ServedKind,
  parse: (text: string) => Read<T> | Promise<Read<T>>,
): Promise<Read<T>> {
  const file = await fetchBeside(path, what);
  if (!file.ok) return file;
  const read = await parse(file.text);
  return read.ok ? read : refuse(t('{name}: {reason}', { name: file.shown, reason: read.reason }));
}

/** Fetches a file that a teacher has put on the same server as Loom. `shown` is its path, for messages. */
export async function fetchBeside(
  path: string,
  what: ServedKind,
): Promise<Read<{ readonly text: string; readonly shown: string }>> {
  if (location.protocol === 'file:')
    return refuse(
      t(
        'This Loom is a file, and cannot read the files beside it. Drag {path} onto this page to open it.',
        { path: path.slice(0, 80) },
      ),
    );
  const address = parseUrl(path, document.baseURI);
  if (address?.origin !== location.origin)
    return refuse(
      t(
        '{what, select, lesson {A lesson} exercise {An exercise} puzzle {A puzzle} other {An experiment}} must be on the same server as Loom. Put its file there, or open it from your computer.',
        { what },
      ),
    );
  const shown = address.pathname.slice(0, 80);
  const missing = refuse(
    t(
      'There is no {what, select, lesson {lesson} exercise {exercise} puzzle {puzzle} other {experiment}} at {path} on this server.',
      { what, path: shown },
    ),
  );
  const body = await asWork('download', download(address)).catch(() => 'failed' as const);
  if (body === null) return missing;
  if (body === 'failed')
    return refuse(
      t('{path} cannot be loaded. Check the network, then load the page again.', { path: shown }),
    );
  const read = body.ok ? await textOfFile(shown, body.bytes) : body;
  if (!read.ok) return refuse(t('{name}: {reason}', { name: shown, reason: read.reason }));
  // Treat HTML as a missing file, because some servers return the app's page instead of a 404.
  return /^\s*</.test(read.text) ? missing : { ...read, shown };
}

/** Returns null if the server has no such file. */
async function download(address: URL): Promise<Read<{ readonly bytes: Uint8Array }> | null> {
  const response = await fetch(address);
  if (response.ok) return readBody(response, SCENE_BYTES_MAX);
  await response.body?.cancel();
  return null;
}
