import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { saveFilm } from './film-files.ts';

test('a subtitle ends at the next title, and a new take replaces only the pictures', () => {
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
      { at: 8000, words: 'a < b' },
    ],
    length: 9000,
    isExact: false,
  };
  const output = {
    to: join(folder, 'talk'),
    format: 'mp4',
    size: { width: 640, height: 360 },
    cropsBand: false,
    keepsPictures: false,
  } as const;
  expect(saveFilm(footage, output)).toContain('Install ffmpeg');
  expect(readFileSync(join(folder, 'talk.vtt'), 'utf8')).toBe(
    'WEBVTT\n\n00:00:02.000 --> 00:00:05.000\nBefore.\n\n00:00:08.000 --> 00:00:09.000\na &lt; b\n',
  );
  expect(readFileSync(join(pictures, 'chapters.txt'), 'utf8')).toContain('END=9000\ntitle=a \\= 1');
  expect(readdirSync(pictures)).toEqual(['00001.jpg', 'chapters.txt', 'list.txt', 'mine.jpg']);
});
