// The page of a rule exercise: it finds the exercise, keeps it in the address, and shows either the editor or the story
// that refutes the rule.

import { useEffect, useState } from 'react';
import type { Exercise } from '../../../exercises/exercise.ts';
import { Button } from '../../kit/button.tsx';
import { exerciseAddress, exerciseAt, type Found } from '../../player/own-exercises.ts';
import { workOn } from '../../player/rule-work.ts';
import { copy } from '../../session/copy.ts';
import { setViewer } from '../../session/viewer-store.ts';
import { LearnBar } from '../learn/learn-bar.tsx';
import { Refuted } from './refuted.tsx';
import { useAttempt } from './use-attempt.ts';
import { Writing } from './writing.tsx';

const back = (): void => setViewer({ rule: null, courseOpen: true });

/** A reload returns to the open exercise. What a link brought is taken out, so that it is not offered again. */
function showInAddress(name: string | null): void {
  const address = new URL(location.href);
  address.searchParams.delete('answer');
  if (name === null) address.searchParams.delete('rule');
  else address.searchParams.set('rule', name);
  if (address.hash.startsWith('#x=')) address.hash = '';
  history.replaceState(null, '', address);
}

export function RulePage({ which }: { which: string }) {
  const [opened, setOpened] = useState<{ found: Found; offered: string | null } | null>(null);
  useEffect(() => {
    let isWanted = true;
    const offered = new URLSearchParams(location.search).get('answer');
    void exerciseAt(which, location.hash).then((found) => {
      if (!isWanted) return;
      setOpened({ found, offered });
      if (found.ok) showInAddress(found.exercise.name);
    });
    return () => {
      isWanted = false;
      showInAddress(null);
    };
  }, [which]);
  if (opened === null) return null;
  const { found, offered } = opened;
  if (found.ok)
    return <Open key={found.exercise.name} exercise={found.exercise} offered={offered} />;
  return (
    <div className="rules">
      <LearnBar back="Lessons" onBack={back} title="Rules" />
      <main className="rule-words">
        <h1 className="lesson-head">Loom could not open this exercise.</h1>
        <p className="lesson-say rule-refusal">{found.reason}</p>
        <button type="button" className="big-button big-primary" onClick={back}>
          <strong>All exercises</strong>
        </button>
      </main>
    </div>
  );
}

function Open({ exercise, offered }: { exercise: Exercise; offered: string | null }) {
  const attempt = useAttempt(exercise, offered);
  const share = (): void =>
    void copy({
      text: exerciseAddress(exercise, workOn(exercise.name).text.trim().slice(0, 1000)),
      title: 'Link to this rule',
      about: 'This link opens the exercise with your rule in the editor.',
      link: {},
    });
  const { refuted } = attempt;
  return (
    <div className="rules" data-screen={refuted === null ? 'write' : 'refuted'}>
      <LearnBar back="Lessons" onBack={back} group="Rules" title={exercise.title}>
        <Button look="plain" icon="upload" hint="Copy a link to your rule" onClick={share}>
          Share
        </Button>
      </LearnBar>
      {refuted === null ? (
        <Writing attempt={attempt} />
      ) : (
        <Refuted attempt={attempt} {...refuted} />
      )}
    </div>
  );
}
