// What a learner hands in after a challenge: a link or a file with the run, a name and the hints that were read. Nothing in it
// says that the challenge is solved. Who opens it replays the run, and the referee judges it again (grade.ts).
//
//   https://…/?challenge=two-leaders&rev=0a1b2c3d&by=Mia+Park&hints=1#m=1.…

import { LINK_LENGTH_MAX } from '../lab/recording/link-body.ts';
import { readLink, type Moment } from '../lab/recording/moment-link.ts';
import {
  canonicalJson,
  readRecording,
  refuse,
  type Read,
} from '../lab/recording/recording-format.ts';

export interface HandIn {
  /** The challenge's id; null: a plain link or recording, which does not say. */
  readonly challenge: string | null;
  /** The challenge's revision when it was played (challenge-revision.ts). Hand-ins from early versions have none. */
  readonly revision?: string | null;
  readonly by: string;
  /** Hints that were read, as the learner's page counted them; null: not said. */
  readonly hints: number | null;
  /** `build` is empty for a plain recording, and `hash` for any file of an early version. */
  readonly moment: Moment;
}

const FORMAT = 'loom-hand-in/1';
export const NAME_MAX = 60;

/** The query of an address; the link to the run follows it. */
export const handInQuery = ({
  challenge,
  revision = null,
  by,
  hints,
}: Omit<HandIn, 'moment'>): string =>
  `?${[
    ...(challenge === null ? [] : [`challenge=${encodeURIComponent(challenge)}`]),
    ...(revision === null ? [] : [`rev=${revision}`]),
    `by=${encodeURIComponent(nameOf(by))}`,
    ...(hints === null ? [] : [`hints=${hints}`]),
  ].join('&')}`;

/** The same as a file, for runs that are too long for a link. */
export function writeHandIn({ challenge, revision = null, by, hints, moment }: HandIn): string {
  return canonicalJson({ format: FORMAT, challenge, revision, by: nameOf(by), hints, ...moment });
}

export const isHandInFile = (text: string): boolean => text.includes(`"format":"${FORMAT}"`);

/** Reads a hand-in's file. `name` is used if the file does not name its author. */
function readFile(text: string, name: string): Read<{ readonly handIn: HandIn }> {
  let data: Record<string, unknown>;
  try {
    data = JSON.parse(text) as Record<string, unknown>;
  } catch {
    return refuse('This file is damaged. Ask for it again.');
  }
  const { format, challenge, revision, by, hints, hash, build } = data;
  const isOurs = format === FORMAT;
  if (!isOurs && typeof format === 'string' && format.startsWith('loom-hand-in/'))
    return refuse('A newer version of Loom made this file. Open it with that version.');
  const read = readRecording(isOurs ? data['recording'] : data);
  if (!read.ok) return read;
  const textOf = (value: unknown) => (isOurs && typeof value === 'string' ? value : null);
  return {
    ok: true,
    handIn: {
      challenge: textOf(challenge),
      revision: textOf(revision),
      by: nameOf(textOf(by) ?? '') || nameOf(name),
      hints: isOurs && isCount(hints) ? hints : null,
      moment: {
        recording: read.recording,
        hash: textOf(hash) ?? read.hash ?? '',
        build: textOf(build) ?? '',
      },
    },
  };
}

const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < 100;

/** One line, not too long. */
const nameOf = (text: string): string => text.replace(/\s+/g, ' ').trim().slice(0, NAME_MAX);

/** A link, with the query before it; mail and learning platforms write `&amp;`. */
const LINK = /(?:\?([^\s"'<>#?]*))?#m=([\w.-]+)/g;

/** What was found in a text: a hand-in, or why it cannot be read. */
export type FoundHandIn = Read<{ readonly handIn: HandIn }> & { readonly by: string };

/**
 * Finds all hand-ins in a text: a file that Loom saved, or links within anything else, such as a learning platform's
 * export. `name` is used for those that do not name their author.
 */
export function findHandIns(text: string, name: string): FoundHandIn[] {
  if (/^\s*\{/.test(text)) {
    const read = readFile(text, name);
    return [{ ...read, by: read.ok ? read.handIn.by : nameOf(name) }];
  }
  const found = new Map<string, FoundHandIn>();
  for (const [whole, query = '', payload = ''] of text.matchAll(LINK))
    if (!found.has(whole)) found.set(whole, readAddress(query, payload, name));
  if (found.size > 0) return [...found.values()];
  const reason = 'There is no link to a run in this text. It has `#m=` in it.';
  return [{ ...refuse(reason), by: nameOf(name) }];
}

function readAddress(query: string, payload: string, name: string): FoundHandIn {
  const fields = fieldsOf(query);
  const by = nameOf(fields['by'] ?? '') || nameOf(name);
  const hints = Number(fields['hints'] ?? Number.NaN);
  const read = readLink(`#m=${payload.slice(0, LINK_LENGTH_MAX + 1)}`);
  if (!read.ok) return { ...read, by };
  const handIn = {
    challenge: fields['challenge'] ?? fields['scene'] ?? null,
    revision: fields['rev'] ?? null,
    by,
    hints: isCount(hints) ? hints : null,
    moment: read.moment,
  };
  return { ok: true, handIn, by };
}

function fieldsOf(query: string): Readonly<Record<string, string>> {
  const fields = query.replaceAll('&amp;', '&').split('&');
  return Object.fromEntries(
    fields.map((field) => {
      const at = field.indexOf('=');
      return [field.slice(0, at), decoded(field.slice(at + 1))];
    }),
  );
}

function decoded(text: string): string {
  const spaced = text.replaceAll('+', ' ');
  try {
    return decodeURIComponent(spaced);
  } catch {
    return spaced;
  }
}
