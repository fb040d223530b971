// Encodes and decodes the part of a link after a prefix such as `#m=`: a version, the data and a checksum. Missing or
// changed parts must be detected, because chat and mail programs truncate long URLs.
//
//   1.<canonical JSON, deflated, base64url>.<checksum>

import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { bytesOf, textOf } from '../../base/bytes.ts';
import { digestOf } from '../../base/hash.ts';
import { paragraph, t } from '../../language/translate.ts';
import type { RefusalKind, Refused } from '../verbs/refusals.ts';
import { base64UrlOf, unitsOfBase64Url } from './base64.ts';
import { refuse, type Read } from './recording-format.ts';

const FORMAT = 1;
/** Loom refuses to open a longer link. */
export const LINK_LENGTH_MAX = 200_000;
/** The maximum length of a link's JSON. Loom refuses to create or open a longer one. */
export const JSON_MAX = 8_000_000;
/** Makes fflate convert each character to one byte and back, as in a `Bytes` string. */
const LATIN1 = true;

export function writeBody(json: string): string {
  const packed = deflateSync(strToU8(bytesOf(json), LATIN1), { level: 9 });
  const body = `${FORMAT}.${base64UrlOf(packed)}`;
  return `${body}.${checksum(body)}`;
}

/** The kinds of content that a link can hold. */
type Content = keyof typeof CONTENTS;

const CONTENTS = {
  recording: () => t('the recording'),
  lesson: () => t('the lesson'),
  exercise: () => t('the exercise'),
  experiment: () => t('the experiment'),
  schedule: () => t('the schedule'),
  puzzle: () => t('the puzzle'),
  assignment: () => t('the assignment'),
  'hand-in': () => t('the hand-in'),
  sheet: () => t('the sheet'),
};

/** Decodes a link's payload, and never throws. Errors suggest asking for `what` as a file. */
export function readBody(given: string, what: Content): Read<{ readonly content: unknown }> {
  const text = given.length > LINK_LENGTH_MAX ? given : repaired(given);
  if (text.length > LINK_LENGTH_MAX)
    return refuse(
      t(
        'This link has {length} characters, and Loom reads at most {most}. Ask for {content} as a file.',
        { length: text.length, most: LINK_LENGTH_MAX, content: CONTENTS[what]() },
      ),
      'link-too-long',
    );
  const [version = '', payload, sum, more] = text.split('.');
  if (!/^\d{1,6}$/.test(version))
    return brokenLink(t('The beginning of this link is damaged.'), what);
  if (payload === undefined || sum === undefined || sum.length < 8)
    return brokenLink(t('The end of this link is missing.'), what, 'link-cut-off');
  if (more !== undefined || sum !== checksum(`${version}.${payload}`))
    return brokenLink(t('This link is damaged: its checksum does not match.'), what);
  if (Number(version) !== FORMAT) return refuse(otherFormat(Number(version), what), 'link-format');
  const content = contentOf(payload);
  return content === null
    ? brokenLink(t('This link is damaged: its content cannot be read.'), what)
    : { ok: true, content };
}

/** Repairs a pasted link by removing line breaks (which an address bar turns into `%20`) and trailing punctuation. */
function repaired(text: string): string {
  const tight = text.replace(/%(?:20|0A|0D|3E|C2%A0)|[\s>]/gi, '');
  const [body = ''] = /^\d+\.[\w-]+\.[\da-f]{8}(?!\.?\w)/.exec(tight) ?? [];
  return isCompleteBody(body) ? body : text;
}

/** Builds the error for a link that was damaged in transit, with advice on what to do. */
export function brokenLink(
  problem: string,
  what: Content,
  kind: RefusalKind = 'link-damaged',
): Refused {
  const advice = t('Copy it again, or ask for {content} as a file.', {
    content: CONTENTS[what](),
  });
  return refuse(paragraph([problem, advice]), kind);
}

const otherFormat = (version: number, what: Content): string =>
  version > FORMAT
    ? t(
        'This link has format {version}, and this version of Loom reads only {ours}. Open it with a newer version.',
        { version, ours: FORMAT },
      )
    : t(
        'This link has the older format {version}, and this version of Loom reads only {ours}. Open it with the version that made it, and save {content} as a file.',
        { version, ours: FORMAT, content: CONTENTS[what]() },
      );

function contentOf(payload: string): unknown {
  const packed = unitsOfBase64Url(payload);
  if (packed === null) return null;
  try {
    const units = inflateSync(packed, { out: new Uint8Array(JSON_MAX) });
    return JSON.parse(textOf(strFromU8(units, LATIN1)));
  } catch {
    return null;
  }
}

/** Whether a link's payload ends with a valid checksum. */
export const isCompleteBody = (body: string): boolean =>
  body.slice(-8) === checksum(body.slice(0, -9));

/** Returns eight hexadecimal digits. */
const checksum = (text: string): string => digestOf(text).slice(0, 8);
