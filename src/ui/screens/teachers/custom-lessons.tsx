// Lists the teacher's custom lessons, exercises and puzzles, which are stored in this browser.

import { useEffect, useState, type ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import { copyPuzzleLink, openPuzzle, savePuzzle } from '../../actions/puzzle-address.ts';
import { Button } from '../../components/button.tsx';
import { lazily } from '../../components/lazy-component.ts';
import { Loading } from '../../components/loading.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { navigate } from '../../navigation/navigate.ts';
import {
  exerciseAddress,
  storedExercises,
  useCustomExercises,
} from '../../state/library/custom-exercises.ts';
import { storedPuzzles } from '../../state/library/custom-puzzles.ts';
import { copy } from '../../platform/copy.ts';
import {
  hasMistake,
  lessonTitle,
  listedLessonTitle,
  removeScene,
  useCustomScenes,
} from '../../state/library/custom-scenes.ts';
import type { CustomLesson } from '../../state/library/stored-scenes.ts';
import { extensionFor } from '../../../scenes/story-text.ts';
import { download } from '../../actions/report-and-save.ts';
import { openScene } from '../../actions/lesson/scene-player.ts';
import { sceneAddress } from '../../actions/lesson/scene-address.ts';
import { checkPersistence, usePersistence } from '../../platform/persistence.ts';
import { showLessonLink } from '../../actions/lesson/share.ts';
import type { PuzzleFile } from '../puzzle-maker/store-draft.ts';
import { RowGroup } from '../course/row-group.tsx';
import { openEditor } from '../../state/library/editor-store.ts';
import { LessonNote } from './lesson-note.tsx';
import { SaveForClass } from './save-for-class-button.tsx';
import {
  isRepeated,
  RowTitle,
  removedWords,
  RowButtons,
  UnreadableRows,
  type ShowFeedback,
} from './list-rows.tsx';
import { canStore, storageFullWords } from '../../platform/web-storage.ts';

const PuzzleEditor = lazily(() => import('../puzzle-maker/puzzle-maker.tsx'), 'PuzzleEditor');

export interface FeedbackMessage {
  readonly words: string;
  readonly undo: (() => void) | undefined;
}

interface Props {
  readonly feedback: FeedbackMessage | null;
  readonly say: ShowFeedback;
  readonly dismiss: () => void;
}

export function CustomLessons({ feedback, say, dismiss }: Props) {
  const { lessons } = useCustomScenes();
  const { granted } = usePersistence();
  useEffect(checkPersistence, []);
  const [isStoring] = useState(canStore);
  const storedWords = [
    t('Your lessons, progress and clusters are stored only in this browser.'),
    granted
      ? t('It has agreed to keep them until you clear this site’s data.')
      : t(
          'It may delete them when space runs low, and Safari does after seven days without a visit. Save what matters as a file.',
        ),
  ];
  const unstoredWords = [
    storageFullWords(),
    t(
      'New lessons and progress last only until you close or reload this tab. Save what matters as a file.',
    ),
  ];
  const about = paragraph(isStoring ? storedWords : unstoredWords);
  return (
    <div className="road-sheet own-lessons">
      <RowGroup icon="book" title={t('Your own lessons')} about={about} footer={<SaveForClass />}>
        {feedback !== null && <FeedbackRow key={feedback.words} {...feedback} dismiss={dismiss} />}
        {lessons.map((lesson) => (
          <CustomLessonRow key={lesson.id} lesson={lesson} say={say} />
        ))}
        <CustomExerciseRows />
        <CustomPuzzleRows />
        <UnreadableRows say={say} />
        <li className="own-none">{t('You have none yet.')}</li>
      </RowGroup>
    </div>
  );
}

/** Scrolls the message into view, because on a phone it may be far from the row that triggered it. */
const reveal = (row: HTMLElement | null): void => row?.scrollIntoView({ block: 'nearest' });

function FeedbackRow({ words, undo, dismiss }: FeedbackMessage & Pick<Props, 'dismiss'>) {
  const onUndo = (): void => {
    undo?.();
    dismiss();
  };
  return (
    <li ref={reveal} className="own-said">
      <p role="status">
        <Ticked>{words}</Ticked>
      </p>
      {undo !== undefined && (
        <Button look="small" icon="undo" onClick={onUndo}>
          {t('Undo')}
        </Button>
      )}
    </li>
  );
}

/** The editor needs more room than a phone has, so there a lesson with a mistake can only be saved or removed. */
function CustomLessonRow({ lesson, say }: { lesson: CustomLesson; say: ShowFeedback }) {
  const { phone } = useScreenKind();
  const { id, text, scene, isStored } = lesson;
  const title = lessonTitle(lesson);
  const name = listedLessonTitle(lesson);
  const edit = (): void => openEditor(lesson);
  const copyLink = (ready: Scene) => (): void => {
    const result = sceneAddress(ready, {});
    return result.ok ? showLessonLink(ready, result.address) : say(result.reason);
  };
  return (
    <li>
      {scene === null && phone ? (
        <span className="own-text">{title}</span>
      ) : (
        <RowTitle
          icon={scene?.challenge ? 'target' : 'book'}
          title={title}
          open={scene === null ? edit : () => openScene(scene)}
        />
      )}
      <LessonNote lesson={lesson} />
      {!isStored && <span className="link-warning">{t('Not stored')}</span>}
      <Button look="bare" icon="console" hint={t('Edit {title}', { title: name })} onClick={edit} />
      <RowButtons
        title={name}
        copyLink={scene === null || hasMistake(lesson) ? undefined : copyLink(scene)}
        save={() => download(text, `${lesson.sharedId ?? id}.${extensionFor(text)}`)}
        remove={() => say(removedWords(name), removeScene(id))}
      />
    </li>
  );
}

function CustomExerciseRows() {
  const exercises = useCustomExercises();
  const titles = exercises.map(({ exercise }) => exercise.title);
  return exercises.map((custom) => {
    const { name, title } = custom.exercise;
    const copyLink = () =>
      copy({
        text: exerciseAddress(custom.exercise, ''),
        title: t('Link to this exercise'),
        link: {},
      });
    return (
      <li key={name}>
        <RowTitle icon="console" title={title} open={() => navigate({ screen: 'rule', name })} />
        <span className="road-item-note">
          {isRepeated(title, titles) ? name : t('Write the rule')}
        </span>
        <RowButtons
          title={title}
          copyLink={() => void copyLink()}
          remove={() => storedExercises.discard(custom)}
        />
      </li>
    );
  });
}

function EditPuzzleButton({ file }: { readonly file: PuzzleFile }): ReactNode {
  const [edited, edit] = useState<PuzzleFile | null>(null);
  const close = (): void => edit(null);
  return (
    <>
      <Button
        look="bare"
        icon="console"
        hint={t('Edit {title}', { title: puzzleTitle(file.puzzle) })}
        onClick={() => edit(file)}
      />
      {edited !== null && (
        <Loading onClose={close}>
          <PuzzleEditor file={edited} onClose={close} />
        </Loading>
      )}
    </>
  );
}

function CustomPuzzleRows() {
  const { entries } = storedPuzzles.use();
  const titles = entries.map(({ value }) => puzzleTitle(value.puzzle));
  return entries.map(({ value: custom }) => {
    const { puzzle, text } = custom;
    const title = puzzleTitle(puzzle);
    return (
      <li key={puzzle.id}>
        <RowTitle icon="lock" title={title} open={() => openPuzzle(puzzle)} />
        <span className="road-item-note">
          {isRepeated(title, titles) ? puzzle.id : t('Puzzle')}
        </span>
        <EditPuzzleButton file={custom} />
        <RowButtons
          title={title}
          copyLink={() => copyPuzzleLink(puzzle)}
          save={() => savePuzzle(puzzle, text)}
          remove={() => storedPuzzles.discard(custom)}
        />
      </li>
    );
  });
}
