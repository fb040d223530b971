// The right panel: the chosen thing above, the events below, the legend at the foot.

import { memo } from 'react';
import type { World } from '../../projections/state/world.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { shown } from '../../projections/state/format.ts';
import { usePinned } from '../world/pins.ts';
import { TransferPanel } from '../views/bank/transfer-panel.tsx';
import { Icon } from '../kit/icon.tsx';
import { useScreenKind } from '../kit/use-size.ts';
import { ChroniclePanel } from '../views/chronicle/chronicle-panel.tsx';
import { ComparePanel } from '../views/compare/compare-panel.tsx';
import { SpacetimeDetails } from '../views/spacetime/lazy.tsx';
import { WhySection } from '../controls/console/ask-why.tsx';
import { LinkSquares } from '../controls/faults/link-squares.tsx';
import { useCost } from '../controls/faults/aim.ts';
import { CostPanel } from '../controls/faults/cost-panel.tsx';
import { toolKind } from '../controls/faults/tool-work.ts';
import { MessageList } from '../controls/faults/message-list.tsx';
import { txnKeys } from '../views/mvcc/mvcc-model.ts';
import { TxnList } from '../views/mvcc/txn-list.tsx';
import { useModel } from '../world/live.ts';
import { isKeyPicture } from '../../scenes/scene-format.ts';
import { isApart, useView } from '../world/use-view.ts';
import { setViewer, useViewer } from '../viewer/viewer-store.ts';
import { WeavePanel } from './weave-panel.tsx';
import { EventsList } from './events-list.tsx';
import { Inspector } from './inspector.tsx';
import { Legend } from './legend.tsx';

/** Replication goes on in the background. */
const OF_THE_BANK = ['clients', 'faults'] as const;

/** As a drawer it can be closed. */
export const RightPanel = memo(function RightPanel({ drawer }: { drawer: boolean }) {
  const selection = useViewer((viewer) => viewer.selection);
  const messages = useViewer((viewer) => viewer.messagesOpen);
  const { lowPanel } = useScreenKind();
  // Where the panel is low, the squares come with the tools that are pointed at them.
  const linking = useViewer(({ tool }) => tool !== null && toolKind(tool).on.includes('link'));
  const view = useView();
  const weave = view === 'weave';
  const apart = isApart(view);
  const bank = usePinned().length > 0;
  const cost = useCost();
  const inspects = selection !== null && selection.type !== 'event';
  return (
    <aside className="right-panel" aria-label="Details and events">
      {drawer && !inspects && (
        <button
          type="button"
          className="button button-bare button-small drawer-close"
          aria-label="Close the panel"
          onClick={() => setViewer({ panelOpen: false })}
        >
          <Icon name="close" />
        </button>
      )}
      {messages && <MessageList />}
      {!inspects && view === 'chronicle' && <ChroniclePanel />}
      {!inspects && view === 'compare' && <ComparePanel />}
      {inspects && <Inspector selection={selection} />}
      {!inspects && cost !== null && <CostPanel cost={cost} />}
      {!inspects && !apart && cost === null && (
        <>
          {!messages && bank && <TransferPanel startTs={null} />}
          {!messages && !bank && (weave ? <WeavePanel /> : <Data />)}
          {!messages && !weave && !bank && <TxnList />}
          {!messages && !weave && !bank && (!lowPanel || linking) && <LinkSquares />}
        </>
      )}
      {!inspects && view === 'spacetime' && <SpacetimeDetails />}
      {selection?.type === 'event' && view !== 'spacetime' && <WhySection selection={selection} />}
      {!inspects && isKeyPicture(view) && <TxnList />}
      {(!apart || isKeyPicture(view) || (view === 'spacetime' && selection === null)) && (
        <EventsList key={`${bank}`} title="Events" first={bank ? OF_THE_BANK : null} />
      )}
      {/* Versions need the room. */}
      {!apart && selection?.type !== 'key' && (
        <Legend folded={weave || bank || (lowPanel && linking)} />
      )}
    </aside>
  );
});

/** More keys are counted. */
const MOST_KEYS = 12;

interface HeldData {
  readonly pairs: [string, string][];
  readonly more: number;
  readonly others: boolean;
}

function dataOf(world: World, _now: Micros, region: RegionId): HeldData {
  const pairs = world.regions[region]?.data ?? [];
  return {
    pairs: pairs.slice(0, MOST_KEYS).map(([key, value]) => [shown(key), shown(value)]),
    more: Math.max(0, pairs.length - MOST_KEYS),
    others: txnKeys(world).length > 0,
  };
}

/** The raw keys of the cluster, where nothing is chosen. Those of transactions have a list of their own. */
function Data() {
  const { pairs, more, others } = useModel(dataOf);
  if (pairs.length === 0 && others) return null;
  return (
    <section className="data-held" aria-label="Data">
      <h2 className="panel-heading">{others ? 'Raw keys, as applied' : 'Data, as applied'}</h2>
      {pairs.length === 0 ? (
        <p className="panel-empty">No key has been written yet.</p>
      ) : (
        <ul className="data-pairs">
          {pairs.map(([key, value]) => (
            <li key={key}>
              {key}={value}
            </li>
          ))}
          {more > 0 && <li className="data-more">and {more} more</li>}
        </ul>
      )}
    </section>
  );
}
