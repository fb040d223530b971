// What can appear over every screen, even one without a cluster: the page's notes and the copy dialog.

import { useEffect } from 'react';
import { Button } from '../kit/button.tsx';
import { Icon } from '../kit/icon.tsx';
import { closeNote, usePageNotes, type PageNote } from '../platform/page-notes.ts';
import { CopyDialog } from './copy-dialog.tsx';

export function PageOverlays() {
  const { notes } = usePageNotes();
  return (
    <>
      <div className="page-notes" aria-live="polite">
        {notes.map((note) => (
          <Note key={note.topic} note={note} />
        ))}
      </div>
      <CopyDialog />
    </>
  );
}

function Note({ note }: { note: PageNote }) {
  const { topic, text, actions = [] } = note;
  useEffect(() => {
    if (note.seconds === undefined) return undefined;
    const timer = setTimeout(() => closeNote(note.topic), note.seconds * 1000);
    return () => clearTimeout(timer);
  }, [note]);
  return (
    <div className="page-note">
      <p>{text}</p>
      {actions.map(({ label, run }) => (
        <Button
          key={label}
          look="small"
          onClick={() => {
            closeNote(topic);
            run();
          }}
        >
          {label}
        </Button>
      ))}
      <Button
        look="bare small"
        className="page-note-close"
        aria-label="Dismiss"
        onClick={() => closeNote(topic)}
      >
        <Icon name="close" />
      </Button>
    </div>
  );
}
