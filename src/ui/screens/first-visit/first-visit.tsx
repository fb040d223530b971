// Renders the first screen's text column: the narrator's sentence, and one button for the tour's next step.

import { useEffect, type ReactNode } from 'react';
import { killLeaderWords } from '../../../projections/explanations/actions/first-step.ts';
import type { World } from '../../../projections/state/world.ts';
import { deferredModule } from '../../components/deferred.ts';
import { FIELDS, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { act } from '../../actions/act.ts';
import {
  useIsPast,
  useLive,
  useReplayedStory,
  useSessionState,
  useStageModel,
} from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useBrokenInvariants } from '../../state/view/use-violations.ts';
import { NextButton, FirstColumn } from './opening-parts.tsx';
import { openingOf } from './opening.ts';
import type { TourView } from './tour-parts.tsx';

const useTourCode = deferredModule(() => import('./tour-parts.tsx'));

function openingTour(world: World): TourView {
  const { head, kill } = openingOf(world);
  const step = kill && { type: 'command' as const, command: kill, ...killLeaderWords() };
  return {
    what: head,
    then: null,
    act: null,
    step,
    next: step && { icon: 'kill', ...killLeaderWords() },
  };
}

export function FirstVisit(): ReactNode {
  const live = useLive();
  const { code } = useTourCode();
  const isPast = useIsPast();
  const playing = useSessionState().playing && !isPast;
  const broken = useBrokenInvariants();
  // Use a built-in first step until the tour's code loads. The button stays mounted, so no click or focus is lost.
  const tour = useStageModel(
    (world, now) => code?.tourViewOf(world, now, broken, playing) ?? openingTour(world),
    [code, broken, playing],
  );
  const { what, then, step, next } = tour;
  const press = (): void => {
    if (step !== null && code !== null) void code.takeStep(live, step);
    else if (step?.type === 'command') void act(live.session, step.command);
  };
  useEffect(() => {
    if (step?.type !== 'command' || step.command.type !== 'kill') return undefined;
    return listenToKeys('first-screen', (event) => {
      const isTaken = isInside(event, FIELDS) || useViewer.getState().selection !== null;
      return event.key !== 'k' || hasModifier(event) || isTaken ? null : press;
    });
  });
  useEffect(() => code?.followTour(live), [code, live]);
  // Hide the tour's button during a replay, where it would invite the user to change the past.
  if (useReplayedStory()) return <FirstColumn head={what} text={then} isTouring />;
  return (
    <FirstColumn head={what} text={then} isTouring={tour.act !== null}>
      {/* Ignore the second click of a double click, which would trigger the next step. */}
      {next !== null && <NextButton words={next} onClick={({ detail }) => detail < 2 && press()} />}
      {code !== null && <code.TourLinks visit={tour} />}
    </FirstColumn>
  );
}
