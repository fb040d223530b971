// A lesson's picture of its only Region: its cards, or the two sides of a partition. A lesson about Raft has the logs beside them.

import { t } from '../../../language/translate.ts';
import { comesBefore } from '../../../lessons/road.ts';
import { pdMembers } from '../../../projections/cluster/pd-group.ts';
import { storesOf } from '../../../projections/cluster/questions.ts';
import type { World } from '../../../projections/state/world.ts';
import { named } from '../../../projections/views/names.ts';
import { placeOf } from '../../drawing/place.ts';
import type { Size } from '../../components/use-size.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { usePanels } from '../../state/selection/panels.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { RegionHead } from '../cards/region-head.tsx';
import { RegionPicture } from '../cards/region-picture.tsx';
import { LogTableButton } from '../logs/log-table.tsx';
import { LogView } from '../logs/log-view.tsx';
import { quorumModel } from '../logs/quorum-model.ts';
import { QuorumRow } from '../logs/quorum-row.tsx';
import { hasRoomForPd } from '../ring/cluster-layout.ts';
import { SidesView } from '../sides/sides-view.tsx';
import { useSides } from '../sides/use-sides.ts';
import { useModel } from '../../state/cluster/live.ts';
import { pictureShown, useScene } from '../../state/lesson/scene-store.ts';
import { arrangeStage } from './stage-layout.ts';

export const storeCount = (world: World) => storesOf(world).length || world.cluster.stores || 3;
export const memberCount = (world: World): number => pdMembers(world).length;

export interface ArrangedProps {
  readonly width: number;
  readonly height: number;
  readonly phone: boolean;
}

/** Whether a lesson is open without its tools, and the road has not come to this word yet. */
function useIsBefore(word: 'region' | 'pd'): boolean {
  const hasTools = useRoute((route) => route.tools === true);
  return useScene(({ scene }) => scene !== null && comesBefore(scene.id, word)) && !hasTools;
}

export function OneRegion({ width, height, phone }: ArrangedProps) {
  const hasSides = useSides();
  // A phone has no room for a title that says nothing new.
  const hasHead = !useIsBefore('region') && !phone;
  const size = { width, height };
  return (
    <>
      {hasHead && <RegionHead />}
      {hasSides ? (
        <div className="stage-part" style={placeOf({ x: 0, y: 0, ...size })}>
          <SidesView {...size} />
        </div>
      ) : (
        <Cards {...size} phone={phone} />
      )}
    </>
  );
}

interface CardsProps extends Size {
  readonly phone: boolean;
}

function Cards({ width, height, phone }: CardsProps) {
  const stores = useModel(storeCount);
  const members = useModel(memberCount);
  const isAboutRaft = useScene(
    (state) => state.scene !== null && !named(pictureShown(state)).isPlain,
  );
  const isBench = useRoute((route) => route.tools === true);
  const hasDrawerLogs = usePanels(({ drawer }) => drawer.includes('logs')) && isBench;
  const isBeforePd = useIsBefore('pd');
  const { ring, logs, logsBelow, rule } = arrangeStage({
    width,
    height,
    stores,
    hasLogs: isAboutRaft && !hasDrawerLogs && !phone,
  });
  const hasMembers = hasRoomForPd(width, stores, members);
  return (
    <>
      <div className="stage-part" style={placeOf(ring)}>
        <RegionPicture
          width={ring.width}
          height={ring.height}
          isDense={isAboutRaft || hasDrawerLogs}
          isPhone={phone}
          hasActions={isBench}
          cast={isBeforePd ? 'no-pd' : hasMembers ? 'all' : 'no-members'}
        />
      </div>
      {logs !== null && (
        <div className={logsBelow ? 'stage-part stage-logs' : 'stage-part'} style={placeOf(logs)}>
          <LogView width={logs.width} height={logs.height} />
          <LogTableButton />
        </div>
      )}
      {rule !== null && (
        // It scrolls in a low window, so the keyboard must be able to reach it.
        <div
          className="stage-part stage-why"
          style={placeOf(rule)}
          tabIndex={0}
          role="group"
          aria-label={t('The commit rule')}
        >
          <CommitRule />
        </div>
      )}
    </>
  );
}

/** Why the entry in question is committed, or is not. */
function CommitRule() {
  const chosen = useViewer((viewer) =>
    viewer.selection?.type === 'entry' ? viewer.selection.index : viewer.hoveredIndex,
  );
  const model = useModel((world, _now, region) => quorumModel(world, region, chosen), [chosen]);
  if (model === null) return null;
  return (
    <>
      <h3 className="why-head">{model.head}</h3>
      <p className="why-text">{model.text}</p>
      <QuorumRow model={model} />
    </>
  );
}
