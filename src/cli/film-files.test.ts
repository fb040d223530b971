// Tests saving a film's frames, subtitles and chapters, and how ffmpeg failures are handled.

import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkFilmFiles, saveFilm } from './film-files.ts';

/** Creates a short test film and a temporary folder, and sets `PATH` to that folder alone. */
function setUpFilm() {
  const folder = mkdtempSync(join(tmpdir(), 'loom-film-'));
  vi.stubEnv('PATH', folder);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  const pictures = join(folder, 'talk-pictures');
  mkdirSync(pictures);
  for (const name of ['00009.jpg', 'mine.jpg']) writeFileSync(join(pictures, name), '');
  const footage = {
    pictures: [{ data: Buffer.alloc(1), at: 0 }],
    chapters: [
      { at: 0, title: 'One' },
      { at: 5000, title: 'a = 1' },
    ],
    captions: [
      { at: 2000, words: 'Before.' },
      { at: 3000, words: '' },
      { at: 3000, words: 'Before.' },
      { at: 8000, words: 'a < b' },
    ],
    length: 9000,
    isExact: false,
  };
  const output = {
    to: join(folder, 'talk'),
    format: 'mp4',
    size: { width: 640, height: 360 },
    keepsPictures: false,
  } as const;
  return { folder, pictures, footage, output };
}

test('a subtitle ends at the next chapter, and saving again replaces only the generated frames', () => {
  const { folder, pictures, footage, output } = setUpFilm();
  expect(saveFilm(footage, { ...output, format: null })).toBe(`${pictures}: 1 picture.`);
  expect(readFileSync(join(folder, 'talk.vtt'), 'utf8')).toBe(
    'WEBVTT\n\n00:00:02.000 --> 00:00:05.000\nBefore.\n\n00:00:08.000 --> 00:00:09.000\na &lt; b\n',
  );
  expect(readFileSync(join(pictures, 'chapters.txt'), 'utf8')).toContain('END=9000\ntitle=a \\= 1');
  expect(readdirSync(pictures)).toEqual(['00001.jpg', 'chapters.txt', 'list.txt', 'mine.jpg']);
});

test('a frame that was edited is not replaced', () => {
  const { pictures, footage, output } = setUpFilm();
  saveFilm(footage, { ...output, format: null });
  checkFilmFiles(output);
  const later = new Date(Date.now() + 60_000);
  utimesSync(join(pictures, '00001.jpg'), later, later);
  expect(() => checkFilmFiles(output)).toThrow(/00001\.jpg.*your own work/);
});

test('a film without ffmpeg fails, and keeps its frames', () => {
  const { pictures, footage, output } = setUpFilm();
  expect(() => saveFilm(footage, output)).toThrow(expect.objectContaining({ code: 1 }));
  expect(readdirSync(pictures)).toContain('00001.jpg');
});

// Skipped on Windows, because the fake ffmpeg is a shell script.
test.skipIf(process.platform === 'win32')(
  'an ffmpeg failure throws, and leaves the existing files intact',
  () => {
    const { folder, pictures, footage, output } = setUpFilm();
    const video = join(folder, 'talk.mp4');
    const saveWith = (script: string, mode = 0o755): string => {
      rmSync(join(folder, 'ffmpeg'), { force: true });
      writeFileSync(join(folder, 'ffmpeg'), `#!/bin/sh\nfor out; do :; done\n${script}`, { mode });
      return saveFilm(footage, output);
    };
    expect(saveWith('printf whole > "$out"')).toBe(video);
    for (const [script, words, mode] of [
      ['printf half > "$out"; exit 3', 'code 3'],
      ['kill -KILL $$', 'SIGKILL'],
      ['exit 0', 'wrote no video'],
      [': > "$out"', 'wrote no video'],
      ['exit 0', 'could not start', 0o644],
    ] as const) {
      const failure = { code: 1, message: expect.stringContaining(words) };
      expect(() => saveWith(script, mode)).toThrow(expect.objectContaining(failure));
      expect(readFileSync(video, 'utf8')).toBe('whole');
      expect(readdirSync(folder)).toEqual(['ffmpeg', 'talk-pictures', 'talk.mp4', 'talk.vtt']);
      expect(readdirSync(pictures)).toEqual(['00001.jpg', 'chapters.txt', 'list.txt', 'mine.jpg']);
    }
  },
);
