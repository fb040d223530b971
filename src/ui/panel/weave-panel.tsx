// The panel beside the Weave: what asks for attention, the selected Region with a link to its ring, and
// the placement driver: stores, operators, schedulers, timestamps.

import { memo } from 'react';
import type { RegionId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import { Button } from '../kit/button.tsx';
import { CloseButton } from '../kit/close-button.tsx';
import { Icon } from '../kit/icon.tsx';
import { TxnList } from '../views/mvcc/txn-list.tsx';
import { useLive, useModel } from '../world/live.ts';
import { act } from '../actions/tools.ts';
import { setViewer, useViewer } from '../viewer/viewer-store.ts';
import { pdStores } from './inspect-cluster.ts';
import { Table } from './inspector.tsx';
import { GlyphMark } from './glyph.tsx';
import type { AlarmKind } from '../../projections/status/alarms.ts';
import type { Glyph } from '../../projections/wording/line.ts';
import { attentionOf, pdCard, regionRows } from './region-card.ts';
import { MergeButtons, MergePart } from './merge-part.tsx';
import { splitCard } from './split-card.ts';

const GLYPHS: Readonly<Record<AlarmKind, Glyph>> = {
  'no-majority': 'fault',
  forced: 'fault',
  impaired: 'fault',
  leaderless: 'timer',
  electing: 'candidate',
  rivals: 'leader',
  'old-lock': 'undetermined',
  lag: 'overdue',
};

export const lookAtRegion = (region: RegionId | null): void =>
  setViewer({ region, selection: null, panelOpen: true });

export const WeavePanel = memo(function WeavePanel() {
  const region = useViewer((viewer) => viewer.region);
  return (
    <div className="weave-panel">
      <Attention />
      <SplitPart focus={region} />
      <MergePart focus={region} />
      {region !== null && <RegionPart id={region} />}
      <TxnList />
      <PdPart />
    </div>
  );
});

function Attention() {
  const { list, more } = useModel(attentionOf);
  const chosen = useViewer((viewer) => viewer.region);
  if (list.length === 0) return null;
  const all = list.length + more;
  return (
    <section className="weave-part" aria-label="Regions that need attention">
      <h2 className="weave-part-title">
        {all === 1 ? '1 Region needs attention' : `${all} Regions need attention`}
      </h2>
      <ul>
        {list.map(({ region, kind, title, line }) => (
          <li key={region}>
            <button
              type="button"
              className="weave-attention"
              aria-pressed={region === chosen}
              onClick={() => lookAtRegion(region)}
            >
              <GlyphMark glyph={GLYPHS[kind]} />
              <span>
                <strong>{title}</strong>
                <small>{line}</small>
              </span>
              <Icon name="right" size={14} />
            </button>
          </li>
        ))}
      </ul>
      {more > 0 && <p className="panel-empty">and {more} more</p>}
    </section>
  );
}

/** A split that is under way, or was a moment ago. */
function SplitPart({ focus }: { focus: RegionId | null }) {
  const card = useModel((world, now) => splitCard(world, now, focus), [focus]);
  if (card === null) return null;
  return (
    <section className="weave-part" aria-label={card.title}>
      <header>
        <h2 className="weave-part-title">{card.title}</h2>
        <small>{card.line}</small>
      </header>
      <table className="weave-split">
        <thead>
          <tr>
            <td />
            {card.heads.map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {card.rows.map(([name, ...values]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {values.map((value, i) => (
                <td key={i}>{value}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <h3 className="panel-heading">On each store</h3>
      <Facts rows={card.stores} />
      <p>
        <strong>Nothing is copied.</strong> The split is one log entry. Each store splits its own
        replica when it applies that entry.
      </p>
    </section>
  );
}

const splitOf = (region: RegionId): PdCommand => ({
  type: 'split-region',
  region,
  policy: 'approximate',
  keys: [],
  space: 'raw',
});

function RegionPart({ id }: { id: RegionId }) {
  const { session } = useLive();
  const rows = useModel((world) => regionRows(world, id), [id]);
  if (rows.length === 0) return null;
  return (
    <section className="weave-part" aria-label={`Region ${id}`}>
      <header className="inspector-head">
        <h2 className="weave-part-title">Region {id}</h2>
        <CloseButton closes="Close this Region" onClose={() => setViewer({ region: null })} />
      </header>
      <Facts rows={rows} />
      <div className="inspector-actions">
        <Button look="small" onClick={() => setViewer({ view: 'ring' })}>
          Open as Ring
        </Button>
        <Button
          look="small"
          icon="cut"
          onClick={() => void act(session, { type: 'pd', request: splitOf(id) })}
        >
          Split in the middle
        </Button>
        <MergeButtons region={id} />
      </div>
    </section>
  );
}

/** A key range is code. */
const Facts = ({ rows }: { rows: readonly (readonly [string, string])[] }) => (
  <dl className="weave-facts">
    {rows.map(([name, words]) => (
      <div key={name}>
        <dt>{name}</dt>
        <dd className={name === 'Keys' ? 'weave-code' : undefined}>{words}</dd>
      </div>
    ))}
  </dl>
);

function PdPart() {
  const pd = useModel(pdCard);
  const stores = useModel(pdStores);
  const { session } = useLive();
  const toggleEviction = (): void => {
    const type = pd.evictsSlow ? 'remove-scheduler' : 'add-scheduler';
    const request: PdCommand = { type, name: 'evict-slow-store-scheduler', store: null };
    void act(session, { type: 'pd', request });
  };
  return (
    <section className="weave-part" aria-label="Placement driver">
      <h2 className="panel-heading">Placement driver</h2>
      <Table table={stores} />
      <h3 className="panel-heading">Operators</h3>
      {pd.operators.length === 0 ? (
        <p className="panel-empty">PD is not moving anything.</p>
      ) : (
        <ul className="weave-operators">
          {pd.operators.map((operator) => (
            <li key={operator.id}>
              <button
                type="button"
                className="weave-operator"
                onClick={() => lookAtRegion(operator.region)}
              >
                <strong>
                  R{operator.region} {operator.desc}
                </strong>
                <small>{operator.progress}</small>
                <small>{operator.why}</small>
                {operator.rejected !== null && <small>{operator.rejected}.</small>}
              </button>
            </li>
          ))}
        </ul>
      )}
      {pd.moreOperators > 0 && <p className="panel-empty">and {pd.moreOperators} more</p>}
      {pd.schedulers.length > 0 && (
        <>
          <h3 className="panel-heading">Schedulers</h3>
          <ul className="weave-schedulers">
            {pd.schedulers.map((name) => (
              <li key={name}>{name}</li>
            ))}
          </ul>
        </>
      )}
      <Button look="small" onClick={toggleEviction}>
        {pd.evictsSlow ? 'Stop evicting slow stores' : 'Evict slow stores'}
      </Button>
      <p className="panel-empty">Timestamps: {pd.timestamps}.</p>
      {pd.refused !== null && <p className="panel-empty">{pd.refused}</p>}
    </section>
  );
}
