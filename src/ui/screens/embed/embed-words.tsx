// Renders an embed's caption. A lesson step's text is true only at the moment it describes, so at other times the
// narrator's description is shown instead.

import { useLayoutEffect, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { sceneTextRenderer } from '../../../scenes/scene-words.ts';
import { isQuestionShown, markedOf, slideTextOf } from '../../actions/lesson/slide-text.ts';
import { submitAnswer } from '../../actions/lesson/scene-player.ts';
import { Button } from '../../components/button.tsx';
import { useSize } from '../../components/use-size.ts';
import { useIsPast, useReplayedStory, useSessionState } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { tryWords } from '../../state/lesson/try-words.ts';
import { useNarrator } from '../../state/view/use-narration.ts';
import { Chip } from '../../views/highlights/chip.tsx';
import { isOffScript, useEmbed } from './embed-store.ts';
import { prefersHeadline, useStepCaption } from '../../state/lesson/step-caption.ts';

/** The length up to which a text reads as one statement, and so may be set like a heading. */
const SHORT = 120;

export function EmbedWords(): ReactNode {
  const state = useScene();
  const isPast = useIsPast();
  const stepCaption = useStepCaption();
  const { refusal } = useEmbed();
  const { scene, steps, moves, asking, note } = state;
  if (scene === null || isOffScript(state) || isPast) return <Narrated />;
  const renderText = sceneTextRenderer(scene, steps.at(-1)?.bound);
  const { head, lines, stretches } = slideTextOf(state, null, { head: null, lines: [] });
  if (isQuestionShown(state))
    return (
      <FittedText>
        <h1>{head}</h1>
        <div className="embed-options">
          {scene.script[steps.length]?.ask?.options.map(({ id, text }) => (
            <Button
              key={id}
              look={id === markedOf(state, null) ? 'small primary' : 'small'}
              aria-disabled={!asking || state.predicted}
              onClick={() => submitAnswer(id)}
            >
              {renderText(text)}
            </Button>
          ))}
        </div>
      </FittedText>
    );
  const lastAsk = scene.script[steps.length - 1]?.ask;
  const caption =
    stepCaption !== null && prefersHeadline(state, stepCaption) ? <Headline /> : stepCaption;
  const replacement = caption ?? tryWords(state);
  // Hidden text still takes up space, so that the picture does not shift while the user drags something in it.
  return (
    <FittedText>
      <div
        className="embed-step"
        data-moved={moves.length > 0 || stepCaption !== null || undefined}
      >
        {lastAsk && <p>{renderText(lastAsk.question)}</p>}
        {head !== null && <h1>{head}</h1>}
        <p className="embed-reason" data-short={lines.join().length <= SHORT || undefined}>
          {stretches?.map((segment, i) => <Chip key={i} stretch={segment} />) ?? lines}
        </p>
        {note !== null && steps.length <= note.until && <p>{note.text}</p>}
        {refusal !== null && <p>{refusal}</p>}
      </div>
      {replacement !== null && <p className="embed-try">{replacement}</p>}
    </FittedText>
  );
}

const Headline = (): ReactNode => useNarrator().what;

function Narrated(): ReactNode {
  const { what, then } = useNarrator();
  const { refusal } = useEmbed();
  const differs = useSessionState().notices.some(({ kind }) => kind === 'link-differs');
  const story = useReplayedStory();
  return (
    <FittedText isSteady>
      <h1>{what}</h1>
      {refusal === null ? <p className="embed-reason">{then}</p> : <p>{refusal}</p>}
      {story === 'shortened' && <p>{t('This run is long, so only its last part is replayed.')}</p>}
      {differs && <p>{t('This link may show a different history here.')}</p>}
    </FittedText>
  );
}

interface FittedTextProps {
  readonly children: ReactNode;
  /** Set if there is no picture. */
  readonly isAlone?: true;
  /** Set if the text changes often. Its space is then fixed, so that the picture does not jump. */
  readonly isSteady?: true;
}

const FONT_SCALES = [1, 0.93, 0.86, 0.8, 0.72, 0.64];

/** Renders text in the largest font size that fits. */
export function FittedText({ children, isAlone, isSteady }: FittedTextProps): ReactNode {
  const [ref] = useSize<HTMLDivElement>();
  useLayoutEffect(() => {
    const box = ref.current;
    if (box === null) return;
    for (const scale of FONT_SCALES) {
      box.style.fontSize = `${scale}em`;
      if (box.scrollHeight <= box.clientHeight + 1) break;
    }
  });
  return (
    <div
      className="embed-words"
      role="status"
      ref={ref}
      data-alone={isAlone}
      data-steady={isSteady}
    >
      {children}
    </div>
  );
}
