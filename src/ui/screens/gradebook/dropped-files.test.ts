// Tests how the gradebook lists the files and folders that a teacher drops or chooses.

import { expect, test } from 'vitest';
import { sourcesOfDrop, sourcesOfFiles } from './dropped-files.ts';

/** A fake `FileSystemEntry`. Browsers list a folder in batches, so this one returns a single entry per batch. */
const entry = (fullPath: string, inside?: object[]): object => ({
  fullPath,
  name: fullPath.split('/').at(-1),
  isFile: inside === undefined,
  isDirectory: inside !== undefined,
  file: (give: (file: File) => void) => give(new File([], 'file')),
  createReader: () => ({
    readEntries: (give: (some: unknown) => void) => give(inside?.splice(0, 1)),
  }),
});

test('a dropped folder gives its files and empty folders in order, but no hidden files', async () => {
  const folder = entry('/class', [
    entry('/class/cy.json'),
    entry('/class/.DS_Store'),
    entry('/class/bo', []),
    entry('/class/ann', [entry('/class/ann/work.json')]),
  ]);
  const items = [{ webkitGetAsEntry: () => folder, getAsFile: () => null }];
  const sources = await sourcesOfDrop({ items } as unknown as DataTransfer);
  expect(sources.map(({ path }) => path)).toEqual([
    'class/ann/work.json',
    'class/bo/',
    'class/cy.json',
  ]);
});

test('chosen files keep their folders, and duplicate names are numbered', () => {
  const files = ['', 'ann/work.json', '.trash/work.json', ''].map((webkitRelativePath) =>
    Object.assign(new File([], 'work.json'), { webkitRelativePath }),
  );
  expect(sourcesOfFiles(files).map(({ path }) => path)).toEqual([
    'ann/work.json',
    'work.json',
    'work (2).json',
  ]);
});
