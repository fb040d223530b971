// Lessons of one's own: from a file or a link, or made of what the visitor did. They are kept in this browser.

import { useState } from 'react';
import { sceneOfRun } from '../../browser/replays.ts';
import { isHandInFile } from '../../lab/hand-in.ts';
import { readRecording } from '../../lab/recording-format.ts';
import type { Scene } from '../../lab/scene-format.ts';
import { Button } from '../chart/button.tsx';
import { useScreenKind } from '../chart/use-size.ts';
import { askForFile, offerFile } from '../clusters/say-done.ts';
import { openRun } from '../scenes/open-address.ts';
import { keepScene, removeScene, useOwnScenes } from '../scenes/own-scenes.ts';
import { openSceneNamed, openSceneText } from '../scenes/scene-player.ts';
import { sceneAddress } from '../scenes/scene-address.ts';
import { useSession } from '../session/live.ts';
import { setViewer } from '../session/viewer-store.ts';
import { showLessonLink } from '../shell/share.tsx';
import { openEditor } from './editor-store.ts';
import './teach.css';

export function OwnLessons() {
  const { scenes, stored } = useOwnScenes();
  const session = useSession();
  const { phone } = useScreenKind();
  const [said, setSaid] = useState<{ words: string; undo?: () => void } | null>(null);
  const say = (words: string, undo?: () => void) => setSaid({ words, ...(undo && { undo }) });
  const openFile = async () => {
    const file = await askForFile('.yaml,.yml,.json', (name, reason) =>
      say(`Loom could not open ${name}. ${reason}`),
    );
    if (file === null) return;
    const opened = isHandInFile(file.text) ? openRun(file.text) : await openSceneText(file.text);
    if (!opened.ok) say(`Loom could not open ${file.name}. ${opened.reason}`);
  };
  const saveRun = async () => {
    say('Replaying what you did.');
    const read = readRecording(await session.exportRecording());
    if (!read.ok) return say(read.reason);
    const name = session.state().cluster?.name ?? 'my cluster';
    const id = freeId(scenes);
    const made = await sceneOfRun(read.recording, {
      id,
      title: `What I did in ${name}`.slice(0, 80),
    });
    if (!made.ok) return say(made.reason);
    keepScene(made.scene);
    return say('Saved. Each thing that you did is a step. To change the sentences, save its file.');
  };
  return (
    <section className="course-more own-lessons" aria-label="Your own lessons">
      <h2>Your own lessons</h2>
      <ul>
        {scenes.map((scene) => (
          <OwnLesson key={scene.id} scene={scene} say={say} />
        ))}
      </ul>
      {!phone && (
        <Button icon="console" onClick={() => write()}>
          Write a lesson
        </Button>
      )}
      {!stored && (
        <p>This browser has no room for them. Save their files: they are gone after a reload.</p>
      )}
      <Button icon="upload" onClick={() => void openFile()}>
        Open a lesson from a file
      </Button>
      <Button icon="add" onClick={() => void saveRun()}>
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
    </section>
  );
}

/** In the editor; `text`: of a lesson that there is. */
function write(text?: string): void {
  openEditor(text);
  setViewer({ courseOpen: false });
}

interface OwnLessonProps {
  readonly scene: Scene;
  readonly say: (words: string, undo?: () => void) => void;
}

function OwnLesson({ scene, say }: OwnLessonProps) {
  const { id, title } = scene;
  const copy = () => {
    const made = sceneAddress(scene, {});
    return made.ok ? void showLessonLink(made.address) : say(made.reason);
  };
  const textOf = async () => (await import('../../lab/scene-text.ts')).writeSceneText(scene);
  const save = async () => offerFile(await textOf(), `${id}.yaml`);
  const edit = async () => write(await textOf());
  return (
    <li>
      <button type="button" className="lesson-link" onClick={() => void openSceneNamed(id)}>
        {title}
      </button>
      <Button look="bare" icon="console" hint={`Edit ${title}`} onClick={() => void edit()} />
      <Button look="bare" icon="link" hint={`Copy a link to ${title}`} onClick={copy} />
      <Button
        look="bare"
        icon="download"
        hint={`Save ${title} as a file`}
        onClick={() => void save()}
      />
      <Button
        look="bare"
        icon="trash"
        hint={`Remove ${title}`}
        onClick={() => say(`Removed ${title}.`, removeScene(id))}
      />
    </li>
  );
}

function freeId(scenes: readonly Scene[]): string {
  for (let number = 1; ; number++)
    if (scenes.every(({ id }) => id !== `my-run-${number}`)) return `my-run-${number}`;
}
