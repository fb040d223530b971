// Lessons of one's own: from a file or a link, or made of what the visitor did. They are kept in this browser.

import { useEffect, useState } from 'react';
import { sceneOfRun } from '../../../browser/page/replays.ts';
import { isHandInFile } from '../../../grading/hand-in.ts';
import { readRecording } from '../../../lab/recording/recording-format.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { Button } from '../../kit/button.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import type { Done } from '../../../browser/protocol/session-types.ts';
import { navigate } from '../../navigation/navigate.ts';
import { askForFile } from '../../platform/file-text.ts';
import { keepSceneText, readRun } from '../../player/open-address.ts';
import {
  exerciseAddress,
  keepExercise,
  removeExercise,
  useOwnExercises,
} from '../../player/own-exercises.ts';
import { copy } from '../../platform/copy.ts';
import { freeSceneId, keepScene, removeScene, useOwnScenes } from '../../player/own-scenes.ts';
import { saveScene, sceneText } from '../../player/scene-file.ts';
import { openHandIn, openScene } from '../../player/scene-player.ts';
import { sceneAddress } from '../../player/scene-address.ts';
import { useSession, useSessionState } from '../../world/live.ts';
import { checkPersistence, usePersistence } from '../../platform/persistence.ts';
import { showLessonLink } from '../../controls/share.tsx';
import { openEditor } from './editor-store.ts';
import { DraftRows, SaveAndRemove, UnreadableRows, type Say } from './stored-rows.tsx';

export function OwnLessons() {
  const { scenes, unstored } = useOwnScenes();
  const hasCluster = useSessionState().phase.name === 'running';
  const session = useSession();
  const { phone } = useScreenKind();
  const [said, setSaid] = useState<{ words: string; undo?: () => void } | null>(null);
  const say = (words: string, undo?: () => void) => setSaid({ words, ...(undo && { undo }) });
  const openFile = async () => {
    const file = await askForFile('.yaml,.yml,.json,.txt', (name, reason) =>
      say(`Loom could not open ${name}. ${reason}`),
    );
    if (file === null) return;
    const opened = await openText(file.text);
    if (!opened.ok) say(`Loom could not open ${file.name}. ${opened.reason}`);
  };
  const openExercise = async () => {
    const refused = (name: string, reason: string) => say(`Loom could not open ${name}. ${reason}`);
    const file = await askForFile('.yaml,.yml,.json', refused);
    if (file === null) return;
    const kept = keepExercise(file.text);
    if (kept.ok) navigate({ screen: 'rule', name: kept.exercise.name });
    else refused(file.name, kept.reason);
  };
  const saveRun = async () => {
    say('Replaying what you did.');
    const read = readRecording(await session.exportRecording());
    if (!read.ok) return say(read.reason);
    const name = session.state().cluster?.name ?? 'my cluster';
    const title = `What I did in ${name}`.slice(0, 80);
    const made = await sceneOfRun(read.recording, { id: 'my-run', title });
    if (!made.ok) return say(made.reason);
    // The id is chosen only now, because another tab may have taken one during the replay.
    const kept = keepScene({ ...made.scene, id: freeSceneId('my-run') });
    if (useOwnScenes.getState().unstored.some(({ id }) => id === kept.id)) return setSaid(null);
    return say('Saved. Each thing that you did is a step. To change the sentences, save its file.');
  };
  return (
    <section className="course-more own-lessons" aria-label="Your own lessons">
      <h2>Your own lessons</h2>
      <ul>
        {scenes.map((scene) => (
          <OwnLesson key={scene.id} scene={scene} stored={!unstored.includes(scene)} say={say} />
        ))}
        <OwnExercises />
        <DraftRows edit={phone ? null : openEditor} say={say} />
        <UnreadableRows say={say} />
      </ul>
      {!phone && (
        <Button icon="console" onClick={() => openEditor()}>
          Write a lesson
        </Button>
      )}
      <Button icon="upload" onClick={() => void openFile()}>
        Open a lesson from a file
      </Button>
      <Button icon="upload" onClick={() => void openExercise()}>
        Open a rule exercise
      </Button>
      <Button icon="add" disabled={!hasCluster} onClick={() => void saveRun()}>
        Save what I did as a lesson
      </Button>
      {said !== null && (
        <p role="status">
          {said.words}{' '}
          {said.undo !== undefined && (
            <Button
              look="small"
              icon="undo"
              onClick={() => {
                said.undo?.();
                setSaid(null);
              }}
            >
              Undo
            </Button>
          )}
        </p>
      )}
      <Persistence />
    </section>
  );
}

function Persistence() {
  const { granted } = usePersistence();
  useEffect(checkPersistence, []);
  return (
    <p>
      Your lessons, progress and clusters are stored only in this browser.{' '}
      {granted
        ? 'It has agreed to keep them until you clear this site’s data.'
        : 'It may delete them when space runs low, and Safari does after seven days without a visit. Save what matters as a file.'}
    </p>
  );
}

/** Opens a lesson's file, or a hand-in's. */
async function openText(text: string): Promise<Done> {
  if (isHandInFile(text)) {
    const run = readRun(text);
    if (run.ok) openHandIn(run.scene, run.handIn);
    return run;
  }
  const kept = await keepSceneText(text);
  if (kept.ok) openScene(kept.scene);
  return kept;
}

interface OwnLessonProps {
  readonly scene: Scene;
  readonly stored: boolean;
  readonly say: Say;
}

function OwnLesson({ scene, stored, say }: OwnLessonProps) {
  const { id, title } = scene;
  const copy = () => {
    const made = sceneAddress(scene, {});
    return made.ok ? showLessonLink(scene, made.address) : say(made.reason);
  };
  const edit = async () => openEditor(await sceneText(scene));
  return (
    <li>
      <button type="button" className="lesson-link" onClick={() => openScene(scene)}>
        {title}
      </button>
      <Button look="bare" icon="console" hint={`Edit ${title}`} onClick={() => void edit()} />
      <Button look="bare" icon="link" hint={`Copy a link to ${title}`} onClick={copy} />
      <SaveAndRemove
        name={title}
        save={() => saveScene(scene)}
        remove={() => removeScene(id)}
        say={say}
      />
      {!stored && <span className="own-text link-warning">Not stored</span>}
    </li>
  );
}

function OwnExercises() {
  return useOwnExercises().map((own) => {
    const { name, title } = own.exercise;
    const copyLink = () =>
      copy({ text: exerciseAddress(own.exercise, ''), title: 'Link to this exercise', link: {} });
    return (
      <li key={name}>
        <button
          type="button"
          className="lesson-link"
          onClick={() => navigate({ screen: 'rule', name })}
        >
          Write the rule: {title}
        </button>
        <Button
          look="bare"
          icon="link"
          hint={`Copy a link to ${title}`}
          onClick={() => void copyLink()}
        />
        <Button
          look="bare"
          icon="trash"
          hint={`Remove ${title}`}
          onClick={() => removeExercise(own)}
        />
      </li>
    );
  });
}
