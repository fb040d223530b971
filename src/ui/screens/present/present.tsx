// Presentation mode, which shows one sentence and a large picture for a projector.

import { useLayoutEffect, type CSSProperties, type MouseEvent, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import {
  familyOf,
  isFigure,
  resolveView,
  replacesCluster,
} from '../../../projections/pictures/views/names.ts';
import { toolActions } from '../../actions/table/tool-actions.ts';
import { applyTool } from '../../actions/apply-tool.ts';
import { usePinned, useView } from '../../state/view/use-view.ts';
import { isEmbedded, useRoute } from '../../navigation/navigate.ts';
import type { Box } from '../../drawing/geometry.ts';
import { useSize, type Size } from '../../components/use-size.ts';
import { ActionButton } from '../../views/controls/action-button.tsx';
import { Chip } from '../../views/highlights/chip.tsx';
import { useNarration } from '../../state/view/use-narration.ts';
import { useLessonSpeed } from '../../actions/lesson/lesson-speed.ts';
import { SceneMarks } from '../../views/highlights/scene-marks.tsx';
import {
  isQuestionOpen,
  pictureShown,
  useInScene,
  useScene,
} from '../../state/lesson/scene-store.ts';
import { useIsPast, useLive, useSessionState, type Live } from '../../state/cluster/live.ts';
import { useClosing } from '../designs/use-closing.tsx';
import { SceneProgress } from '../lesson/scene-progress.tsx';
import { ProjectorPicture } from './projector-picture.tsx';
import {
  arrangeAlone,
  arrangeFigure,
  arrangeKeys,
  arrangeTable,
  CORNER_WORDS,
  fitFonts,
  LINE_GAP,
  LINE_HEIGHT,
  type SlideText,
  TABLE_WORDS,
  unitOf,
} from '../../actions/lesson/present-layout.ts';
import { slideTextOf } from '../../actions/lesson/slide-text.ts';
import { joinDeck } from '../../actions/lesson/deck.ts';
import { isAtEnd } from '../../actions/lesson/deck-turns.ts';
import { demoTextOf, useDemoStage } from './demo-stage.ts';
import { HeadlineStep } from './headline-step.tsx';
import { PresentationControls } from './presentation-controls.tsx';
import { chooseOption, usePresentation } from '../../actions/lesson/presentation.ts';
import { step } from '../../actions/lesson/presentation-steps.ts';
import { demoViewOf, select, useViewer } from '../../state/selection/viewer-store.ts';
import { View } from '../../views/view-components.tsx';
import { useStepCaption } from '../../state/lesson/step-caption.ts';
import { tryWords } from '../../state/lesson/try-words.ts';
import { RuleCover } from '../../panels/rules/rule-cover.tsx';
import { useIsRuleShown } from '../../state/selection/shown-rule.ts';

export function Present() {
  const [ref, size] = useSize<HTMLDivElement>();
  const isOnSlide = useRoute(({ screen }) => screen === 'slides');
  const isRuleShown = useIsRuleShown();
  const { scene, phase, hasJustEnded } = useScene();
  useLessonSpeed(phase === 'running');
  const { comparison, isWaiting } = useClosing();
  return (
    <main
      className="present stage"
      aria-label={t('Cluster')}
      ref={ref}
      style={size === null ? undefined : ({ '--unit': `${unitOf(size)}px` } as CSSProperties)}
      data-phase={scene === null ? undefined : hasJustEnded ? 'ending' : phase}
      onClick={dropClickedFocus}
    >
      <SceneMarks isAlone />
      {size !== null && size.height > 0 && <ProjectedView size={size} comparison={comparison} />}
      <SceneProgress isWaiting={isWaiting} />
      <Footer isAlone={!isOnSlide && !isEmbedded()} />
      {isRuleShown && (
        <div className="present-rule">
          <RuleCover />
        </div>
      )}
      {!isOnSlide && <StandaloneControls />}
    </main>
  );
}

/** Blurs an element after a mouse click, so that the next press of a presentation clicker does not give it a focus ring. */
function dropClickedFocus({ currentTarget, detail }: MouseEvent): void {
  const focused = currentTarget.querySelector<HTMLElement>(':focus:not(input, select)');
  if (detail > 0 && !focused?.closest('.present-rule')) focused?.blur();
}

/** The controls for presenting a single lesson or cluster. A workshop's slide show has separate ones. */
function StandaloneControls(): ReactNode {
  const live = useLive();
  const isOwnCluster = !useInScene();
  const kill = isOwnCluster && toolActions().find(({ id }) => id === 'stop-start');
  useLayoutEffect(() => joinDeck(live), [live]);
  useLayoutEffect(() => applyToolsToSelection(live), [live]);
  return (
    <PresentationControls turn={(direction) => step(live, direction)}>
      {isOwnCluster && <HeadlineStep />}
      {kill && <ActionButton look="small" aria-keyshortcuts={kill.shortcut} action={kill} />}
    </PresentationControls>
  );
}

/**
 * Applies a fault to the selected node when its shortcut is pressed. The selection is then cleared, because pressing Esc
 * to clear it would end the presentation.
 */
const applyToolsToSelection = (live: Live): (() => void) =>
  useViewer.subscribe(({ tool, selection }, before) => {
    if (tool === null || tool === before.tool || selection?.type !== 'node') return;
    select(null);
    applyTool(live, { type: 'node', node: selection.node });
  });

function ProjectedView({ size, comparison }: { size: Size; comparison: ReactNode }) {
  const pinned = usePinned();
  const state = useScene();
  const { chosen } = usePresentation();
  const view = useView();
  const { isOn: isOnStage, hasBand } = useDemoStage();
  const isDemo = useViewer(demoViewOf) !== null;
  const { what, then } = useNarration(view === 'steps');
  const narration = { head: what, lines: then === null ? [] : [then] };
  // Replace the step's text once the user drags something in the picture, because it describes only the original run.
  const override = useStepCaption() ?? (state.moves.length > 0 ? tryWords(state) : null);
  const usualText =
    override === null ? slideTextOf(state, chosen, narration) : { head: null, lines: [override] };
  const stepText = isOnStage ? demoTextOf(state, usualText, what) : usualText;
  const text: SlideText = state.headline === null ? stepText : { head: state.headline, lines: [] };
  if (comparison !== null && !isDemo && state.headline === null) return comparison;
  const unit = unitOf(size);
  const usesCurrentView = state.scene === null || isDemo || isFigure(view);
  const viewName = usesCurrentView ? view : resolveView(pictureShown(state)).view;
  if (replacesCluster(viewName)) {
    const isLessonTable = viewName === 'steps' && state.scene !== null && !isDemo;
    // A custom lesson may have more text than fits above the table.
    const isTextAbove = isLessonTable && fitFonts(text, TABLE_WORDS).fits;
    const arrangeBeside = familyOf(viewName) === 'keys' ? arrangeKeys : arrangeFigure;
    const kind = viewName === 'steps' ? 'table' : familyOf(viewName) === 'keys' ? 'keys' : 'figure';
    const layout = hasBand
      ? arrangeAlone(size, kind)
      : (isTextAbove ? arrangeTable : arrangeBeside)(size);
    return (
      <>
        <Caption text={text} unit={unit} box={layout.words} />
        <div className="stage-part" style={layout.place}>
          <View name={viewName} {...layout.picture} phone={false} isPresented />
        </div>
      </>
    );
  }
  return (
    <ProjectorPicture wall={size} accounts={pinned} isBrief={fitFonts(text, CORNER_WORDS).fits}>
      {(box) => <Caption text={text} unit={unit} box={box} />}
    </ProjectorPicture>
  );
}

/** Renders the status line. “End of the lesson” appears only if `isAlone`, because in a slide show another slide follows. */
function Footer({ isAlone }: { readonly isAlone: boolean }): ReactNode {
  const state = useScene();
  const { scene, phase } = state;
  // A lesson pauses at every step, so “Time is stopped” is only worth showing outside lessons.
  const isStopped = !useSessionState().playing && scene === null;
  const isPast = useIsPast() && scene === null;
  return (
    <p className="present-foot">
      {phase === 'running' && isQuestionOpen(state) && (
        <span className="present-runs">{t('Running …')}</span>
      )}
      {isAlone &&
        phase !== 'failed' &&
        isAtEnd(state, 'next', {}) &&
        t('End of the lesson. Esc ends the talk.')}
      {isPast ? t('You are looking at the past.') : isStopped && t('Time is stopped.')}
    </p>
  );
}

/** Draws the text in the largest font size that fits the box. The feedback gives way if there is no room for it. */
function Caption({ text, unit, box }: { text: SlideText; unit: number; box: Box }) {
  const feedback = fitFonts(text, box).fits ? (text.feedback ?? null) : null;
  const fonts = fitFonts({ ...text, feedback }, box);
  const style = {
    left: box.x * unit,
    top: box.y * unit,
    width: box.width * unit,
    lineHeight: LINE_HEIGHT,
    '--head-size': `${fonts.head * unit}px`,
    '--line-size': `${fonts.line * unit}px`,
    '--gap': `${LINE_GAP}em`,
  } as CSSProperties;
  return (
    <div className="present-words" role="status" aria-live="polite" style={style}>
      {text.head !== null && <h1>{text.head}</h1>}
      {feedback && <p data-right={feedback.isRight}>{feedback.text}</p>}
      {text.lines.map((line, i) => {
        const option = text.options?.[i];
        return (
          <p key={line} data-chosen={option?.isChosen || undefined}>
            {option ? (
              <button
                type="button"
                className="present-option"
                aria-pressed={option.isChosen}
                onClick={() => chooseOption(option.id)}
              >
                {line}
              </button>
            ) : (
              (text.stretches?.map((stretch, j) => <Chip key={j} stretch={stretch} />) ?? line)
            )}
          </p>
        );
      })}
    </div>
  );
}
