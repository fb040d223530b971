// The picture of a lesson or a challenge, with its marks and the place for its verdict.

import { useMemo, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { refusedVote } from '../../../projections/raft/refused-vote.ts';
import { sceneText } from '../../../scenes/scene-words.ts';
import { named } from '../../../projections/views/names.ts';
import { later } from '../../components/later.ts';
import { SceneMarks } from '../../views/highlights/scene-marks.tsx';
import { answer } from '../../actions/lesson/scene-player.ts';
import { CardStage } from '../../views/cards/card-stage.tsx';
import type { Parts } from '../../views/cards/cards-picture.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { pictureShown, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { WithVerdict } from './with-verdict.tsx';

const ProgramStage = later(() => import('../../views/calls/program-stage.tsx'), 'ProgramStage');
// Untranslated: This is the name of an export.
const Stage = later(() => import('../../views/stage.tsx'), 'Stage');

export const ProgramPicture = ({ parts }: { readonly parts: ReactNode }): ReactNode => (
  <>
    <SceneMarks />
    <WithVerdict>
      <ProgramStage parts={parts} />
    </WithVerdict>
  </>
);

export const ScenePicture = ({ phone }: { readonly phone: boolean }): ReactNode => (
  <WithVerdict>
    <LessonPicture phone={phone} />
  </WithVerdict>
);

/** Large cards where the lesson is about who has which write; else the picture of Raft, or of all Regions. */
function LessonPicture({ phone }: { phone: boolean }) {
  const state = useScene();
  const parts = useMemo(() => partsOf(state), [state]);
  const { session, source } = useLive();
  // Drawn once more where the visitor reads about it: the vote that was refused.
  const refusal = useMemo(() => {
    const answered = (state.steps.at(-1)?.answer ?? null) !== null && state.world === null;
    // On a phone there is no room between the cards.
    if (phone || !answered || state.asking || state.phase !== 'standing' || state.touched)
      return null;
    const from = (state.steps.at(-2)?.at ?? 0) * 1000;
    return refusedVote(source.live, session.kept(), from);
  }, [phone, state, session, source]);
  return named(pictureShown(state)).isPlain ? (
    <>
      <SceneMarks />
      <CardStage parts={parts} refusal={refusal} onAnswer={state.asking ? answer : undefined} />
    </>
  ) : (
    <Stage phone={phone} />
  );
}

/** Stores that are answers are ringed: to be clicked, and afterwards which was chosen and which was right. */
function partsOf({ scene, steps, asking, phase, answers, world }: SceneState): Parts {
  const next = scene?.script[steps.length];
  if (asking || phase === 'running')
    return Object.fromEntries(
      (next?.ask?.options ?? []).map(({ id }) => {
        const chosen = !asking && next !== undefined && answers[next.id] === id;
        return [id, { part: chosen ? 'chosen' : 'option', tag: chosen ? t('your answer') : null }];
      }),
    );
  const step = steps.at(-1);
  if (step === undefined || step.answer === null || world !== null) return {};
  const chosen = answers[step.id] ?? null;
  const tag = scene?.script[steps.length - 1]?.ask?.tag ?? null;
  return {
    ...(chosen === null || chosen === step.answer
      ? {}
      : { [chosen]: { part: 'chosen' as const, tag: t('your answer') } }),
    [step.answer]: { part: 'right', tag: scene && tag && sceneText(scene, tag) },
  };
}
