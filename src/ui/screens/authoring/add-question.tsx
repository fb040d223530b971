// The lesson editor's “Add a question” button and dialog. It plays the lesson in another thread to find questions.

import type { EditorView } from '@codemirror/view';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { questionsFor } from '../../../browser/page/replays.ts';
import { t } from '../../../language/translate.ts';
import type { StepSuggestions } from '../../../scenes/questions/suggest-questions.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import { useScene } from '../../state/lesson/scene-store.ts';
import { addQuestion, askToFix, draftStatusOf, stepAtCursor } from './draft-actions.ts';
import { QuestionPicker, type PickerProps } from './question-picker.tsx';

const SEARCH_MS = 20_000;

type Request = Pick<PickerProps, 'scene' | 'near'>;

export function AddQuestion({ view }: { readonly view: EditorView }): ReactNode {
  const [request, setRequest] = useState<Request | null>(null);
  const hasAdded = useRef(false);
  const open = (): void => {
    const { scene } = draftStatusOf(view);
    hasAdded.current = false;
    if (scene === null) return askToFix(view);
    setRequest({ scene, near: [stepAtCursor(view) - 1, useScene.getState().steps.length - 1] });
  };
  const choose: PickerProps['choose'] = (index, suggestion) => {
    hasAdded.current = true;
    setRequest(null);
    addQuestion(view, index, suggestion);
  };
  return (
    <>
      <Button icon="add" onClick={open}>
        {t('Add a question')}
      </Button>
      {request !== null && (
        <Modal
          className="add-question"
          title={t('Add a question')}
          about={t('Your class makes a prediction, and then the step plays and shows the answer.')}
          onClose={() => setRequest(null)}
          // Focus the editor after adding a question, so that the author can reword or undo it right away.
          onCloseAutoFocus={() => hasAdded.current && view.focus()}
        >
          <Search {...request} choose={choose} />
        </Modal>
      )}
    </>
  );
}

function useSuggestions(scene: Scene): readonly StepSuggestions[] | Error | null {
  const [found, setFound] = useState<readonly StepSuggestions[] | Error | null>(null);
  useEffect(() => {
    const search = new AbortController();
    questionsFor(scene, SEARCH_MS, search.signal).then(setFound, setFound);
    return () => search.abort();
  }, [scene]);
  return found;
}

function Search(props: Omit<PickerProps, 'steps'>): ReactNode {
  const steps = useSuggestions(props.scene);
  if (steps === null) return <Note>{t('Playing the lesson to find questions…')}</Note>;
  if (steps instanceof Error)
    return <Note>{t('Loom could not play the lesson: {reason}', { reason: steps.message })}</Note>;
  const isComplete = steps.length === props.scene.script.length;
  const hasQuestions = steps.some(({ questions }) => questions.length > 0);
  return (
    <>
      {hasQuestions && <QuestionPicker {...props} steps={steps} />}
      {!hasQuestions && isComplete && (
        <Note>
          {t(
            'Loom found nothing more to ask. Add a step in which something happens, such as a write or a failure. The first step cannot ask, and each later one can ask once.',
          )}
        </Note>
      )}
      {!isComplete && (
        <Note>
          {t('Step {step} fails or takes too long, so there are no questions from there on.', {
            step: steps.length + 1,
          })}
        </Note>
      )}
    </>
  );
}

const Note = ({ children }: { readonly children: string }): ReactNode => (
  <p className="add-question-note" role="status">
    {children}
  </p>
);
