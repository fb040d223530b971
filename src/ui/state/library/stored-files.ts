// Stores one kind of teacher's file, such as puzzles, in this browser as its original text.

import type { Read } from '../../../lab/recording/recording-format.ts';
import { t } from '../../../language/translate.ts';
import { offerUndo, showNotice } from '../../platform/notices.ts';
import {
  storedCollection,
  type Collection,
  type StoredEntry,
} from '../../platform/stored-collection.ts';
import { storageFullWords } from '../../platform/web-storage.ts';

export type WithText<Parsed> = Parsed & { readonly text: string };

interface FileKind<Parsed> {
  readonly read: (text: string) => Read<Parsed>;
  /** The name that identifies a file among those of its kind. */
  readonly nameOf: (file: Parsed) => string;
  readonly titleOf: (file: Parsed) => string;
  readonly notStoredWords: (reason: string) => string;
  readonly removedWords: (title: string) => string;
}

export interface StoredFiles<Parsed> extends Collection<WithText<Parsed>> {
  readonly entryNamed: (name: string) => StoredEntry<WithText<Parsed>> | undefined;
  /** Stores a file, replacing any with the same name (with undo). */
  readonly store: (text: string) => Read<Parsed>;
  /** Removes a file (with undo). */
  readonly discard: (file: WithText<Parsed>) => void;
}

export function storedFiles<Parsed>(key: string, kind: FileKind<Parsed>): StoredFiles<Parsed> {
  const collection = storedCollection<WithText<Parsed>>(key, (text, name) => {
    const file = kind.read(text);
    return file.ok ? { ok: true, value: { ...file, text } } : { ...file, name };
  });

  const entryNamed = (name: string) =>
    collection.use.getState().entries.find(({ value }) => kind.nameOf(value) === name);

  function store(text: string): Read<Parsed> {
    const file = kind.read(text);
    if (!file.ok) return file;
    const name = kind.nameOf(file);
    const old = entryNamed(name)?.value;
    if (collection.put(text, { name }).refusal !== null)
      showNotice({ topic: 'lesson', text: kind.notStoredWords(storageFullWords()) });
    else if (old !== undefined && old.text !== text)
      offerUndo(
        t('This replaced your earlier version of “{title}”', { title: kind.titleOf(old) }),
        () => store(old.text),
      );
    return file;
  }

  function discard(file: WithText<Parsed>): void {
    const entry = entryNamed(kind.nameOf(file));
    if (entry !== undefined) collection.remove([entry]);
    offerUndo(kind.removedWords(kind.titleOf(file)), () => store(file.text));
  }

  return { ...collection, entryNamed, store, discard };
}
