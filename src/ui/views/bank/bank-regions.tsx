// The Regions under the accounts: a column each, a row for every store. Raft runs down the columns, beside the cells.

import { useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import type { Box } from '../../drawing/geometry.ts';
import { placeOf, px } from '../../drawing/place.ts';
import { useTouch } from '../controls/use-touch.ts';
import type { Lane, Lanes } from '../../drawing/lane-route.ts';
import { pathOf } from '../ring/lanes-view.tsx';
import { MessageLayer } from '../ring/message-layer.tsx';
import { TOO_FAST, useTempo } from '../../state/cluster/tempo.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { bankRegions, type RegionModel, type ReplicaCell } from './bank-cells.ts';
import type { BankLayout } from './bank-layout.ts';
import { NodeName, RegionName } from '../controls/named-thing.tsx';

interface ColumnsProps {
  readonly keys: readonly Bytes[];
  readonly layout: BankLayout;
}

export function RegionColumns({ keys, layout }: ColumnsProps) {
  const { stores, regions, others } = useStageModel((world) => bankRegions(world, keys), [keys]);
  if (layout.low) return null;
  if (layout.look === 'phone')
    return <PhoneReplicas regions={regions} keys={keys} layout={layout} />;
  const rows = rowsOf(layout, stores.length);
  const { under } = layout;
  const columns = regions.map((region) => ({ region, box: columnOf(region, keys, layout) }));
  return (
    <>
      {stores.map((store, i) => (
        <div
          key={store.store}
          className="bank-store"
          data-down={store.down}
          style={placeOf({ x: 32, y: rows.top(i), width: under.width - 56, height: rows.height })}
        >
          <NodeName node={store.store}>
            <strong>{store.name}</strong>
          </NodeName>
          <span>{layout.look === 'large' ? store.does : store.shortDoes}</span>
        </div>
      ))}
      {columns.map(({ region, box }) => (
        <div key={region.id}>
          <p className="bank-region" style={placeOf({ ...box, y: under.y + 4, height: 24 })}>
            <RegionName region={region.id} aria-label={t('Region {id}', { id: region.id })}>
              <strong>R{region.id}</strong>
            </RegionName>{' '}
            {region.range}
          </p>
          {region.cells.map((cell) => {
            const place = stores.findIndex(({ store }) => store === cell.store);
            const at = { ...box, y: rows.top(place), height: rows.height };
            return <Cell key={cell.store} cell={cell} box={at} indexed={rows.height >= 80} />;
          })}
          <Brackets
            region={region}
            box={box}
            rows={rows}
            stores={stores.map(({ store }) => store)}
          />
        </div>
      ))}
      {others > 0 && (
        <button
          type="button"
          className="text-button bank-others"
          onClick={() => setViewer({ pinned: [], view: 'weave' })}
        >
          {t('{count, plural, one {# other Region} other {# other Regions}}', { count: others })}
        </button>
      )}
    </>
  );
}

interface Rows {
  readonly top: (row: number) => number;
  readonly height: number;
}

function rowsOf({ under, look }: BankLayout, count: number): Rows {
  const first = under.y + (look === 'large' ? 36 : 32);
  const pitch = Math.min(look === 'large' ? 116 : 82, (under.y + under.height - first - 4) / count);
  const height = Math.min(look === 'large' ? 87 : 66, pitch - 10);
  return { top: (row) => first + row * pitch, height };
}

const WIDEST = 262;
const COLUMN_GAP = 34;

/** A Region stands under its first account. */
function columnOf({ keys: own }: RegionModel, keys: readonly Bytes[], layout: BankLayout): Box {
  const firstOf = (some: readonly Bytes[]) => keys.findIndex((key) => some.includes(key));
  const box = layout.accounts[firstOf(own)] ?? { x: 0, y: 0, width: 0, height: 0 };
  if (!layout.brief) return box;
  // Where a Region holds the next account too, its replicas have that one's room.
  const next = layout.accounts.find((_, i) => i > firstOf(own) && !own.includes(keys[i] ?? ''));
  const room = (next?.x ?? box.x + WIDEST + COLUMN_GAP) - box.x - COLUMN_GAP;
  return { ...box, width: Math.min(WIDEST, room) };
}

/** A narrow cell first does without its oldest entry, then without the place of the next one. */
const entriesIn = (width: number): [from: number, to: number] => [
  width < 220 ? 1 : 0,
  width < 170 ? 3 : 4,
];

function Cell({ cell, box, indexed }: { cell: ReplicaCell; box: Box; indexed: boolean }) {
  const tool = useViewer((viewer) => viewer.tool);
  const chosen = useViewer(
    ({ selection, region }) =>
      selection?.type === 'node' && selection.node === cell.store && region === cell.region,
  );
  const { chooseNode } = useTouch(tool);
  const { store, region, word, term, leads, down, asks, entries, lock, ariaLabel } = cell;
  return (
    <button
      type="button"
      className="bank-cell"
      data-cell={`${store} ${region}`}
      data-leads={leads}
      data-down={down}
      data-asks={asks}
      data-chosen={chosen}
      aria-pressed={chosen}
      aria-label={ariaLabel}
      style={placeOf(box)}
      onClick={({ shiftKey }) => {
        setViewer({ region });
        chooseNode(store, shiftKey);
      }}
    >
      {lock !== null && <span className="cell-lock" aria-hidden="true" />}
      <span className="cell-head">
        <strong>{word}</strong>
        <span>{t('term {term}', { term })}</span>
      </span>
      <span className="cell-entries" aria-hidden="true">
        {entries.slice(...entriesIn(box.width)).map((entry) => (
          <span key={entry.index} data-kind={entry.kind} data-state={entry.state}>
            {indexed && <small>{entry.word === null ? '' : entry.index}</small>}
            <b>{entry.word}</b>
          </span>
        ))}
      </span>
    </button>
  );
}

const BRACKET = 9;

interface BracketsProps {
  readonly region: RegionModel;
  readonly box: Box;
  readonly rows: Rows;
  readonly stores: readonly string[];
}

/** The way of Raft’s messages, beside the cells. */
function Brackets({ region, box, rows, stores }: BracketsProps) {
  const { playing, rate, heartbeats, messages } = useTempo();
  const peers = region.cells.map(({ store }) => store).join(' ');
  const leader = region.cells.find(({ leads }) => leads)?.store ?? null;
  const names = stores.join(' ');
  const right = box.x + box.width;
  const { height } = rows;
  const first = rows.top(0);
  const pitch = rows.top(1) - first;
  const lanes = useMemo((): Lanes => {
    const all = new Map<string, Lane>();
    const middle = (store: string) => first + names.split(' ').indexOf(store) * pitch + height / 2;
    for (const a of peers.split(' '))
      for (const b of peers.split(' ')) {
        const from = middle(a);
        const to = middle(b);
        const x = right + BRACKET + (from < to ? 0 : 7);
        if (a !== b)
          all.set(`${a}>${b}`, [
            { x: right + 3, y: from },
            { x, y: from },
            { x, y: to },
            { x: right + 3, y: to },
          ]);
      }
    return all;
  }, [peers, names, right, first, pitch, height]);
  const bottom = rows.top(stores.length);
  return (
    <svg
      className="bank-brackets"
      viewBox={`0 0 ${right + 40} ${bottom}`}
      style={{ width: px(right + 40), height: px(bottom) }}
    >
      {[...lanes].map(([key, lane]) =>
        key.startsWith(`${leader}>`) ? <path key={key} className="lane" d={pathOf(lane)} /> : null,
      )}
      <MessageLayer
        lanes={lanes}
        region={region.id}
        radius={5.5}
        area={{ x: 0, y: 0, width: right + 40, height: bottom }}
        obstacles={[]}
        words="none"
        heartbeats={heartbeats}
        hidden={!messages}
        crossFor={Math.max(120_000, Math.min(rate, TOO_FAST) * 1.2)}
        still={!playing}
      />
    </svg>
  );
}

/** On a phone: small replicas on the outer side of their accounts. */
function PhoneReplicas({
  regions,
  keys,
  layout,
}: ColumnsProps & { readonly regions: readonly RegionModel[] }) {
  const [first, second] = regions;
  const rows = [
    { region: first, y: layout.under.y },
    {
      region: regions.length > 1 ? second : undefined,
      y: layout.under.y + layout.under.height - 40,
    },
  ];
  const tool = useViewer((viewer) => viewer.tool);
  const { chooseNode } = useTouch(tool);
  const chosen = useViewer(({ selection, region }) =>
    selection?.type === 'node' ? `${selection.node} ${region}` : null,
  );
  return rows.map(
    ({ region, y }) =>
      region !== undefined && (
        <div
          key={`${region.id} ${keys.length}`}
          className="bank-chips"
          style={placeOf({ ...layout.under, y, height: 40 })}
        >
          {region.cells.slice(0, 3).map((cell) => (
            <button
              key={cell.store}
              type="button"
              className="bank-chip"
              data-cell={`${cell.store} ${region.id}`}
              data-chosen={chosen === `${cell.store} ${region.id}`}
              data-leads={cell.leads}
              data-down={cell.down}
              aria-label={cell.ariaLabel}
              onClick={() => {
                setViewer({ region: region.id });
                chooseNode(cell.store);
              }}
            >
              <strong>{cell.store.toUpperCase()}</strong> {cell.word}
              {cell.lock !== null && <span className="chip-lock" aria-hidden="true" />}
            </button>
          ))}
        </div>
      ),
  );
}
