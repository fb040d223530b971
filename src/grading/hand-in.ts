// What a learner hands in after a challenge: a link or a file with the run, a name and the hints that were read. Nothing in it
// says that the challenge is solved. Who opens it replays the run, and the referee judges it again (grade.ts).
//
//   https://…/?challenge=two-leaders&rev=0a1b2c3d&by=Mia+Park&hints=1#m=1.…

import { addressOf, findLinks, type FoundLink } from './files/links.ts';
import { readLink, type Moment } from '../lab/recording/moment-link.ts';
import {
  canonicalJson,
  parseSaved,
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
    // Programs that find links in text stop at these signs, which `encodeURIComponent` leaves.
    `by=${encodeURIComponent(nameOf(by)).replace(/['()*!]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`)}`,
    ...(hints === null ? [] : [`hints=${hints}`]),
  ].join('&')}`;

/** The same as a file, for runs that are too long for a link. */
export function writeHandIn({ challenge, revision = null, by, hints, moment }: HandIn): string {
  return canonicalJson({ format: FORMAT, challenge, revision, by: nameOf(by), hints, ...moment });
}

export const isHandInFile = (text: string): boolean =>
  /["“]format["”]\s*:\s*["“]loom-hand-in\//.test(text);

/** Reads a hand-in's file. `name` is used if the file does not name its author. */
function readFile(text: string, name: string): Read<{ readonly handIn: HandIn }> {
  let data: Record<string, unknown>;
  try {
    data = parseSaved(text) as Record<string, unknown>;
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
export const nameOf = (text: string): string => text.replace(/\s+/g, ' ').trim().slice(0, NAME_MAX);

/** Where a submission came from. */
export interface Origin {
  readonly path: string;
  readonly place: string;
  /** The same for all submissions that are known to be one student's. */
  readonly who: string;
  /** Sentences for the teacher about the name or the file; may be empty. */
  readonly remarks: string;
}

/** What was found in a text: a hand-in, or why it cannot be read. */
export type FoundHandIn = Read<{ readonly handIn: HandIn }> & {
  readonly by: string;
  readonly origin?: Origin;
};

/**
 * Finds all hand-ins in a text: a file that Loom saved, or links within anything else, each once. `name` is used for
 * those that do not name their author.
 */
export function findHandIns(text: string, name: string): [FoundHandIn, ...FoundHandIn[]] {
  if (/^\s*\{/.test(text)) {
    const read = readFile(text, name);
    return [{ ...read, by: read.ok ? read.handIn.by : nameOf(name) }];
  }
  const links = new Map(findLinks(text).map((link) => [addressOf(link), link]));
  const none = { ...refuse('There is no link to a run in this text.'), by: nameOf(name) };
  const [first = none, ...more] = [...links.values()].map((link) => readAddress(link, name));
  return [first, ...more];
}

const CUT = 'This link is incomplete: the run, from `#m=` on, is missing. Ask for it again.';
const NO_RUN = 'This link opens a task, and has no run in it. Ask for the link to hand in.';
const WHOLE = 'This link has the work for a whole assignment. Grade it with that assignment.';

function readAddress({ query, fragment }: FoundLink, name: string): FoundHandIn {
  const fields = fieldsOf(query);
  const by = nameOf(fields['by'] ?? '') || nameOf(name);
  const hints = Number(fields['hints'] ?? Number.NaN);
  if (fragment.startsWith('#w=')) return { ...refuse(WHOLE), by };
  const isHandIn = ['challenge', 'by', 'hints'].some((field) => field in fields);
  if (!fragment.startsWith('#m=')) return { ...refuse(isHandIn ? CUT : NO_RUN), by };
  const read = fragment === '#m=' ? refuse(CUT) : readLink(fragment);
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
  const fields = query.split('&');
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
