// Lists the teacher's custom lessons, exercises and puzzles, which are stored in this browser.

import { useEffect, useState } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { Button } from '../../components/button.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { Ticked } from '../../components/ticked.tsx';
import { navigate } from '../../navigation/navigate.ts';
import {
  exerciseAddress,
  removeExercise,
  useOwnExercises,
} from '../../state/library/own-exercises.ts';
import { copy } from '../../platform/copy.ts';
import { removeScene, useOwnScenes } from '../../state/library/own-scenes.ts';
import { saveScene, sceneText } from '../../actions/lesson/scene-file.ts';
import { openScene } from '../../actions/lesson/scene-player.ts';
import { sceneAddress } from '../../actions/lesson/scene-address.ts';
import { checkPersistence, usePersistence } from '../../platform/persistence.ts';
import { showLessonLink } from '../../actions/lesson/share.ts';
import { Rows } from '../course/rows.tsx';
import { openEditor } from '../../state/library/editor-store.ts';
import { OwnPuzzles } from './own-puzzle-rows.tsx';
import { SaveForClass } from './save-for-class.tsx';
import {
  DraftRows,
  OwnTitle,
  removedWords,
  RowButtons,
  UnreadableRows,
  type Say,
} from './stored-rows.tsx';
import { canStore, noRoomWords } from '../../platform/memory.ts';

export interface Said {
  readonly words: string;
  readonly undo: (() => void) | undefined;
}

interface Props {
  readonly said: Said | null;
  readonly say: Say;
  readonly forget: () => void;
}

export function OwnLessons({ said, say, forget }: Props) {
  const { scenes, unstored } = useOwnScenes();
  const { phone } = useScreenKind();
  const { granted } = usePersistence();
  useEffect(checkPersistence, []);
  const [isStoring] = useState(canStore);
  const kept = [
    t('Your lessons, progress and clusters are stored only in this browser.'),
    granted
      ? t('It has agreed to keep them until you clear this site’s data.')
      : t(
          'It may delete them when space runs low, and Safari does after seven days without a visit. Save what matters as a file.',
        ),
  ];
  const lost = [
    noRoomWords(),
    t(
      'New lessons and progress last only until you close or reload this tab. Save what matters as a file.',
    ),
  ];
  const about = paragraph(isStoring ? kept : lost);
  return (
    <div className="road-sheet own-lessons">
      <Rows icon="book" title={t('Your own lessons')} about={about} footer={<SaveForClass />}>
        {said !== null && <SaidRow key={said.words} said={said} forget={forget} />}
        {scenes.map((scene) => (
          <OwnLesson key={scene.id} scene={scene} stored={!unstored.includes(scene)} say={say} />
        ))}
        <OwnExercises />
        <OwnPuzzles />
        <DraftRows edit={phone ? null : openEditor} say={say} />
        <UnreadableRows say={say} />
        <li className="own-none">{t('You have none yet.')}</li>
      </Rows>
    </div>
  );
}

/** On a phone, the row that triggered the message may be a full screen away from it. */
const reveal = (row: HTMLElement | null): void => row?.scrollIntoView({ block: 'nearest' });

function SaidRow({ said: { words, undo }, forget }: { said: Said; forget: () => void }) {
  const takeBack = (): void => {
    undo?.();
    forget();
  };
  return (
    <li ref={reveal} className="own-said">
      <p role="status">
        <Ticked>{words}</Ticked>
      </p>
      {undo !== undefined && (
        <Button look="small" icon="undo" onClick={takeBack}>
          {t('Undo')}
        </Button>
      )}
    </li>
  );
}

interface OwnLessonProps {
  readonly scene: Scene;
  readonly stored: boolean;
  readonly say: Say;
}

function OwnLesson({ scene, stored, say }: OwnLessonProps) {
  const { id } = scene;
  const title = sceneTitle(scene);
  const copyLink = () => {
    const made = sceneAddress(scene, {});
    return made.ok ? showLessonLink(scene, made.address) : say(made.reason);
  };
  const edit = async () => openEditor(await sceneText(scene));
  return (
    <li>
      <OwnTitle
        icon={scene.challenge === null ? 'book' : 'target'}
        title={title}
        open={() => openScene(scene)}
      />
      {!stored && <span className="link-warning">{t('Not stored')}</span>}
      <Button
        look="bare"
        icon="console"
        hint={t('Edit {title}', { title })}
        onClick={() => void edit()}
      />
      <RowButtons
        title={title}
        copyLink={copyLink}
        save={() => saveScene(scene)}
        remove={() => say(removedWords(title), removeScene(id))}
      />
    </li>
  );
}

function OwnExercises() {
  return useOwnExercises().map((own) => {
    const { name, title } = own.exercise;
    const copyLink = () =>
      copy({
        text: exerciseAddress(own.exercise, ''),
        title: t('Link to this exercise'),
        link: {},
      });
    return (
      <li key={name}>
        <OwnTitle icon="console" title={title} open={() => navigate({ screen: 'rule', name })} />
        <span className="road-item-note">{t('Write the rule')}</span>
        <RowButtons
          title={title}
          copyLink={() => void copyLink()}
          remove={() => removeExercise(own)}
        />
      </li>
    );
  });
}
