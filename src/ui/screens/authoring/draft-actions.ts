// Implements the lesson editor's buttons: preview, play, add a question, present, save and close.

import { isolateHistory } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { t } from '../../../language/translate.ts';
import { stepAt } from '../../../scenes/draft-steps.ts';
import { addSuggestion } from '../../../scenes/questions/add-suggestion.ts';
import type { QuestionSuggestion } from '../../../scenes/questions/suggest-questions.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { openScene, playScene } from '../../actions/lesson/scene-player.ts';
import { startPresenting } from '../../actions/lesson/presentation.ts';
import { saveDraft } from '../../actions/lesson/scene-file.ts';
import { navigate, replaceRoute, revisit, useNavigation } from '../../navigation/navigate.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import { closeNotice, showNotice } from '../../platform/notices.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { storeScene, withCustomId } from '../../state/library/custom-scenes.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { checkNow, mistakesOf, type DraftStatus } from './draft-status.ts';

export const draftStatusOf = (view: EditorView): DraftStatus => checkNow(view.state.doc.toString());

export const stepAtCursor = ({ state }: EditorView): number =>
  stepAt(state.doc.toString(), state.selection.main.head);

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

/** Plays the draft without storing it, so that opening an old draft cannot overwrite a newer lesson with the same id. */
export function previewDraft(view: EditorView, place: SceneAnchor = {}): void {
  const { scene } = draftStatusOf(view);
  if (scene !== null) playScene(withCustomId(scene), place).catch(reportFailure);
}

/** The lesson that the author last asked to play. Unlike a preview, it is stored. */
let played: Scene | null = null;

export function playToCursor(view: EditorView): void {
  const { scene } = draftStatusOf(view);
  if (scene === null) return askToFix(view);
  played = storeScene(scene);
  playScene(played, { step: stepAtCursor(view) }, { isReadingStep: true }).catch(reportFailure);
}

/** Adds a question to the step at `index` as a single undoable edit, and shows it in the preview. */
export function addQuestion(view: EditorView, index: number, suggestion: QuestionSuggestion): void {
  const earlierSteps = draftStatusOf(view).scene?.script.slice(0, index) ?? [];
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
  // Drop the lesson's challenge, which presentation mode cannot show.
  openScene({ ...storeScene(scene), challenge: null });
  startPresenting();
  const presentationVisit = useNavigation.getState().visit;
  const stop = useNavigation.subscribe(({ route, visit }) => {
    if (visit === presentationVisit && route.present === true) return;
    stop();
    if (visit === presentationVisit) revisit(editorNavigation);
  });
}

/** Downloads the text as a file. Unless it has a known mistake, it is also added to the author's custom lessons. */
export function save(view: EditorView): void {
  saveDraft(view.state.doc.toString());
  const status = draftStatusOf(view);
  if (status.scene === null || mistakesOf(status).length > 0)
    return notify(
      t('This lesson has a mistake, so it stays a draft, which you cannot give to a class.'),
    );
  if (status.phase !== 'plays')
    notify(
      t(
        'You saved this lesson before Loom had finished checking it. Make sure that it plays before you give it to a class.',
      ),
    );
  storeScene(status.scene);
}

/** Closes the editor. If the author has played the lesson, it stays on screen. */
export function closeEditor(): void {
  const { scene } = useScene.getState();
  if (scene !== null && scene === played) replaceRoute({ screen: 'scene', source: scene.id });
  else navigate({ screen: 'teachers' });
}
