// The picture that Loom shows when it is embedded in another page. This is either the current step's figure or the
// cluster, where clicking a store kills or restarts it.

import { useEffect, useMemo, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import { isFigure, replacesCluster } from '../../../projections/pictures/views/names.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { isQuestionShown } from '../../actions/lesson/slide-text.ts';
import { useSize } from '../../components/use-size.ts';
import { VerdictLine } from '../../drawing/verdict-line.tsx';
import type { ViewProps } from '../../drawing/view-props.ts';
import { useIsPast, useLive, useModel } from '../../state/cluster/live.ts';
import { isQuestionOpen, setScene, tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { actionAhead } from '../../state/lesson/step-action.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { usePinned, useManyRegions, useView } from '../../state/view/use-view.ts';
import { useRegionShown } from '../../state/view/regions-shown.ts';
import { ClusterPicture } from '../../views/cluster/cluster-picture.tsx';
import { Totals } from '../../views/cluster/account-totals.tsx';
import { useLessonOptions } from '../../views/cluster/use-lesson-options.ts';
import { useTopicOptions } from '../../views/cluster/use-topic-options.ts';
import { SceneMarks } from '../../views/highlights/scene-marks.tsx';
import { View } from '../../views/view-components.tsx';
import { isOffScript, killOrRestart } from './embed-store.ts';
import { useFittingScale } from '../../components/use-fitting-scale.ts';
import { visibleNodesOf } from '../../../projections/pictures/cluster/visible-nodes.ts';

const PHONE_WIDTH = 700;
/** Below this scale a figure switches to its phone layout, which needs less height and so allows larger text. */
const COMPACT_BELOW = 0.8;
const FOOTER_HEIGHT = 56;
const UNTAGGED = { tags: {}, arrows: [] };

export function EmbedPicture(): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  const step = useScene(({ steps }) => steps.length);
  const hasMany = useManyRegions();
  const chosenView = useView();
  const isPast = useIsPast();
  // The list of calls is too large for an embed, so show the cluster instead.
  // “Choose a store to kill” does the same for a view that came with the link.
  const needsCluster = useScene(({ shows }) => shows === 'cluster' && replacesCluster(chosenView));
  const view = chosenView === 'calls' || needsCluster ? (hasMany ? 'weave' : 'ring') : chosenView;
  const scale = useFittingScale(ref, size, `${view} ${step}`);
  const maxWidth = isFigure(view) && scale < COMPACT_BELOW ? PHONE_WIDTH - 1 : Infinity;
  const space = size && {
    width: Math.min(maxWidth, size.width / scale),
    height: size.height / scale,
  };
  const phone = space !== null && space.width < PHONE_WIDTH;
  useEffect(() => returnToFigure(), []);
  useKillSelected();
  return (
    <>
      {view === 'schedule' ? (
        <div className="embed-hint" />
      ) : (
        <ClickHint hidesStores={replacesCluster(view)} />
      )}
      <div
        className="embed-picture stage"
        ref={ref}
        data-view={view}
        data-layout={phone ? 'phone' : 'desk'}
      >
        {!isPast && <SceneMarks isAlone />}
        {space !== null && space.height > 0 && (
          <div className="embed-scaled" style={{ ...space, scale: `${scale}` }}>
            <View name={view} {...space} scale={1} phone={phone} Cluster={Cluster} />
          </div>
        )}
      </div>
    </>
  );
}

/** Switches back to the lesson's picture when the step changes, because the step's text refers to that picture. */
const returnToFigure = (): (() => void) =>
  useScene.subscribe((state, before) => {
    if (state.steps !== before.steps && !isOffScript(state)) setScene({ shows: null });
  });

/**
 * Kills or restarts a store once it is selected. In some views a click only selects the store, and an embed has no
 * panel to offer these actions.
 */
function useKillSelected(): void {
  const live = useLive();
  const selection = useViewer((viewer) => viewer.selection);
  useEffect(() => {
    if (selection?.type !== 'node') return;
    select(null);
    void killOrRestart(live, selection.node);
  }, [live, selection]);
}

const hasStoreDown = (world: World): boolean =>
  Object.values(world.nodes).some(({ kind, status }) => kind === 'store' && status === 'down');

function ClickHint({ hidesStores }: { readonly hidesStores: boolean }): ReactNode {
  const isSwitched = useScene(({ shows }) => shows !== null);
  const isAsking = useScene((state) => isQuestionShown(state) && !isOffScript(state));
  const hasAction = useScene((state) => actionAhead(state) !== null && !isOffScript(state));
  const isDown = useModel(hasStoreDown);
  const words = isDown ? t('Click a store to kill or restart it') : t('Click a store to kill it');
  return (
    <div className="embed-hint">
      {!hidesStores && !isAsking && !hasAction && <span>{words}</span>}
      {(hidesStores || isSwitched) && (
        <button type="button" onClick={() => setScene({ shows: isSwitched ? null : 'cluster' })}>
          {isSwitched ? t('Back to the figure') : t('Choose a store to kill')}
        </button>
      )}
    </div>
  );
}

function Cluster({ name, width, height }: ViewProps): ReactNode {
  const live = useLive();
  const state = useScene();
  const isPast = useIsPast();
  const region = useRegionShown();
  const accounts = usePinned();
  const keys = useMemo(() => accounts.map((key) => boundOf('txn', key)), [accounts]);
  const lesson = useLessonOptions();
  const topicProps = useTopicOptions();
  const topic = tryShown(state) && topicProps.topic;
  const verdict = useModel((world) => topic?.verdict?.(world), [topic]);
  const isBank = accounts.length > 0 && topicProps.topic === undefined;
  // Hide a lesson's labels (tags) unless the picture shows the step that they describe. Also hide them while a question
  // is pending but not yet visible, because clicking a labeled store would answer it.
  const isTagged =
    !isPast && !isOffScript(state) && (!isQuestionOpen(state) || isQuestionShown(state));
  const onNode = (node: NodeId): boolean => {
    const isHandled =
      topicProps.onNode?.(node) === true || (isTagged && lesson.onNode?.(node) === true);
    if (!isHandled) void killOrRestart(live, node);
    return true;
  };
  const involved = useModel(visibleNodesOf);
  // A node that the lesson draws stays, so that it does not come and go as the playhead moves.
  const cast = involved === 'all' ? involved : (lesson.cast ?? involved);
  // Outside a lesson's steps, the text is generated from events. It may mention any node involved, so draw them all.
  const isNarrated = state.scene === null || isOffScript(state) || isPast;
  const footer = isBank || verdict ? FOOTER_HEIGHT : 0;
  return (
    <>
      <ClusterPicture
        width={width}
        height={height - footer}
        region={name === 'weave' ? null : region}
        keys={keys}
        favorsLeaders={isBank}
        {...lesson}
        {...topicProps}
        {...(!isTagged && UNTAGGED)}
        {...(isNarrated && { cast })}
        onNode={onNode}
      />
      <div className="embed-foot" data-narrow style={{ height: footer }}>
        {isBank && <Totals keys={accounts} />}
        {verdict && <VerdictLine verdict={verdict} />}
      </div>
    </>
  );
}
