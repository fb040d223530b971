// The gradebook's inbox, where a teacher adds students' submissions as links, files or folders.

import { useEffect, useRef, useState, type ChangeEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { sourcesOfDrop, sourcesOfFiles } from './dropped-files.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { forgetReview } from './review-cache.ts';
import { addPaste, addSources, clearHandIns, useGradebook } from './gradebook-store.ts';

function addText(text: string): void {
  if (text.trim() !== '') addPaste(text).catch(reportFailure);
}

/** A link copied from a web page may have a text label, in which case its URL is only in the HTML. */
function textIn(data: DataTransfer): string {
  const plain = data.getData('text');
  const html = data.getData('text/html');
  return !/#[mw]=/.test(plain) && /#[mw]=/.test(html) ? html : plain;
}

/** Accepts anything dropped or pasted on the page. Returns true while something is being dragged over it. */
export function useDrops(): boolean {
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    const controller = new AbortController();
    const receive = (event: Event, data: DataTransfer | null, hasFiles: boolean) => {
      setOver(false);
      if (data === null || (event.target instanceof Element && event.target.closest('.dialog')))
        return;
      event.preventDefault();
      if (hasFiles) addSources(sourcesOfDrop(data)).catch(reportFailure);
      else addText(textIn(data));
    };
    const onDragOver = (event: DragEvent) => {
      event.preventDefault();
      setOver(true);
    };
    const onDrop = (event: DragEvent) => {
      const hasFiles = (event.dataTransfer?.files.length ?? 0) > 0;
      receive(event, event.dataTransfer, hasFiles);
    };
    const onPaste = (event: ClipboardEvent) => {
      const data = event.clipboardData;
      // Treat a paste with HTML as text, because spreadsheets also put an image of the copied cells on the clipboard.
      const hasFiles = data !== null && data.files.length > 0 && !data.types.includes('text/html');
      receive(event, data, hasFiles);
    };
    const { signal } = controller;
    document.addEventListener('dragover', onDragOver, { signal });
    document.addEventListener('dragleave', () => setOver(false), { signal });
    document.addEventListener('drop', onDrop, { signal });
    document.addEventListener('paste', onPaste, { signal });
    return () => controller.abort();
  }, []);
  return isOver;
}

export function CheckProgress() {
  const { done, of: total } = useGradebook((state) => state.progress) ?? { done: 0, of: 0 };
  return (
    <>
      <p className="lesson-say">
        {total === 0
          ? t('Reading the files.')
          : t('{done} of {total} are checked.', { done, total })}
      </p>
      <progress aria-label={t('Checked (context: hand-ins)')} value={done} max={total || 1} />
    </>
  );
}

function clear(): void {
  clearHandIns();
  forgetReview();
}

export function Inbox() {
  const isOver = useDrops();
  const [text, setText] = useState('');
  const canClear = useGradebook(({ submissions }) => submissions.length > 0);
  const input = useRef<HTMLInputElement>(null);
  const choose = (isFolder: boolean) => {
    input.current?.toggleAttribute('webkitdirectory', isFolder);
    input.current?.click();
  };
  const onChosen = ({ target }: ChangeEvent<HTMLInputElement>) => {
    addSources(sourcesOfFiles(target.files ?? [])).catch(reportFailure);
    target.value = '';
  };
  const check = () => {
    addText(text);
    setText('');
  };
  return (
    <div className="inbox" data-over={isOver || undefined}>
      {/* Typed text gets a Check button, because an on-screen keyboard may paste without firing a paste event. */}
      <textarea
        className="input"
        aria-label={t('Links (context: addresses)')}
        placeholder={t(
          'Paste links here, with any text around them. Or drop files, a folder, a zip, a table or saved mail.',
        )}
        rows={3}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <div className="teach-line">
        {text !== '' && (
          <Button look="primary" onClick={check}>
            {t('Check')}
          </Button>
        )}
        <Button icon="upload" onClick={() => choose(false)}>
          {t('Choose files')}
        </Button>
        <Button icon="upload" onClick={() => choose(true)}>
          {t('Choose a folder')}
        </Button>
        {canClear && (
          <Button look="plain" icon="trash" onClick={clear}>
            {t('Clear')}
          </Button>
        )}
        <input ref={input} type="file" hidden multiple onChange={onChosen} />
      </div>
    </div>
  );
}
