// Rows of "Your own lessons" that cannot be played: drafts, and data that this version cannot read.

import { Button } from '../../kit/button.tsx';
import { offerFile } from '../../session/say-done.ts';
import { removeUnreadableProgress, useUnreadableProgress } from '../learn/progress.ts';
import { removeItems, useOwnScenes } from '../../player/own-scenes.ts';
import type { Item, Unreadable } from '../../session/memory.ts';
import { removeDraft, useEditor } from './editor-store.ts';

export type Say = (words: string, undo?: () => void) => void;

interface SaveAndRemoveProps {
  readonly name: string;
  readonly save: () => void;
  /** Returns a function that undoes it. */
  readonly remove: () => () => void;
  readonly say: Say;
}

export const SaveAndRemove = ({ name, save, remove, say }: SaveAndRemoveProps) => (
  <>
    <Button look="bare" icon="download" hint={`Save ${name} as a file`} onClick={save} />
    <Button
      look="bare"
      icon="trash"
      hint={`Remove ${name}`}
      onClick={() => say(`Removed ${name}.`, remove())}
    />
  </>
);

/** `edit` is null where the screen has no room for the editor. */
export function DraftRows({ edit, say }: { edit: ((draft: Item) => void) | null; say: Say }) {
  const drafts = useEditor((editor) => editor.drafts);
  return drafts.map((draft) => {
    const title = /^title: *["']?(.*?)["']? *$/m.exec(draft.text)?.[1]?.slice(0, 80);
    const name = `Draft: ${title || 'untitled'}`;
    return (
      <li key={draft.key}>
        {edit === null ? (
          <span className="own-text">{name}</span>
        ) : (
          <button type="button" className="lesson-link" onClick={() => edit(draft)}>
            {name}
          </button>
        )}
        <SaveAndRemove
          name={name}
          save={() => offerFile(draft.text, 'lesson.yaml')}
          remove={() => removeDraft(draft)}
          say={say}
        />
      </li>
    );
  });
}

export function UnreadableRows({ say }: { say: Say }) {
  const lessons = useOwnScenes((own) => own.unreadable);
  const { unreadable: progress } = useUnreadableProgress();
  const row = (item: Unreadable, key: number | string, remove: () => () => void) => (
    <li key={key}>
      <span className="own-text">
        <strong>{item.name}</strong> is unreadable in this version of Loom. {item.reason}
      </span>
      <SaveAndRemove
        name={item.name}
        save={() => offerFile(item.text, `unreadable-${item === progress ? key : 'lesson'}.json`)}
        remove={remove}
        say={say}
      />
    </li>
  );
  return (
    <>
      {lessons.map((item, i) => row(item, i, () => removeItems([item])))}
      {progress !== null && row(progress, 'progress', removeUnreadableProgress)}
    </>
  );
}
