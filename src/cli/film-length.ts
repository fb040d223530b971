// Fits a film to `--length`, by choosing how long it holds its words and how slowly it plays virtual time.

import type { Stretch } from '../package/demo.ts';
import { usageError } from './exit-error.ts';

/** The milliseconds that a film spends on each kind of frame. */
export interface FilmTimes {
  /** Captions, titles and rests. */
  readonly held: number;
  /** Virtual time that is played. */
  readonly played: number;
  /** The cursor's movements, which keep their speed. */
  readonly fixed: number;
}

/** At this share of its usual time, a caption asks for about 210 words a minute, which is the limit for subtitles. */
const SHORTEST_HOLDS = 0.7;
/** Any faster, and a message is on screen for only a few frames. Any slower, and it seems to stand still. */
const PLAY = { fastest: 1 / 3, slowest: 6 };
const LONGEST_MS = 3_600_000;

/** Reads `60s`, `1m30s`, `2m` or `90`, and returns milliseconds. */
export function readLength(value: string): number {
  const [, minutes = 0, seconds = 0] =
    /^(?:(\d+(?:\.\d+)?)m(?:in)?)?\s*(?:(\d+(?:\.\d+)?)s?)?$/.exec(value) ?? [];
  const ms = (Number(minutes) * 60 + Number(seconds)) * 1000;
  if (ms > 0 && ms <= LONGEST_MS) return ms;
  throw usageError(
    `--length must be a time of up to an hour, such as 60s, 1m30s or 90, not ${value}.`,
  );
}

/**
 * Returns the stretch that makes a film `length` milliseconds long. `measure` plays the film without rendering it, with
 * its usual holds and with played time stretched by the given factor.
 */
export async function stretchTo(
  length: number,
  measure: (play: number) => Promise<FilmTimes>,
): Promise<Stretch> {
  const usual = await measure(1);
  // Played time does not scale exactly, and it decides which headlines appear. So measure again, and let the holds,
  // which do scale exactly, make up the rest.
  let times = usual;
  for (const play of new Set([playFor(length, usual), PLAY.fastest])) {
    times = play === 1 || usual.played === 0 ? usual : await measure(play);
    const left = length - times.played - times.fixed;
    if (times.held === 0 && left >= 0) return { play, holds: 1, tail: left };
    if (left >= times.held * SHORTEST_HOLDS) return { play, holds: left / times.held, tail: 0 };
  }
  const shortest = Math.ceil((times.held * SHORTEST_HOLDS + times.played + times.fixed) / 1000);
  throw usageError(
    `${length / 1000} s is too short to read this film’s words and follow its action. Use --length ${shortest}s or more, or shorten the story.`,
  );
}

/** The holds take the smaller part of a change, because slower action shows more and a longer caption does not. */
function playFor(length: number, { held, played, fixed }: FilmTimes): number {
  if (played === 0) return 1;
  const ratio = Math.max(0, length - fixed) / (held + played);
  const holds = Math.max(Math.sqrt(ratio), (1 + SHORTEST_HOLDS) / 2);
  const play = (length - fixed - holds * held) / played;
  return Math.min(PLAY.slowest, Math.max(PLAY.fastest, play));
}
