// Defines a student's hand-in for a challenge: a link or file with the run, a name and the hints that were read. It does
// not record whether the challenge is solved. Loom replays the run, and the referee judges it again (grade.ts).
//
//   https://…/?challenge=two-leaders&rev=0a1b2c3d&by=Mia+Park&hints=1#m=1.…

import { t } from '../language/translate.ts';
import { readLink, type LinkedMoment } from '../lab/recording/moment-link.ts';
import { canonicalJson, parseSaved, readRecording } from '../lab/recording/recording-format.ts';
import { findLinks, type FoundLink } from './files/links.ts';
import {
  tryRead,
  readFailure,
  type SubmissionRead,
  type ReadFailure,
} from './files/read-failure.ts';

export interface HandIn {
  /** The challenge's id, or null for an ordinary link or recording. */
  readonly challenge: string | null;
  /** The challenge's revision when it was played (challenge-revision.ts). Hand-ins from early versions have none. */
  readonly revision?: string | null;
  readonly by: string;
  /** The number of hints used, as counted by the student's page, or null if unknown. */
  readonly hints: number | null;
  /** The recorded run. Its `build` is empty for a plain recording, and its `hash` is empty in files from early versions. */
  readonly moment: LinkedMoment;
}

const FORMAT = 'loom-hand-in/1';
export const NAME_MAX = 60;

/** Builds the URL query that precedes the run's fragment. */
export function handInQuery(handIn: Omit<HandIn, 'moment'>): string {
  const { challenge, revision = null, by, hints } = handIn;
  const fields = [
    ...(challenge === null ? [] : [`challenge=${encodeURIComponent(challenge)}`]),
    ...(revision === null ? [] : [`rev=${revision}`]),
    // `encodeURIComponent` leaves these characters alone, but automatic link detection stops at them.
    `by=${encodeURIComponent(trimName(by)).replace(/['()*!]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`)}`,
    ...(hints === null ? [] : [`hints=${hints}`]),
  ];
  return `?${fields.join('&')}`;
}

/** Writes the hand-in as a file, for runs that are too long for a link. */
export function writeHandIn({ challenge, revision = null, by, hints, moment }: HandIn): string {
  return canonicalJson({ format: FORMAT, challenge, revision, by: trimName(by), hints, ...moment });
}

export const damagedFile = (): ReadFailure =>
  readFailure('damaged', () => t('This file is damaged. Ask for it again.'));

function readFile(text: string): SubmissionRead<{ readonly handIn: HandIn }> {
  let data: Record<string, unknown>;
  try {
    data = parseSaved(text) as Record<string, unknown>;
  } catch {
    return damagedFile();
  }
  const { format, challenge, revision, by, hints, hash, build } = data;
  const isOurs = format === FORMAT;
  if (!isOurs && typeof format === 'string' && format.startsWith('loom-hand-in/'))
    return readFailure('damaged', () =>
      t('A newer version of Loom made this file. Open it with that version.'),
    );
  const read = tryRead(() => readRecording(isOurs ? data['recording'] : data));
  if (!read.ok) return read;
  const textOf = (value: unknown) => (isOurs && typeof value === 'string' ? value : null);
  return {
    ok: true,
    handIn: {
      challenge: textOf(challenge),
      revision: textOf(revision),
      by: trimName(textOf(by) ?? ''),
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

const trimName = (text: string): string => text.replace(/\s+/g, ' ').trim().slice(0, NAME_MAX);

/** Reads a file that Loom saved, or the first link in any other text. */
export function readHandIn(text: string): SubmissionRead<{ readonly handIn: HandIn }> {
  if (/^\s*\{/.test(text)) return readFile(text);
  const [link] = findLinks(text);
  return link === undefined
    ? readFailure('nothing', () => t('There is no link to a run in this text.'))
    : readAddress(link);
}

function readAddress({ query, fragment }: FoundLink): SubmissionRead<{ readonly handIn: HandIn }> {
  const fields = parseQuery(query);
  if (fragment.startsWith('#w='))
    return readFailure('nothing', () =>
      t('This link has the work for a whole assignment. Grade it with that assignment.'),
    );
  const hasRun = fragment.startsWith('#m=');
  if (!hasRun && !['challenge', 'by', 'hints'].some((field) => field in fields))
    return readFailure('nothing', () =>
      t('This link opens a task, and has no run in it. Ask for the link to hand in.'),
    );
  if (!hasRun || fragment === '#m=')
    return readFailure('cut', () =>
      t('This link is incomplete: the run, from `#m=` on, is missing. Ask for it again.'),
    );
  const read = tryRead(() => readLink(fragment));
  if (!read.ok) return read;
  const hints = Number(fields['hints'] ?? Number.NaN);
  const handIn = {
    challenge: fields['challenge'] ?? fields['scene'] ?? null,
    revision: fields['rev'] ?? null,
    by: trimName(fields['by'] ?? ''),
    hints: isCount(hints) ? hints : null,
    moment: read.moment,
  };
  return { ok: true, handIn };
}

/** Parses a link's query, given without the `?`. */
export function parseQuery(query: string): Readonly<Record<string, string>> {
  const pairs = query.split('&').map((field) => {
    const at = field.indexOf('=');
    return [field.slice(0, at), decoded(field.slice(at + 1))] as const;
  });
  return Object.fromEntries(pairs);
}

function decoded(text: string): string {
  const spaced = text.replaceAll('+', ' ');
  try {
    return decodeURIComponent(spaced);
  } catch {
    return spaced;
  }
}
