// Writing a lesson beside the cluster that plays it.

import type { EditorView } from '@codemirror/view';
import { useCallback, useEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { guessingProblems } from '../../../scenes/guessing.ts';
import { examineDraft } from '../../../scenes/draft-mistakes.ts';
import { onLines, readSceneText } from '../../../scenes/scene-text.ts';
import { typosOf } from '../../../scenes/scene-typos.ts';
import guide from '../../../manual/writing-lessons.md?raw';
import { Button } from '../../components/button.tsx';
import { navigate, openHelp, replaceRoute } from '../../navigation/navigate.ts';
import { showNotice } from '../../platform/notices.ts';
import { keepScene } from '../../state/library/own-scenes.ts';
import { offerFile } from '../../actions/say-done.ts';
import { playScene } from '../../actions/lesson/scene-player.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useLive } from '../../state/cluster/live.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { CopyLesson } from './copy-lesson.tsx';
import { chooseDraft, useEditor, writeLesson } from '../../state/library/editor-store.ts';
import { newYamlEditor, showWrong, type Wrong } from '../../components/yaml-editor.ts';
import { sceneCompletions } from '../../../scenes/scene-completions.ts';
import { translationProblems } from '../../../scenes/scene-translations.ts';
import { postpone } from '../../clock/timers.ts';
import type { Cancel } from '../../clock/wall-clock.ts';

/** The guide's example is where one begins. */
// Untranslated: This is the source of a lesson.
const EXAMPLE = /```yaml[^\n]*\n(format: .*?)```/s.exec(guide)?.[1] ?? 'format: loom/1\n';

/** After the last key, so that nobody is corrected in the middle of a word. */
const PATIENCE_MS = 500;

/** A lesson that is playing stays on screen. */
function close(): void {
  const { scene } = useScene.getState();
  if (scene === null) navigate({ screen: 'teachers' });
  else replaceRoute({ screen: 'scene', source: scene.id });
}

/** A lesson without mistakes also joins the author's own lessons, as it does when it is played. */
function save(): void {
  const text = useEditor.getState().text ?? EXAMPLE;
  offerFile(text, 'lesson.yaml');
  const read = readSceneText(text);
  if (read.ok) keepScene(read.scene);
  else
    showNotice({
      topic: 'lesson',
      text: t('This lesson has a mistake, so it stays a draft, which you cannot give to a class.'),
    });
}

export function LessonEditor(): ReactNode {
  const [isCopying, setCopying] = useState(false);
  // Each text gets an editor of its own, so that Undo cannot turn one draft into another.
  const [copies, setCopies] = useState(0);
  const edit = (text: string): void => {
    chooseDraft(text);
    setCopies(copies + 1);
  };
  return (
    <>
      <DraftEditor key={copies} copyLesson={() => setCopying(true)} />
      {isCopying && <CopyLesson close={() => setCopying(false)} edit={edit} />}
    </>
  );
}

function DraftEditor({ copyLesson }: { readonly copyLesson: () => void }): ReactNode {
  const { source } = useLive();
  const place = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const [wrong, setWrong] = useState<readonly Wrong[]>([]);
  const failure = useScene((state) => state.failure);
  const play = useCallback(() => {
    if (view.current === null) return;
    const text = view.current.state.doc.toString();
    const found = wrongIn(text);
    setWrong(found);
    if (found.some(isMistake)) return;
    const { main } = view.current.state.selection;
    const read = readSceneText(text);
    if (read.ok)
      playScene(keepScene(read.scene), { step: stepAt(text, main.head) }).catch(reportFailure);
  }, []);
  useEffect(() => {
    if (place.current === null) return undefined;
    let cancel: Cancel | undefined;
    const checkSoon = (): void => {
      cancel?.();
      cancel = postpone(PATIENCE_MS, () => setWrong(wrongIn(editor.state.doc.toString())));
    };
    chooseDraft();
    const text = useEditor.getState().text ?? EXAMPLE;
    const editor = newYamlEditor(place.current, text, {
      label: t('Lesson'),
      complete: (typed, cursor) => sceneCompletions(typed, cursor, source.world),
      play,
      changed: (now) => {
        writeLesson(now);
        checkSoon();
      },
    });
    view.current = editor;
    setWrong(wrongIn(text));
    // Playing a step shows which of its options is right.
    const stop = useScene.subscribe(({ steps }, before) => {
      if (steps !== before.steps) checkSoon();
    });
    return () => {
      stop();
      cancel?.();
      editor.destroy();
    };
  }, [source, play]);
  useEffect(() => {
    if (view.current === null) return;
    const text = view.current.state.doc.toString();
    const failed = failure === null ? null : { ...failure, line: lineOf(text, failure) };
    const message =
      failed &&
      [
        failed.reason,
        ...failed.values.map(({ text: part, value }) =>
          t('{text} is {value}.', { text: part, value }),
        ),
      ].join(' ');
    const played =
      failed && message && !wrong.some(isMistake) ? [{ line: failed.line, message }] : [];
    showWrong(view.current, [...wrong, ...played]);
  }, [wrong, failure]);
  return (
    <section className="editor" aria-label={t('Write a lesson')}>
      <div className="editor-bar">
        <Button look="primary" icon="play" aria-keyshortcuts="Control+Enter" onClick={play}>
          {t('Play up to the cursor')}
        </Button>
        <Button icon="download" onClick={save}>
          {t('Save')}
        </Button>
        <Button look="plain" icon="help" onClick={() => openHelp('writing-lessons.md')}>
          {t('Guide')}
        </Button>
        <Button look="bare" icon="close" hint={t('Close the editor')} onClick={close} />
      </div>
      <div className="editor-text" ref={place} />
      <div className="editor-said">
        <p role="status">{statusOf(wrong)}</p>
        <Button look="small" icon="book" onClick={copyLesson}>
          {t('Copy a built-in lesson')}
        </Button>
      </div>
    </section>
  );
}

/** A lesson with mistakes gets those, and any other its warnings. */
function wrongIn(text: string): Wrong[] {
  const read = readSceneText(text);
  if (!read.ok) return [...examineDraft(text, read).mistakes];
  const { scene } = read;
  const { scene: playing, steps } = useScene.getState();
  const clues = guessingProblems(scene, playing?.id === scene.id ? steps : []);
  return [
    ...(read.cuts ?? []),
    ...onLines([...typosOf(scene), ...translationProblems(scene), ...clues], text),
  ]
    .toSorted((a, b) => a.line - b.line)
    .map((each) => ({ ...each, isWarning: true }));
}

const isMistake = ({ isWarning }: Wrong): boolean => isWarning !== true;

function statusOf(wrong: readonly Wrong[]): string {
  const [first] = wrong;
  if (first === undefined) return t('No mistakes. Press Ctrl Enter to play.');
  if (isMistake(first))
    return t(
      '{count, plural, one {Line {line} has a mistake.} other {# mistakes, from line {line} on.}}',
      { count: wrong.length, line: first.line },
    );
  return t(
    '{count, plural, one {# warning} other {# warnings}}, from line {line} on. Press Ctrl Enter to play anyway.',
    { count: wrong.length, line: first.line },
  );
}

/** How many steps begin before the cursor; at least one. */
function stepAt(text: string, cursor: number): number {
  const script = text.indexOf('\nscript:');
  const indent = /\n( *)- id:/.exec(text.slice(script))?.[1] ?? '';
  // Untranslated: This is a field of a lesson's source.
  const steps = text.slice(script, cursor).split(`\n${indent}- id:`).length - 1;
  return Math.max(1, steps);
}

/** Where a step's field is: the first line of the step if it cannot be found. */
function lineOf(text: string, { id, place }: { id: string | null; place: string }): number {
  // Untranslated: This is a field of a lesson's source.
  const step = Math.max(0, text.indexOf(`- id: ${id}`));
  const field = text.indexOf(`${/^\w+/.exec(place)?.[0]}:`, step);
  return text.slice(0, field < 0 ? step : field).split('\n').length;
}
