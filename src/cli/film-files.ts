// Writes the output of `loom film`: frames, chapters and subtitles, and the video or GIF that ffmpeg makes of them.

import {
  existsSync,
  mkdirSync,
  readdirSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { FRAMES_PER_SECOND } from '../browser/protocol/remote.ts';
import type { Demo } from '../package/demo.ts';
import { plural } from '../projections/state/format.ts';
import { ExitError, usageError } from './exit-error.ts';
import { paletteFilter, runFfmpeg } from './ffmpeg.ts';
import { MAY_BE_WORK } from './overwrite.ts';
import { draftOf, ensureWritable, writeOut } from './write-file.ts';

/** All times are milliseconds from the film's start. */
export interface CapturedPicture {
  readonly data: Buffer;
  readonly at: number;
}

export interface Footage extends Pick<Demo, 'chapters' | 'captions'> {
  readonly pictures: readonly CapturedPicture[];
  readonly length: number;
  /** Whether the film was captured frame by frame, at a fixed rate. */
  readonly isExact: boolean;
}

export interface FilmSize {
  readonly width: number;
  readonly height: number;
}

export interface FilmOutput {
  /** An absolute path without an extension. */
  readonly to: string;
  /** Null if only the frames are wanted. */
  readonly format: 'mp4' | 'gif' | null;
  readonly size: FilmSize;
  readonly keepsPictures: boolean;
}

const FRAME_NAME = /^\d{5,}\.jpg$/;

/** Exits if the film would replace someone's video, subtitles or edited frame. A folder that does not exist yet has none. */
export function checkFilmFiles({ to, format }: Pick<FilmOutput, 'to' | 'format'>): void {
  if (!existsSync(dirname(to))) return;
  ensureWritable(`${to}.vtt`, format === null ? undefined : `${to}.${format}`);
  const edited = editedFrameIn(`${to}-pictures`);
  if (edited !== undefined) throw usageError(`Cannot write ${edited}: ${MAY_BE_WORK}`);
}

/** The list of frames is written after all of them, so a frame that is newer than the list was changed by someone else. */
function editedFrameIn(folder: string): string | undefined {
  const list = statSync(join(folder, 'list.txt'), { throwIfNoEntry: false });
  if (list === undefined) return undefined;
  return readdirSync(folder)
    .filter((name) => FRAME_NAME.test(name))
    .map((name) => join(folder, name))
    .find((frame) => statSync(frame).mtimeMs > list.mtimeMs);
}

/** Saves the film and returns a message for the user. If no video is produced, the captured frames are always kept. */
export function saveFilm(footage: Footage, output: FilmOutput): string {
  const { pictures, length, isExact } = footage;
  const { to, format } = output;
  const folder = `${to}-pictures`;
  mkdirSync(folder, { recursive: true });
  removeOwnFiles(folder);
  const list = pictures.flatMap(({ data, at }, i) => {
    const name = `${String(i + 1).padStart(5, '0')}.jpg`;
    writeFileSync(join(folder, name), data);
    return [`file ${name}`, `duration ${((pictures[i + 1]?.at ?? length) - at) / 1000}`];
  });
  // Repeat the last file, because ffmpeg ignores the duration of the list's final entry.
  list.push(list.at(-2) ?? '');
  writeFileSync(join(folder, 'list.txt'), `${list.join('\n')}\n`);
  writeFileSync(join(folder, 'chapters.txt'), chapterMarks(footage));
  writeOut(`${to}.vtt`, subtitles(footage));
  const kept = `${folder}: ${plural(pictures.length, 'picture')}.`;
  if (format === null) return kept;
  // Pass fixed-rate frames as an image sequence, because ffmpeg rounds list times to 1/25 s, which would cause stutter.
  const frames = isExact
    ? ['-framerate', `${FRAMES_PER_SECOND}`, '-i', '%05d.jpg']
    : ['-f', 'concat', '-i', 'list.txt'];
  const inputs = [...frames, '-i', 'chapters.txt', '-map_metadata', '1'];
  const file = `${to}.${format}`;
  const video = ['-f', format, '-vf', filtersOf(output, isExact), '-t', `${length / 1000}`];
  if (format === 'mp4') video.push('-preset', 'veryfast', '-crf', '20');
  // Write to a temporary file, so that an earlier video is neither mistaken for this one nor lost if ffmpeg fails.
  const draft = draftOf(file);
  try {
    const run = runFfmpeg(['-loglevel', 'error', ...inputs, ...video, draft.path], {
      cwd: folder,
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    const isEmpty = !statSync(draft.path, { throwIfNoEntry: false })?.size;
    const failure = run.failure ?? (isEmpty ? 'it wrote no video' : null);
    if (failure !== null) throw new ExitError(1, `${kept} ffmpeg failed: ${failure}.`);
    draft.finish();
  } finally {
    draft.discard();
  }
  if (!output.keepsPictures) removeOwnFiles(folder);
  if (readdirSync(folder).length === 0) rmdirSync(folder);
  return file;
}

function removeOwnFiles(folder: string): void {
  for (const name of readdirSync(folder))
    if (FRAME_NAME.test(name) || ['list.txt', 'chapters.txt'].includes(name))
      rmSync(join(folder, name));
}

/** Builds ffmpeg's filter chain. A GIF stores only changed pixels, so few colors and no dithering keep it small. */
function filtersOf({ format, size }: FilmOutput, isExact: boolean): string {
  const picture = `scale=${size.width}:${size.height},setsar=1`;
  if (format === 'mp4') return `fps=${FRAMES_PER_SECOND},${picture},format=yuv420p`;
  return `fps=${isExact ? FRAMES_PER_SECOND / 2 : 20},${picture},${paletteFilter('max_colors=64')}`;
}

function chapterMarks({ chapters, length }: Footage): string {
  const marks = chapters.map(({ at, title }, i) => {
    const end = chapters[i + 1]?.at ?? length;
    const escaped = title.replaceAll(/[=;#\\\n]/g, '\\$&');
    return `[CHAPTER]\nTIMEBASE=1/1000\nSTART=${at}\nEND=${end}\ntitle=${escaped}\n`;
  });
  return `;FFMETADATA1\n${marks.join('')}`;
}

/** Formats the captions as WebVTT subtitles. Each lasts until the next caption or chapter title. */
function subtitles({ captions, chapters, length }: Footage): string {
  const time = (ms: number) => new Date(ms).toISOString().slice(11, 23);
  // Join a caption to the same words just before it, such as a headline that the script repeats.
  const lasting = captions.filter(({ at }, i) => captions[i + 1]?.at !== at);
  const distinct = lasting.filter(({ at, words }, i) => {
    const before = lasting[i - 1];
    return before?.words !== words || chapters.some((it) => it.at > before.at && it.at <= at);
  });
  const cues = distinct.flatMap(({ at, words }, i) => {
    const title = chapters.find((chapter) => chapter.at > at);
    const end = Math.min(distinct[i + 1]?.at ?? length, title?.at ?? length);
    const text = words.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
    const line = text.replaceAll(/\s+/g, ' ').trim();
    return line === '' ? [] : [`${time(at)} --> ${time(end)}\n${line}\n`];
  });
  return `WEBVTT\n\n${cues.join('\n')}`;
}
