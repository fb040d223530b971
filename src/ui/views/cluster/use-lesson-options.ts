// Derives the cluster picture's options from the open lesson: how much detail to show, and which stores are answers.

import { useMemo } from 'react';
import { NONE } from '../../../base/lists.ts';
import { t } from '../../../language/translate.ts';
import { comesBefore } from '../../../lessons/road.ts';
import { isRoutine } from '../../../projections/pictures/cluster/message-style.ts';
import { refusedVote } from '../../../projections/topics/raft/refused-vote.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { Flight } from '../../../projections/state/messages.ts';
import { resolveView } from '../../../projections/pictures/views/names.ts';
import { sceneText } from '../../../scenes/scene-words.ts';
import { submitAnswer } from '../../actions/lesson/scene-player.ts';
import { isQuestionShown, markedOf } from '../../actions/lesson/slide-text.ts';
import { chooseOption, usePresentation } from '../../actions/lesson/presentation.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { useLive, type Live } from '../../state/cluster/live.ts';
import {
  hasQuestionAhead,
  highlightShown,
  isChallengeOpen,
  isPremisePlaying,
  isQuestionOpen,
  isSwitched,
  pictureShown,
  type SceneState,
  useScene,
} from '../../state/lesson/scene-store.ts';
import { useManyRegions } from '../../state/view/use-view.ts';
import type { Arrow } from './layout/lines.ts';
import type { Tags } from './parts/tags.tsx';
import type { PictureOptions } from './parts/picture-options.ts';

/** Returns no options while the workbench's tools are open beside the lesson. */
export function useLessonOptions(): Partial<PictureOptions> {
  const live = useLive();
  const state = useScene();
  const isPresented = useRoute((route) => route.present === true) && !state.scene?.challenge;
  const presenterChoice = usePresentation((presentation) => presentation.chosen);
  const hasTools = useRoute((route) => route.tools === true) && !isPresented;
  const hasManyRegions = useManyRegions();
  return useMemo(() => {
    if (state.scene === null || hasTools) return {};
    const picture = pictureShown(state);
    const { isPlain = false, hasSides } = resolveView(picture);
    // Assume that a lesson is about Raft if it has one Region and does not specify a picture.
    const isAboutRaft = picture === null && !hasManyRegions;
    // Hide PD in bank lessons, where a transfer's steps need the width, and in early lessons that have not introduced it.
    const hidesPd =
      !state.scene.script.some(({ highlight }) => highlight.includes('pd')) &&
      (picture === 'bank' || (!hasManyRegions && (isPlain || comesBefore(state.scene.id, 'pd'))));
    // In a presentation, the question counts as open only after the presenter has moved past its introduction.
    const asking = state.asking && (!isPresented || isQuestionShown(state));
    const markedOption = markedOf(state, isPresented ? presenterChoice : null);
    const tags = tagsOf({ ...state, asking }, markedOption, isPresented);
    const arrows = isPlain ? refusedVoteArrows(live, state) : NONE;
    // If the user switches pictures around a question, hide the notes, which could give away the answer.
    const isBare = isSwitched(state) && (isQuestionOpen(state) || isPremisePlaying(state));
    return {
      isBare,
      canSteer: isChallengeOpen(state) && state.scene.challenge?.allow.includes('load') === true,
      detail: isPlain ? 'plain' : hasSides ? 'logs' : isAboutRaft ? 'numbers' : 'usual',
      cast: hidesPd ? 'clients' : 'all',
      prefersRing: isPlain,
      hidesRegion: !hasManyRegions && comesBefore(state.scene.id, 'region'),
      hidesDoom: hasQuestionAhead(state),
      tags,
      arrows,
      hasMessages: arrows.length === 0 && !isBare,
      isMeant: (flight) => isAboutRaft || isRelevant(state, flight, hasManyRegions),
      // Highlight new values only where they matter. With many Regions, for example, the writes are merely setup.
      marksNews:
        !isPlain &&
        !(isAboutRaft && state.scene.challenge) &&
        !isSwitched(state) &&
        (!hasManyRegions || state.scene.cluster.accounts.length > 0),
      onNode(node) {
        const isAnswer = asking && !state.predicted && node in tags;
        if (isAnswer) (isPresented ? chooseOption : submitAnswer)(node);
        return isAnswer;
      },
    };
  }, [live, state, isPresented, presenterChoice, hasTools, hasManyRegions]);
}

/** Whether to draw a message while the lesson is paused. Replies and routine messages would distract from the highlight. */
function isRelevant(state: SceneState, flight: Flight, hasManyRegions: boolean): boolean {
  const { kind, heldAt } = flight;
  const marks = highlightShown(state);
  if (state.scene?.challenge || heldAt !== null) return true;
  if (marks.length === 0 || marks.includes(`message:${kind}`)) return true;
  if (isRoutine(flight) || kind === 'append') return !hasManyRegions;
  return !kind.endsWith('answer') && kind !== 'pd';
}

/** Tags the stores that answer a question: the options while it is open, and then the chosen and correct answers. */
function tagsOf(
  { scene, steps, asking, phase, answers, world: alternativeRun }: SceneState,
  markedOption: string | null,
  isPresented: boolean,
): Tags {
  // Omit “your answer” in a presentation, where the list of options shows the choice and the label would cover messages.
  const chosenTag = { look: 'chosen', words: isPresented ? null : t('your answer') } as const;
  const next = scene?.script[steps.length];
  if (asking || phase === 'running')
    return Object.fromEntries(
      (next?.ask?.options ?? []).map(({ id }) => [
        id,
        id === markedOption ? chosenTag : { look: 'option', words: null },
      ]),
    );
  const step = steps.at(-1);
  if (step === undefined || step.answer === null || alternativeRun !== null) return {};
  const tag = scene?.script[steps.length - 1]?.ask?.tag ?? null;
  return {
    [answers[step.id] ?? step.answer]: chosenTag,
    [step.answer]: { look: 'right', words: scene && tag && sceneText(scene, tag) },
  };
}

/** Arrows that show a rejected vote again, while the user reads why a store was the right answer to a question. */
function refusedVoteArrows({ source, session }: Live, state: SceneState): readonly Arrow[] {
  const { steps, world: alternativeRun, asking, phase, touched } = state;
  const isAnswered = (steps.at(-1)?.answer ?? '') in source.live.nodes && alternativeRun === null;
  if (!isAnswered || asking || phase !== 'standing' || touched) return NONE;
  const vote = refusedVote(source.live, session.kept(), (steps.at(-2)?.at ?? 0) * 1000);
  if (vote === null) return NONE;
  const { candidate, voter } = vote;
  const asks = t('{store} asks first', { store: nodeName(candidate) });
  const refuses = t('{store} says no', { store: nodeName(voter) });
  return [
    { from: candidate, to: voter, words: asks, tone: 'election' },
    { from: voter, to: candidate, words: refuses, tone: 'fault' },
  ];
}
