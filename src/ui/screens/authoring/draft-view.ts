// Manages the lesson draft's text editor. The editor is kept after its screen closes, so that the cursor and undo history
// are still there when the author returns from presenting.

import { EditorView } from '@codemirror/view';
import { t } from '../../../language/translate.ts';
import guide from '../../../manual/writing-lessons.md?raw';
import { newWorld } from '../../../projections/state/world.ts';
import { sceneCompletions } from '../../../scenes/scene-completions.ts';
import { SCENE_FORMAT } from '../../../scenes/scene-format.ts';
import { shownThread } from '../../actions/lesson/scene-threads.ts';
import { newYamlEditor, showProblems } from '../../components/yaml-editor.ts';
import { resumeLesson, useEditor, writeLesson } from '../../state/library/editor-store.ts';
import { playToCursor, previewDraft, draftStatusOf } from './draft-actions.ts';
import { checkSoon, useDraftStatus } from './draft-status.ts';

/** A new author starts with the example from the manual. */
// Untranslated: this is the source of a lesson.
const EXAMPLE = /```yaml[^\n]*\n(format: .*?)```/s.exec(guide)?.[1] ?? `format: ${SCENE_FORMAT}\n`;

let cached: { readonly view: EditorView; readonly opened: number; readonly label: string } | null =
  null;

useDraftStatus.subscribe(({ problems }, before) => {
  if (cached !== null && problems !== before.problems) showProblems(cached.view, problems);
});

/** Puts the open draft into `parent`, checks it, and shows its preview. */
export function showDraft(parent: HTMLElement): EditorView {
  resumeLesson();
  const { text, opened } = useEditor.getState();
  const label = t('Lesson');
  const isOtherDraft = cached?.opened !== opened;
  // Each draft gets its own editor, so that Undo cannot turn one draft into another.
  if (cached === null || isOtherDraft || cached.label !== label) {
    cached?.view.destroy();
    cached = { view: newView(parent, text ?? EXAMPLE, label), opened, label };
    // Check the text again, because the existing error messages may be in another language.
    checkSoon(text ?? EXAMPLE);
  }
  const { view } = cached;
  parent.append(view.dom);
  view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main, { y: 'center' }) });
  showProblems(view, draftStatusOf(view).problems);
  if (isOtherDraft || shownThread() === null) previewDraft(view);
  return view;
}

function newView(parent: HTMLElement, text: string, label: string): EditorView {
  const view: EditorView = newYamlEditor(parent, text, {
    label,
    complete: (typed, cursor) =>
      sceneCompletions(typed, cursor, shownThread()?.source.world ?? newWorld()),
    play: () => playToCursor(view),
    changed: (edited) => {
      writeLesson(edited);
      checkSoon(edited);
    },
  });
  return view;
}
