// Implements the lesson editor's buttons: preview, play, add a question, present, save and close.

import { isolateHistory } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { t } from '../../../language/translate.ts';
import { stepAt } from '../../../scenes/draft-steps.ts';
import { addSuggestion } from '../../../scenes/questions/add-suggestion.ts';
import type { QuestionSuggestion } from '../../../scenes/questions/suggest-questions.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { extensionFor, storyStepAt, yamlOfStory } from '../../../scenes/story-text.ts';
import { openScene, playScene } from '../../actions/lesson/scene-player.ts';
import { startPresenting } from '../../actions/lesson/presentation.ts';
import { download } from '../../actions/report-and-save.ts';
import { navigate, replaceRoute, revisit, useNavigation } from '../../navigation/navigate.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import { closeNotice, showNotice } from '../../platform/notices.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { withCustomId } from '../../state/library/custom-scenes.ts';
import { editedScene, keepId, keepLesson } from '../../state/library/editor-store.ts';
import { idIn, NO_ID } from '../../state/library/lesson-version.ts';
import { isSameScene } from '../../state/library/stored-scenes.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { checkNow, mistakesOf, type DraftStatus } from './draft-status.ts';

export const draftStatusOf = (view: EditorView): DraftStatus => checkNow(view.state.doc.toString());

export function stepAtCursor({ state: { doc, selection } }: EditorView): number {
  const { head } = selection.main;
  return storyStepAt(doc.toString(), doc.lineAt(head).number) ?? stepAt(doc.toString(), head);
}

const centered = (at: number) => ({
  selection: { anchor: at },
  effects: EditorView.scrollIntoView(at, { y: 'center' }),
});

/** Moves the cursor to the first mistake, or else to the first warning. */
export function showMistake(view: EditorView): void {
  const status = draftStatusOf(view);
  const { doc } = view.state;
  const line = (mistakesOf(status)[0] ?? status.problems[0])?.line ?? 1;
  view.dispatch(centered(doc.line(Math.min(line, doc.lines)).to));
  view.focus();
}

const TOPIC = 'editor';

const notify = (text: string): void => showNotice({ topic: TOPIC, text });

/** Shows the first mistake when the author presses a button that needs an error-free lesson. */
export function askToFix(view: EditorView): void {
  showMistake(view);
  notify(t('Fix the lesson’s mistake first. The cursor is on its line.'));
}

export function previewDraft(view: EditorView, place: SceneAnchor = {}): void {
  const { scene } = draftStatusOf(view);
  if (scene !== null) playScene(withCustomId(scene), place).catch(reportFailure);
}

/** The lesson that the author last asked to play, as opposed to a preview. */
let played: Scene | null = null;

export function playToCursor(view: EditorView): void {
  const { scene } = draftStatusOf(view);
  if (scene === null) return askToFix(view);
  keepLesson(view.state.doc.toString());
  played = withCustomId(scene);
  playScene(played, { step: stepAtCursor(view) }, { isReadingStep: true }).catch(reportFailure);
}

/** Adds a question to the step at `index` as a single undoable edit, and shows it in the preview. */
export function addQuestion(view: EditorView, index: number, suggestion: QuestionSuggestion): void {
  const earlierSteps = draftStatusOf(view).scene?.script.slice(0, index) ?? [];
  const yaml = yamlOfStory(view.state.doc.toString());
  if (yaml !== null) {
    view.dispatch({
      changes: { from: 0, to: view.state.doc.length, insert: yaml },
      annotations: isolateHistory.of('full'),
    });
    notify(t('A script cannot ask, so it is now a lesson in YAML. Undo brings the script back.'));
  }
  const changes = addSuggestion(view.state.doc.toString(), index, suggestion);
  if (changes === null)
    return notify(
      t(
        'Loom could not add the question to this text. Replace any curly quotes with straight ones, or shorten the lesson.',
      ),
    );
  // `changes` first rewords earlier steps that could give the answer away. The cursor goes to the edit after those.
  const rewordedFields = (suggestion.earlier ?? []).flatMap(({ wording }) => Object.keys(wording));
  const { from } = changes[rewordedFields.length] ?? { from: 0 };
  view.dispatch({
    changes,
    annotations: isolateHistory.of('full'),
    ...centered(view.state.changes(changes).mapPos(from, 1)),
  });
  previewDraft(view, { question: earlierSteps.filter(({ ask }) => ask !== null).length + 1 });
}

/** Presents the draft in its own browser history entry, so that a reload keeps the position. */
export function present(view: EditorView): void {
  const { scene, phase } = draftStatusOf(view);
  if (scene === null || phase === 'fails') return askToFix(view);
  // The editor's notices are not meant for the audience.
  closeNotice(TOPIC);
  const editorNavigation = useNavigation.getState();
  keepLesson(view.state.doc.toString());
  // Drop the lesson's challenge, which presentation mode cannot show.
  openScene({ ...withCustomId(scene), challenge: null });
  startPresenting();
  const presentationVisit = useNavigation.getState().visit;
  const stop = useNavigation.subscribe(({ route, visit }) => {
    if (visit === presentationVisit && route.present === true) return;
    stop();
    if (visit === presentationVisit) revisit(editorNavigation);
  });
}

/** Downloads the text as a file. */
export function save(view: EditorView): void {
  const text = view.state.doc.toString();
  keepLesson(text);
  keepId();
  download(text, `${idIn(text) ?? NO_ID}.${extensionFor(text)}`);
  const status = draftStatusOf(view);
  if (status.scene === null || mistakesOf(status).length > 0)
    return notify(t('This lesson has a mistake. Fix it before you give it to a class.'));
  if (status.phase !== 'plays')
    notify(
      t(
        'You saved this lesson before Loom had finished checking it. Make sure that it plays before you give it to a class.',
      ),
    );
}

/** Closes the editor. If the author has played the lesson since its last change, it stays on screen. */
export function closeEditor(): void {
  const { scene } = useScene.getState();
  const edited = scene !== null && scene === played ? editedScene(scene) : null;
  if (scene !== null && edited?.ok === true && isSameScene(edited.scene, scene))
    replaceRoute({ screen: 'scene', source: scene.id });
  else navigate({ screen: 'teachers' });
}
