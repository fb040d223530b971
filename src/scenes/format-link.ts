// Packs a teacher's file into a link, and reads it back. The fragment holds all of it, so nothing has to be stored.
//
//   #s=1.<the file as JSON, deflated, base64url>.<checksum>

import { readBody, writeBody } from '../lab/recording/link-body.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { paragraph, t } from '../language/translate.ts';
import { readData, type FileFormat } from './file-format.ts';

/** The maximum length of such a link, because many programs truncate longer URLs. */
export const FILE_LINK_LENGTH_MAX = 16_000;

/** Returns the URL fragment, without a length limit. */
export const fragmentOf = ({ mark }: { readonly mark: string }, json: string): string =>
  mark + writeBody(json);

/** Refuses a fragment that is too long to share. `remedy` says what to do instead. */
export function unlessTooLong(
  fragment: string,
  remedy: string,
): Read<{ readonly fragment: string }> {
  if (fragment.length <= FILE_LINK_LENGTH_MAX) return { ok: true, fragment };
  const problem = t(
    'This link would have {length} characters, and many programs cut off links longer than {most}.',
    { length: fragment.length, most: FILE_LINK_LENGTH_MAX },
  );
  return refuse(paragraph([problem, remedy]));
}

/** Reads a fragment that begins with the format's mark, and never throws. `unpack` restores what the link leaves out. */
export function readFileLink<Fields, Value>(
  format: FileFormat<Fields, Value>,
  fragment: string,
  unpack = (content: unknown): unknown => content,
): Read<Value> {
  const body = readBody(fragment.slice(format.mark.length).trim(), format.kind);
  return body.ok ? readData(format, unpack(body.content)) : body;
}
