// Renders the lesson editor: its buttons, the draft's text, and a footer that says whether the lesson plays.

import type { EditorView } from '@codemirror/view';
import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { openHelp, useNavigation } from '../../navigation/navigate.ts';
import { chooseLesson, keepId, useEditor } from '../../state/library/editor-store.ts';
import { AddQuestion } from './add-question.tsx';
import { CopyLesson } from './copy-lesson.tsx';
import { closeEditor, playToCursor, present, save, showMistake } from './draft-actions.ts';
import { statusWords, stopChecking, useDraftStatus } from './draft-status.ts';
import { showDraft } from './draft-view.ts';

export function LessonEditor(): ReactNode {
  const [view, setView] = useState<EditorView | null>(null);
  const opened = useEditor((editor) => editor.opened);
  const visit = useNavigation((navigation) => navigation.visit);
  useEffect(() => keepId, []);
  return (
    <section className="editor" aria-label={t('Write a lesson')}>
      {view !== null && <EditorBar view={view} />}
      <DraftText key={`${visit}/${opened}`} onShown={setView} />
      {view !== null && <EditorFooter view={view} />}
    </section>
  );
}

function DraftText({ onShown }: { readonly onShown: (view: EditorView) => void }): ReactNode {
  const container = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (container.current !== null) onShown(showDraft(container.current));
    return stopChecking;
  }, [onShown]);
  return <div className="editor-text" ref={container} />;
}

const EditorBar = ({ view }: { readonly view: EditorView }): ReactNode => (
  <div className="editor-bar">
    <div className="editor-row">
      <h2>{t('Write a lesson')}</h2>
      <Button look="plain" icon="download" onClick={() => save(view)}>
        {t('Save')}
      </Button>
      <Button look="plain" icon="help" onClick={() => openHelp('writing-lessons.md')}>
        {t('Guide')}
      </Button>
      <Button look="bare" icon="close" hint={t('Close the editor')} onClick={closeEditor} />
    </div>
    <div className="editor-row">
      <Button icon="play" aria-keyshortcuts="Control+Enter" onClick={() => playToCursor(view)}>
        {t('Play up to the cursor')}
      </Button>
      <AddQuestion view={view} />
      <Button look="primary" icon="stage" onClick={() => present(view)}>
        {t('Present')}
      </Button>
    </div>
  </div>
);

function EditorFooter({ view }: { readonly view: EditorView }): ReactNode {
  const status = useDraftStatus();
  const [isCopying, setCopying] = useState(false);
  const words = statusWords(status);
  return (
    <div className="editor-said">
      <p role="status">
        {status.phase === 'checking' || status.problems.length === 0 ? (
          words
        ) : (
          <Button look="text" onClick={() => showMistake(view)}>
            {words}
          </Button>
        )}
      </p>
      <Button look="small" icon="book" onClick={() => setCopying(true)}>
        {t('Copy a built-in lesson')}
      </Button>
      {isCopying && <CopyLesson close={() => setCopying(false)} edit={chooseLesson} />}
    </div>
  );
}
