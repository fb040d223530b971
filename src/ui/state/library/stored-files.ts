// Stores one kind of teacher's file, such as puzzles, in this browser as its original text.

import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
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
  /** Returns the file's text with another name. */
  readonly renamed: (file: WithText<Parsed>, name: string) => string;
  readonly notStoredWords: (reason: string) => string;
  readonly removedWords: (title: string) => string;
}

export interface StoredFiles<Parsed> extends Collection<WithText<Parsed>> {
  readonly entryNamed: (name: string) => StoredEntry<WithText<Parsed>> | undefined;
  /** Stores a file. Another with its name is kept under a new one, unless it is the text that this one is `basedOn`. */
  readonly store: (text: string, basedOn?: string) => Read<Parsed>;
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

  const entries = (): readonly StoredEntry<WithText<Parsed>>[] => collection.use.getState().entries;

  function put(name: string, text: string): boolean {
    const isStored = collection.put(text, { name }).refusal === null;
    if (!isStored) showNotice({ topic: 'lesson', text: kind.notStoredWords(storageFullWords()) });
    return isStored;
  }

  /** Stores a file under the first name that is free or already has it, and returns that name. */
  function keepAsOlder(old: WithText<Parsed>): string | null {
    for (let number = 1; ; number++) {
      const name = `${kind.nameOf(old).slice(0, 30)}-older-${number}`;
      const text = kind.renamed(old, name);
      if ((entryNamed(name)?.text ?? text) === text) return put(name, text) ? name : null;
    }
  }

  function store(text: string, basedOn?: string): Read<Parsed> {
    const file = kind.read(text);
    if (!file.ok) return file;
    const name = kind.nameOf(file);
    const old = entryNamed(name)?.value;
    if (old === undefined || old.text === text || old.text === basedOn) {
      put(name, text);
      return file;
    }
    const olderName = keepAsOlder(old);
    if (olderName === null) return refuse(kind.notStoredWords(storageFullWords()));
    if (!put(name, text)) return file;
    offerUndo(
      t('Your stored “{title}” was also called {name}, so it is now {olderName}.', {
        title: kind.titleOf(old),
        name,
        olderName,
      }),
      () => {
        if (store(old.text, text).ok)
          collection.remove(entries().filter((each) => each.name === olderName));
      },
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
