// What the pictures of keys say about a Region: its name, who leads it, and the stores that hold it.

import { t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { leadWords } from '../../../projections/status/lead-words.ts';
import type { MapRegion } from '../../../projections/pd/ordered-map.ts';
import { storeStatus } from '../../../projections/cluster/store-status.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { useTouch } from '../controls/use-touch.ts';
import { RegionName } from '../controls/named-thing.tsx';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { useModel } from '../../state/cluster/live.ts';

/** With the tools, the name selects the Region. */
export function RegionTitle({ id, tools }: { readonly id: RegionId; readonly tools: boolean }) {
  const name = <strong>{t('Region {id}', { id })}</strong>;
  return tools ? <RegionName region={id}>{name}</RegionName> : name;
}

export const Leads = ({ id }: { readonly id: RegionId }) =>
  useModel((world) => leadWords(world, id), [id]);

export const Replicas = ({ region: { id, stores, leader } }: { readonly region: MapRegion }) => (
  <span className="keys-replicas">
    {stores.map((store) => (
      <Replica key={store} store={store} region={id} leads={store === leader} />
    ))}
  </span>
);

function Replica({ store, region, leads }: { store: NodeId; region: RegionId; leads: boolean }) {
  const { chooseNode } = useTouch();
  const status = useModel((world) => storeStatus(world, store).kind, [store]);
  const isChosen = useViewer(
    ({ selection, region: focus }) =>
      selection?.type === 'node' && selection.node === store && focus === region,
  );
  return (
    <button
      type="button"
      className="named-thing"
      data-cell={`${store} ${region}`}
      data-chosen={isChosen}
      data-leads={leads}
      data-status={status}
      aria-pressed={isChosen}
      // The keys 1 to 9 select a store, so that hundreds of replicas need no tab stops.
      tabIndex={-1}
      onClick={({ shiftKey }) => {
        if (useViewer.getState().tool === null) setViewer({ region });
        chooseNode(store, shiftKey);
      }}
    >
      {nodeName(store)}
    </button>
  );
}
