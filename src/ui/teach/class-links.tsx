// Class links: a lesson, a question and a sentence of the teacher's own become an address that opens paused there.

import { useMemo, useState } from 'react';
import type { Scene } from '../../lab/scene-format.ts';
import { Button } from '../chart/button.tsx';
import { LearnBar } from '../learn/learn-bar.tsx';
import { knownGroups } from '../scenes/known-scenes.ts';
import { openScene } from '../scenes/scene-player.ts';
import { sceneAddress } from '../scenes/scene-address.ts';
import { SAY_MAX, type Place } from '../scenes/scene-places.ts';
import { copyText } from '../session/page-link.ts';
import { setViewer } from '../session/viewer-store.ts';
import { useHandouts } from './use-handouts.ts';
import './teach.css';

export function ClassLinks() {
  const [groups] = useState(knownGroups);
  const [chosen, setChosen] = useState<Scene | null>(groups[0]?.scenes[0] ?? null);
  const [question, setQuestion] = useState(0);
  const [say, setSay] = useState('');
  const [copied, setCopied] = useState<string | null>(null);
  if (chosen === null) return null;
  const place: Place = {
    ...(question > 0 && { question }),
    ...(say.trim() !== '' && { say: say.trim() }),
  };
  const made = sceneAddress(chosen, place);
  const address = made.ok ? made.address : '';
  const choose = (id: string) => {
    const scenes = groups.flatMap((group) => group.scenes);
    setChosen(scenes.find((scene) => scene.id === id) ?? null);
    setQuestion(0);
  };
  const copy = async () => setCopied((await copyText(address)) ? address : null);
  return (
    <div className="teach-page">
      <LearnBar
        back="Lessons"
        onBack={() => setViewer({ teaching: null, courseOpen: true })}
        title="Class links"
      />
      <main className="teach class-links">
        <h1>Open a lesson at any question.</h1>
        <p>
          Everybody who opens the link sees the same cluster, paused, with your sentence beside it.
        </p>
        <label>
          Lesson or challenge
          <select
            className="input"
            value={chosen.id}
            onChange={({ target }) => choose(target.value)}
          >
            {groups.map(({ title, scenes }) => (
              <optgroup key={title} label={title}>
                {scenes.map((scene) => (
                  <option key={scene.id} value={scene.id}>
                    {scene.title}
                  </option>
                ))}
              </optgroup>
            ))}
          </select>
        </label>
        <label>
          Begins
          <select
            className="input"
            value={question}
            onChange={({ target }) => setQuestion(Number(target.value))}
          >
            <option value={0}>at the beginning</option>
            <Questions scene={chosen} />
          </select>
        </label>
        <label>
          Your sentence
          <input
            className="input"
            value={say}
            maxLength={SAY_MAX}
            placeholder="Discuss it with your neighbor for two minutes."
            onChange={({ target }) => setSay(target.value)}
          />
        </label>
        <label>
          The link
          <textarea
            className="input"
            readOnly
            rows={3}
            value={made.ok ? address : made.reason}
            onFocus={({ target }) => target.select()}
          />
        </label>
        <div className="teach-line">
          <Button look="primary" icon="link" disabled={!made.ok} onClick={() => void copy()}>
            Copy the link
          </Button>
          <Button icon="play" onClick={() => void openScene(chosen, place)}>
            Try it
          </Button>
          <span role="status">{copied === address && 'Copied.'}</span>
        </div>
      </main>
    </div>
  );
}

function Questions({ scene }: { scene: Scene }) {
  const made = useHandouts(useMemo(() => [scene], [scene]))[scene.id];
  const texts = made?.ok
    ? made.handout.questions.map(({ text }) => text)
    : scene.script.flatMap(({ ask }) => ask?.question.replaceAll(/\{\{.*?\}\}/g, '…') ?? []);
  return texts.map((text, i) => (
    <option key={i} value={i + 1}>
      at question {i + 1}: {text}
    </option>
  ));
}
