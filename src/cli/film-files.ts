// Writes a film: its pictures, chapters and subtitles, and a video or a GIF if ffmpeg is installed.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PICTURE_SIZE, type Demo } from '../package/demo.ts';

/** All times are milliseconds from the film's start. */
export interface Picture {
  readonly data: Buffer;
  readonly at: number;
}

export interface Footage extends Pick<Demo, 'chapters' | 'captions'> {
  readonly pictures: readonly Picture[];
  readonly length: number;
}

const PICTURE_NAME = /^\d{5,}\.jpg$/;

/** `to` is an absolute path without an ending. Returns what to tell the user. */
export function saveFilm(footage: Footage, to: string, format: 'mp4' | 'gif'): string {
  const { pictures, length } = footage;
  const folder = `${to}-pictures`;
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(folder)) if (PICTURE_NAME.test(name)) rmSync(join(folder, name));
  const list = pictures.flatMap(({ data, at }, i) => {
    const name = `${String(i + 1).padStart(5, '0')}.jpg`;
    writeFileSync(join(folder, name), data);
    return [`file ${name}`, `duration ${((pictures[i + 1]?.at ?? length) - at) / 1000}`];
  });
  // ffmpeg ignores the duration of the last file.
  list.push(list.at(-2) ?? '');
  writeFileSync(join(folder, 'list.txt'), `${list.join('\n')}\n`);
  writeFileSync(join(folder, 'chapters.txt'), chapterMarks(footage));
  writeFileSync(`${to}.vtt`, subtitles(footage));
  const inputs = ['-f', 'concat', '-i', 'list.txt', '-i', 'chapters.txt', '-map_metadata', '1'];
  const filters = format === 'gif' ? gifFilters(footage) : 'fps=30,format=yuv420p';
  const file = `${to}.${format}`;
  const output = ['-vf', filters, '-t', `${length / 1000}`, file];
  const made = spawnSync('ffmpeg', ['-y', '-loglevel', 'error', ...inputs, ...output], {
    cwd: folder,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  if (made.status === 0) return file;
  const why = made.error === undefined ? 'ffmpeg failed.' : 'Install ffmpeg to get a video.';
  return `${folder}: ${pictures.length} pictures. ${why}`;
}

/** A GIF stores only the pixels that change, so it stays small with few colors and no dithering. */
function gifFilters({ captions }: Footage): string {
  const withoutBand = `crop=${PICTURE_SIZE.width}:${PICTURE_SIZE.height}:0:0`;
  const picture = ['fps=20', ...(captions.length === 0 ? [withoutBand] : [])];
  return [
    `${picture.join(',')},split[frames][sample]`,
    '[sample]palettegen=max_colors=64[palette]',
    '[frames][palette]paletteuse=dither=none',
  ].join(';');
}

function chapterMarks({ chapters, length }: Footage): string {
  const marks = chapters.map(({ at, title }, i) => {
    const end = chapters[i + 1]?.at ?? length;
    const escaped = title.replaceAll(/[=;#\\\n]/g, '\\$&');
    return `[CHAPTER]\nTIMEBASE=1/1000\nSTART=${at}\nEND=${end}\ntitle=${escaped}\n`;
  });
  return `;FFMETADATA1\n${marks.join('')}`;
}

/** A subtitle lasts as long as its caption: until the next caption or title. */
function subtitles({ captions, chapters, length }: Footage): string {
  const time = (ms: number) => new Date(ms).toISOString().slice(11, 23);
  const cues = captions.flatMap(({ at, words }, i) => {
    const title = chapters.find((chapter) => chapter.at > at);
    const end = Math.min(captions[i + 1]?.at ?? length, title?.at ?? length);
    const text = words.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
    const line = text.replaceAll(/\s+/g, ' ').trim();
    return line === '' ? [] : [`${time(at)} --> ${time(end)}\n${line}\n`];
  });
  return `WEBVTT\n\n${cues.join('\n')}`;
}
