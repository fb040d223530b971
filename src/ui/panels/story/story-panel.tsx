// Renders the side panel's default page: the narrator's headline, a suggested action, and past actions with results.

import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { onlyRegionOf } from '../../../projections/explanations/actions/headline-links.ts';
import { familyOf } from '../../../projections/pictures/views/names.ts';
import { isUserIssuable } from '../../../sim/command.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { showRegion } from '../../actions/table/one-region-actions.ts';
import { Button } from '../../components/button.tsx';
import { lazily } from '../../components/lazy-component.ts';
import { Loading } from '../../components/loading.tsx';
import { Phrased } from '../../components/phrased.tsx';
import { useSize } from '../../components/use-size.ts';
import { WholeLines } from '../../components/whole-lines.tsx';
import { unbroken } from '../../drawing/words.ts';
import { useIsPast, useLiveModel, useModel } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { closeSide, showSide } from '../../state/selection/panels.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useNarration } from '../../state/view/use-narration.ts';
import { useView } from '../../state/view/use-view.ts';
import { VIEW_PARTS } from '../../views/view-components.tsx';
import { NextStep } from './next-step-buttons.tsx';
import { NewestAction, StoryList } from './story-list.tsx';
import { WatchedNote } from './watched-note.tsx';

const ClassicCases = lazily(() => import('./step-table-buttons.tsx'), 'ClassicCases');

export function StoryPanel(): ReactNode {
  const { what, then, claims } = useNarration();
  const region = useModel((world) => onlyRegionOf(world, claims), [claims]);
  const [keepsHeight, setKeepsHeight] = useState(false);
  const [head, headSize] = useSize<HTMLDivElement>();
  const note = useScene(({ watched }) => watched?.note ?? null);
  const view = useView();
  const isFigure = familyOf(view) === 'figure';
  const { Panel, EventPanel } = VIEW_PARTS[view];
  const hasEvent = useViewer(({ selection }) => selection?.type === 'event');
  const ViewPanel = (hasEvent ? EventPanel : undefined) ?? Panel;
  // Hide the action list if the view has its own panel, or is the step table, which already shows what happened.
  const hasStory = ViewPanel === undefined && view !== 'steps';
  const body = useRef<HTMLDivElement>(null);
  const newestAction = useLiveModel(
    ({ deeds }) => deeds.list.findLast(({ command }) => isUserIssuable(command))?.action,
    [],
  );
  // The headline reports on each new action, so it comes back if the user has scrolled down to older rows.
  useLayoutEffect(() => {
    if (hasStory && newestAction !== undefined && body.current !== null) body.current.scrollTop = 0;
  }, [hasStory, newestAction]);
  const isPast = useIsPast();
  // Choosing a row changes the headline and adds rows above it, which could push the keyboard's focus out of sight.
  useLayoutEffect(() => {
    if (!isPast || headSize === null) return;
    const row = body.current?.querySelector('li[aria-current]:has(:focus-visible)');
    row?.scrollIntoView({ block: 'nearest' });
  }, [isPast, headSize]);
  return (
    <section className="job story-panel" aria-label={t('Now')}>
      <WholeLines className="job-body" ref={body}>
        {note !== null && <WatchedNote note={note} />}
        <div ref={head}>
          {/* Omit the explanation while a diagram is open, because the diagram has its own. */}
          <HeadlineText
            what={what}
            then={isFigure ? null : then}
            region={region}
            keepsHeight={keepsHeight}
          />
          {ViewPanel === undefined && (
            <div
              className="next-step"
              onPointerEnter={({ pointerType }) => setKeepsHeight(pointerType === 'mouse')}
              onPointerLeave={() => setKeepsHeight(false)}
              // On a phone, close the bottom sheet so that the action's effect is visible.
              onClick={() => closeSide('now')}
            >
              {note === null && <NextStep isFigure={isFigure} />}
            </div>
          )}
        </div>
        {hasStory && (
          <div
            className="story-rows"
            // Freeze the headline's height on a press, because the click changes its text and would shift the row.
            onPointerDown={() =>
              head.current?.style.setProperty('min-height', `${head.current.offsetHeight}px`)
            }
            onPointerLeave={() => head.current?.removeAttribute('style')}
          >
            <StoryList claims={claims} />
          </div>
        )}
        {view === 'steps' && ViewPanel === undefined && note === null && (
          <Loading isSmall>
            <ClassicCases />
          </Loading>
        )}
        {ViewPanel !== undefined && (
          <div className="view-panel">
            <Loading>
              <ViewPanel />
            </Loading>
          </div>
        )}
      </WholeLines>
      {hasStory ? (
        <Button look="text" className="all-events" onClick={() => showSide('events')}>
          {t('All events')}
        </Button>
      ) : (
        <NewestAction />
      )}
    </section>
  );
}

interface HeadlineTextProps {
  readonly what: string;
  readonly then: string | null;
  /** The Region that a click on the headline opens, if any. */
  readonly region: RegionId | null;
  /** Set while the pointer is on a button below the text, so that the button stays in place. */
  readonly keepsHeight: boolean;
}

/** The font scales to try when fitting a longer headline into the fixed height. If none fits, the box grows. */
const SIZES = [1, 0.93, 0.87];

function HeadlineText({ what, then, region, keepsHeight }: HeadlineTextProps) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = ref.current;
    if (box === null || !keepsHeight) return undefined;
    box.style.height = `${box.offsetHeight}px`;
    return () => box.removeAttribute('style');
  }, [keepsHeight]);
  useLayoutEffect(() => {
    const box = ref.current;
    if (box === null || !keepsHeight) return;
    for (const size of SIZES) {
      box.style.setProperty('--fit', String(size));
      if (box.scrollHeight <= box.clientHeight) return;
    }
    box.style.height = `${box.scrollHeight}px`;
  });
  const words = <Phrased text={unbroken(what)} />;
  return (
    <div className="headline-words" ref={ref}>
      <h2 className="job-headline">
        {region === null ? (
          words
        ) : (
          <button
            type="button"
            title={t('Show the replicas of Region {region}', { region })}
            onClick={() => {
              showRegion(region);
              closeSide('now');
            }}
          >
            {words}
          </button>
        )}
      </h2>
      {then !== null && <p className="job-text">{unbroken(then)}</p>}
    </div>
  );
}
