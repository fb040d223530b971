// The slide that replays one approach to a challenge, beside the list of its actions.

import { useMemo, type ReactNode } from 'react';
import { must } from '../../../base/assert.ts';
import type { Film } from '../../../grading/review-film.ts';
import { shotAt } from '../../../grading/review-pace.ts';
import type { ReviewedRun } from '../../../grading/review-runs.ts';
import { t } from '../../../language/translate.ts';
import { seconds } from '../../../projections/state/format.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { Button } from '../../components/button.tsx';
import { useReducedMotion } from '../../components/use-size.ts';
import { Goals } from '../challenge/challenge-goals.tsx';
import { usePlayhead } from '../what-if/use-playhead.ts';
import { FittedText, ShrinkToFit, SlideFrame } from '../present/slide-frame.tsx';
import { ReplayPicture } from './replay-picture.tsx';
import { actionSentences, endingWords, replayTitle } from './replay-words.ts';
import { useFilm, type FilmState } from './use-film.ts';

export function ReplaySlide({ replay }: { readonly replay: ReviewedRun }): ReactNode {
  const scene = replay.run?.scene ?? replay.task.scene;
  const film = useFilm(scene, replay.run);
  return (
    <SlideFrame title={replayTitle(replay)}>
      {typeof film === 'string' ? (
        <div className="review-words">
          <h2>{sceneTitle(scene)}</h2>
          <p role="status">{whyNoFilm(film, replay)}</p>
        </div>
      ) : (
        <Player scene={scene} replay={replay} film={film} />
      )}
    </SlideFrame>
  );
}

function whyNoFilm(state: Exclude<FilmState, Film>, { run }: ReviewedRun): string {
  if (state === 'loading') return t('Replaying the run.');
  if (state === 'unavailable' && run === null)
    return t('This copy of the challenge has no solution to show. How would you solve it?');
  if (state === 'unavailable' && run?.hasStandIns)
    return t('This run depends on text that a student typed, so only the Gradebook shows it.');
  return t('Loom could not replay this run. Go back one slide and return to try again.');
}

interface PlayerProps {
  readonly scene: Scene;
  readonly replay: ReviewedRun;
  readonly film: Film;
}

function Player({ scene, replay, film }: PlayerProps): ReactNode {
  const last = must(film.frames.at(-1), 'a frame');
  const pace = { wallMs: last.shownAt / 1000, playsAtOnce: !useReducedMotion() };
  const { at: shownAt, playing, go } = usePlayhead(0, last.shownAt, pace);
  const { shot: frame, at } = shotAt(film.frames, shownAt);
  const isOver = frame === last;
  const actor = replay.run === null ? 'sample' : 'students';
  const sentences = useMemo(() => actionSentences(film, actor), [film, actor]);
  const playFrom = (action: number): void =>
    go(film.frames.find(({ actions }) => actions === action)?.shownAt ?? 0, true);
  return (
    <div className="review-replay" data-over={isOver || undefined}>
      <div className="review-side">
        <FittedText>
          <h2>{sceneTitle(scene)}</h2>
          <Actions sentences={sentences} taken={frame.actions} onChoose={playFrom} />
          {replay.run?.hasStandIns && (
            <small>{t('Typed text is shown as x1, x2 and so on.')}</small>
          )}
        </FittedText>
        <div className="review-controls">
          <Button
            icon={playing ? 'pause' : isOver ? 'restart' : 'play'}
            onClick={() => go(isOver ? 0 : shownAt, !playing)}
          >
            {playing ? t('Pause') : isOver ? t('Play again') : t('Play')}
          </Button>
          <progress aria-label={t('Replay')} value={shownAt} max={last.shownAt} />
          <span>{seconds(at)}</span>
        </div>
      </div>
      <ReplayPicture scene={scene} frame={frame} at={at} last={last.world} />
      <ShrinkToFit key={String(isOver)}>
        {isOver ? (
          <p className="review-point" data-unsolved={last.attempt.solvedAt === null || undefined}>
            {endingWords(scene, replay, last.attempt)}
          </p>
        ) : (
          <Goals
            scene={scene}
            goals={scene.challenge?.goals ?? []}
            met={frame.attempt.goals.map((metAt) => metAt !== null)}
          />
        )}
      </ShrinkToFit>
    </div>
  );
}

interface ActionsProps {
  readonly sentences: readonly string[];
  /** The number of actions taken so far, which is also the current action's number. */
  readonly taken: number;
  readonly onChoose: (action: number) => void;
}

/** The maximum number of actions to list around the current one. The limit keeps the font large. */
const ACTIONS_SHOWN = 6;

function Actions({ sentences, taken, onChoose }: ActionsProps): ReactNode {
  const from = Math.max(0, Math.min(sentences.length, taken + 2) - ACTIONS_SHOWN);
  const listed = sentences
    .map((text, i) => ({ text, number: i + 1 }))
    .slice(from, from + ACTIONS_SHOWN);
  return (
    <ol className="review-actions" aria-label={t('Actions (context: of a learner)')}>
      {listed.map(({ text, number }) => (
        <li key={number} aria-current={number === taken ? 'step' : undefined}>
          <button type="button" onClick={() => onChoose(number)}>
            <b>{number}</b> {text}
          </button>
        </li>
      ))}
    </ol>
  );
}
