// Converts chosen, dropped or pasted files into sources of submissions for the gradebook. Folders are read recursively.

import type { Source } from '../../../grading/files/collect.ts';
import { isHidden } from '../../../grading/files/people.ts';
import { bytesOfFile } from '../../platform/choose-file.ts';

export type DroppedSource = Source & { readonly file?: File };

const sourceOf = (file: File, path: string): DroppedSource => ({
  file,
  path,
  size: file.size,
  read: () => bytesOfFile(file),
});

const byPath = (a: Source, b: Source): number => (a.path < b.path ? -1 : Number(a.path > b.path));

/** Numbers duplicate paths, because files from different folders may have the same name. */
function withUniquePaths(sources: readonly DroppedSource[]): DroppedSource[] {
  const counts = new Map<string, number>();
  return sources.toSorted(byPath).map((source) => {
    const count = (counts.get(source.path) ?? 0) + 1;
    counts.set(source.path, count);
    const path = source.path.replace(/(?:\.\w+)?$/, ` (${count})$&`);
    return count === 1 ? source : { ...source, path };
  });
}

/** Converts the files from a file or folder input to sources, skipping hidden files. */
export const sourcesOfFiles = (files: Iterable<File>): DroppedSource[] =>
  withUniquePaths(
    [...files]
      .map((file) => sourceOf(file, file.webkitRelativePath || file.name))
      .filter(({ path }) => !path.split('/').some(isHidden)),
  );

/** Collects dropped files and folders, but not text. Call it during the event, before the browser clears the data. */
export async function sourcesOfDrop({ items }: DataTransfer): Promise<DroppedSource[]> {
  const found = [...items].map(async (item) => {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    if (entry?.isDirectory === true) return sourcesUnder(entry);
    return file === null ? [] : [sourceOf(file, file.name)];
  });
  return withUniquePaths((await Promise.all(found)).flat());
}

async function sourcesUnder(entry: FileSystemEntry): Promise<DroppedSource[]> {
  const path = entry.fullPath.replace(/^\//, '');
  try {
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) =>
        (entry as FileSystemFileEntry).file(resolve, reject),
      );
      return [sourceOf(file, path)];
    }
    const children = (await entriesOf(entry as FileSystemDirectoryEntry)).filter(
      ({ name }) => !isHidden(name),
    );
    if (children.length === 0) return [{ path: `${path}/`, text: '' }];
    return (await Promise.all(children.map(sourcesUnder))).flat();
  } catch (error) {
    return [{ path, size: 0, read: () => Promise.reject(error) }];
  }
}

/** Reads in a loop, because Chromium returns at most 100 entries at a time. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (batch.length === 0) return all;
    all.push(...batch);
  }
}
