// Encodes a moment of a run as a link, whose fragment holds the seed, the cluster and every command so far. Nothing is
// stored anywhere else: opening the link replays the same history, and its hash shows whether the replay matches.
//
//   #m=1.<the recording and the hash, as canonical JSON, deflated, base64url>.<checksum>

import { paragraph, t } from '../../language/translate.ts';
import type { Recording } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Refused } from '../verbs/refusals.ts';
import { brokenLink, JSON_MAX, readBody, writeBody } from './link-body.ts';
import {
  canonicalJson,
  HASH,
  readRecording,
  refuse,
  writeRecording,
  type Read,
} from './recording-format.ts';

export interface LinkedMoment {
  readonly recording: Recording;
  /** The journal hash at the end of the recording, as computed by the build that made the link. */
  readonly hash: string;
  /** That build's source fingerprint. */
  readonly build: string;
}

export type LinkMade =
  /** `at` is the time that the link opens at. */
  | { readonly ok: true; readonly fragment: string; readonly at: Micros }
  /** If the link would be too long, `recording` holds the JSON to send as a file instead. */
  | (Refused & { readonly recording: string | null });

export type LinkRead = Read<{ readonly moment: LinkedMoment }>;

const MARK = '#m=';
/** The maximum length of a link that Loom creates for sharing. */
export const SHARED_LINK_MAX = 16_000;

export function writeLink(
  { recording, hash, build }: LinkedMoment,
  most = SHARED_LINK_MAX,
): LinkMade {
  const json = canonicalJson({ build, hash, recording });
  const tooLong = (reason: string): LinkMade => ({
    ...refuse(reason, 'link-too-long'),
    recording: writeRecording(recording, hash),
  });
  if (json.length > JSON_MAX)
    return tooLong(
      t('This history is too long for a link. Save the recording as a file and send that.'),
    );
  const fragment = `${MARK}${writeBody(json)}`;
  if (fragment.length > most)
    return tooLong(
      t(
        'This link would have {length} characters, and many programs cut off links longer than {most}. Save the recording as a file and send that.',
        { length: fragment.length, most },
      ),
    );
  return { ok: true, fragment, at: recording.end?.at ?? 0 };
}

/** Parses a URL fragment or a full URL. Bad input never throws. */
export function readLink(link: string): LinkRead {
  // Look for `#m=` first, because the query string may also contain `m=`.
  const at = link.includes('#') ? link.indexOf('#m=') + 1 : link.indexOf('m=');
  const payload = link.startsWith('m=', at) ? link.slice(at + 2) : '';
  // Strip the `&s=` part, in which a student's submission may embed its challenge.
  const text = payload.replace(/&s=.*/s, '').trim();
  if (text === '')
    return refuse(t('This is not a link to a moment: it has no `#m=`.'), 'not-a-link');
  const read = readBody(text, 'recording');
  return read.ok ? momentOf(read.content) : read;
}

function momentOf(content: unknown): LinkRead {
  const { recording, hash, build } = (content ?? {}) as Record<string, unknown>;
  if (typeof hash !== 'string' || !HASH.test(hash) || typeof build !== 'string')
    return brokenLink(t('This link is damaged: its hash cannot be read.'), 'recording');
  const read = readRecording(recording);
  if (read.ok) return { ok: true, moment: { recording: read.recording, hash, build } };
  return refuse(
    paragraph([t('Loom cannot open the recording in this link.'), read.reason]),
    read.kind,
  );
}
