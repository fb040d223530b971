// The slide that replays one approach to a challenge, beside the list of its actions.

import { useEffect, useMemo, useRef, useState, type ReactNode, type RefObject } from 'react';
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
import { replayedScene, useFilm } from './prepared-slides.ts';
import { ReplayPicture, type ReplayPictureProps } from './replay-picture.tsx';
import { actionCommands, actionSentences, endingWords, replayTitle } from './replay-words.ts';

interface Props {
  readonly id: string;
  readonly replay: ReviewedRun;
}

export function ReplaySlide({ id, replay }: Props): ReactNode {
  const scene = replayedScene(replay);
  const film = useFilm(replay);
  const drawnRef = useRef<ReplayPictureProps>(null);
  return (
    <SlideFrame title={replayTitle(replay)}>
      {film.state === 'waiting' ? (
        <Preview key={id} scene={scene} replay={replay} drawnRef={drawnRef} />
      ) : film.state === 'ready' && film.result !== null ? (
        <Player key={id} scene={scene} replay={replay} drawnRef={drawnRef} film={film.result} />
      ) : (
        <div className="review-words">
          <h2>{sceneTitle(scene)}</h2>
          <p role="status">{whyNoFilm(film.state === 'failed', replay)}</p>
        </div>
      )}
    </SlideFrame>
  );
}

function whyNoFilm(hasFailed: boolean, { run }: ReviewedRun): string {
  if (!hasFailed && run === null)
    return t('This copy of the challenge has no solution to show. How would you solve it?');
  if (!hasFailed && run?.hasStandIns)
    return t('This run depends on text that a student typed, so only the Gradebook shows it.');
  return t('Loom could not replay this run. Go back one slide and return to try again.');
}

interface PreviewProps {
  readonly scene: Scene;
  readonly replay: ReviewedRun;
  /** The picture that the player drew last. */
  readonly drawnRef: RefObject<ReplayPictureProps | null>;
}

/** Shows the actions and goals while the film is computed, beside the previous replay's picture if there was one. */
function Preview({ scene, replay, drawnRef }: PreviewProps): ReactNode {
  // oxlint-disable-next-line react/refs -- The ref is read once, after the player that wrote it has stopped.
  const [picture] = useState(() => drawnRef.current);
  const goals = scene.challenge?.goals ?? [];
  return (
    <div className="review-replay" data-waiting>
      <div className="review-side">
        <ActionList
          scene={scene}
          replay={replay}
          sentences={actionCommands(scene, replay)}
          taken={0}
        />
        <div className="review-controls">
          <span role="status">{t('Replaying the run.')}</span>
          <progress aria-label={t('Replay')} />
        </div>
      </div>
      {picture === null ? <div /> : <ReplayPicture {...picture} />}
      <ShrinkToFit>
        <Goals scene={scene} goals={goals} met={goals.map(() => false)} />
      </ShrinkToFit>
    </div>
  );
}

function Player({
  scene,
  replay,
  drawnRef,
  film,
}: PreviewProps & { readonly film: Film }): ReactNode {
  const last = must(film.frames.at(-1), 'a frame');
  const pace = { wallMs: last.shownAt / 1000, playsAtOnce: !useReducedMotion() };
  const { at: shownAt, playing, go } = usePlayhead(0, last.shownAt, pace);
  const { shot: frame, at } = shotAt(film.frames, shownAt);
  const isOver = frame === last;
  const actor = replay.run === null ? 'sample' : 'students';
  const sentences = useMemo(() => actionSentences(film, actor), [film, actor]);
  const playFrom = (action: number): void =>
    go(film.frames.find(({ actions }) => actions === action)?.shownAt ?? 0, true);
  const picture = { scene, frame, at, last: last.world };
  useEffect(() => void (drawnRef.current = picture));
  return (
    <div className="review-replay" data-over={isOver || undefined}>
      <div className="review-side">
        <ActionList
          scene={scene}
          replay={replay}
          sentences={sentences}
          taken={frame.actions}
          onChoose={playFrom}
        />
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
      <ReplayPicture {...picture} />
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

interface ActionsProps extends Omit<PreviewProps, 'drawnRef'> {
  readonly sentences: readonly string[];
  /** The number of actions taken so far, which is also the current action's number. */
  readonly taken: number;
  readonly onChoose?: (action: number) => void;
}

/** The maximum number of actions to list around the current one. The limit keeps the font large. */
const ACTIONS_SHOWN = 6;

function ActionList({ scene, replay, sentences, taken, onChoose }: ActionsProps): ReactNode {
  const from = Math.max(0, Math.min(sentences.length, taken + 2) - ACTIONS_SHOWN);
  const listed = sentences
    .map((text, i) => ({ text, number: i + 1 }))
    .slice(from, from + ACTIONS_SHOWN);
  return (
    <FittedText>
      <h2>{sceneTitle(scene)}</h2>
      <ol className="review-actions" aria-label={t('Actions (context: of a learner)')}>
        {listed.map(({ text, number }) => (
          <li key={number} aria-current={number === taken ? 'step' : undefined}>
            <button type="button" disabled={!onChoose} onClick={() => onChoose?.(number)}>
              <b>{number}</b> {text}
            </button>
          </li>
        ))}
      </ol>
      {replay.run?.hasStandIns && <small>{t('Typed text is shown as x1, x2 and so on.')}</small>}
    </FittedText>
  );
}
