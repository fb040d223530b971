// Draws a client's Region cache beside the actual Regions, with PD above and the client's newest request between them.

import {
  useState,
  type ComponentProps,
  type CSSProperties,
  type FormEvent,
  type ReactNode,
} from 'react';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { t } from '../../../language/translate.ts';
import type { MapKey } from '../../../projections/topics/pd/ordered-map.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { runLinesAndPlay } from '../../actions/tools.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { sentence } from '../../components/sentence.tsx';
import { KeyTile } from '../../drawing/key-tile.tsx';
import { RegionName } from '../../drawing/region-name.tsx';
import { StoreCard } from '../../drawing/store-card.tsx';
import { useModel, useSession } from '../../state/cluster/live.ts';
import { useIsAhead, useScene } from '../../state/lesson/scene-store.ts';
import {
  clientMapOf,
  keyWord,
  type CacheEntry,
  type ClientMap,
  type RegionDescription,
  type ActualRegion,
} from './client-map-model.ts';
import {
  KeyField,
  RunButton,
  ScrollingList,
  useChoice,
  useScrollWindow,
  type PictureProps,
} from './picture-parts.tsx';
import { RegionStatusLabel, NamedRegion } from './region-parts.tsx';
import { useViewFocus } from '../../state/view/view-focus.ts';
import { useHeadline } from '../../state/selection/view-words.ts';
import { clientMapVerdict } from './key-verdicts.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

const clientsOf = (world: World): NodeId[] => Object.keys(world.clients);

/** Picks the client to show. The user's choice comes first, then the lesson's highlight, then the first client. */
function useClient(step: string) {
  const clients = useModel(clientsOf);
  const highlighted = useScene(({ steps }) =>
    clients.find((each) => steps.at(-1)?.highlight.includes(`client:${each}`)),
  );
  const [chosen, choose] = useChoice<NodeId>(step);
  useViewFocus(chosen === null ? undefined : `cache-${chosen}`, /^cache-(c\d+)$/, choose);
  const client = clients.find((each) => each === chosen) ?? highlighted ?? clients[0] ?? 'c1';
  return { clients, client, choose };
}

function cacheWords({ isUp, cache }: ClientMap): string {
  if (!isUp) return t('A client keeps its cache only in memory.');
  if (cache.length === 0) return t('It asks PD when it first needs one, and remembers the answer.');
  return cache.every(({ state }) => state === 'same')
    ? t('It sends requests for these Regions straight to their leaders, without asking PD.')
    : t('Nobody tells a client about a change. It finds out when a request fails.');
}

/** Sizes the grid, with a row per actual Region, at the largest font where all rows fit. If none fits, the list scrolls. */
function measuresOf({ width, height, tools }: PictureProps, { regions, calls }: ClientMap) {
  const count = regions.length;
  const wide = width >= 800;
  const low = height < 680;
  const free = height - (wide ? (low ? 124 : 170) : 64) - (tools ? 44 : 0);
  // Whether the grid fits at this font size. The calls between the two maps need extra width, and a rejected call
  // and its retry each need a taller row.
  const fits = (size: number): boolean => size * 54 <= width && size * (7.4 * count + 4) <= free;
  const fontSize = wide ? ([20, 17, 15].find(fits) ?? 14) : 13;
  // A narrow screen lists the calls below the grid. If there is not enough height for both, only the row of the
  // requested key keeps its details.
  const isBrief = !wide && !tools && calls.length > 0 && count * 90 + calls.length * 40 > free;
  // A row is at least `pitch` tall, and grows to fit its keys and calls.
  const pitch = wide ? fontSize * 7 : isBrief ? 48 : 76;
  const minHeight = wide ? Math.min(free, fontSize * (8 * count + 6)) : 0;
  return { wide, low, isBrief, fontSize, pitch, minHeight };
}

type Cell = { from: number; to: number; entries: CacheEntry[] };

/**
 * Groups the cached Regions into grid cells, each spanning the rows of the actual Regions that it overlaps. After a
 * merge, several cached Regions overlap the same actual Region, and so share a cell.
 */
function cellsOf({ cache, regions }: ClientMap): Cell[] {
  const cells = [];
  for (let row = 0, next = 0; row < regions.length; row++) {
    const cell: Cell = { from: row, to: row, entries: [] };
    for (let entry = cache[next]; entry && entry.rows[0] <= row; entry = cache[++next]) {
      cell.entries.push(entry);
      row = cell.to = Math.max(row, entry.rows[1]);
    }
    cells.push(cell);
  }
  return cells;
}

const toneOf = ({ state }: CacheEntry): string => (state === 'same' ? 'commit' : 'lock');

const rowsOf = (from: number, to = from): CSSProperties => ({ gridRow: `${from + 1} / ${to + 2}` });

export function ClientMapView(props: PictureProps): ReactNode {
  const clientChoice = useClient(props.step);
  const { client } = clientChoice;
  const hasEpoch = !useIsAhead('mark:epoch');
  const model = useModel((world) => clientMapOf(world, client, hasEpoch), [client, hasEpoch]);
  const [picked, pick] = useState<MapKey | null>(null);
  // `sought` is the key of the client's newest request, with the row of the Region that really holds it.
  const { sought, regions, calls } = model;
  const { wide, low, isBrief, fontSize, pitch, minHeight } = measuresOf(props, model);
  const verdict = clientMapVerdict(model);
  useHeadline({ what: verdict.parts.map(({ text }) => text).join(''), then: cacheWords(model) });
  const soughtRow = sought?.row ?? 0;
  // An outcome goes in the same row as the call that it answers.
  const targetRows = calls.map(({ row }, i) => row ?? calls[i - 1]?.row ?? soughtRow);
  // Calls read downward in order, so an attempt moves up if its retry goes to a row above it.
  const callRows = targetRows.map((_, i) => Math.min(...targetRows.slice(i)));
  const scroll = useScrollWindow(
    props.height,
    sought && [
      soughtRow * pitch,
      (Math.max(soughtRow, ...callRows) + (wide ? 2.5 : isBrief ? 1.7 : 1.1)) * pitch,
    ],
    `${client} ${sought?.op} ${calls.length} ${props.height}`,
  );
  const shows = (from: number, to = from): boolean => scroll.shows(from * pitch, (to + 4) * pitch);
  const cells = cellsOf(model).filter(({ from, to }) => shows(from, to));
  const firstKey = regions.flatMap(({ keys }) => keys)[0] ?? { space: 'raw' as const, key: 'ann' };
  const callIndexes = [...calls.keys()];
  // Untranslated: this is CSS.
  const gridTemplateRows = `repeat(${regions.length}, minmax(${pitch}px, auto))`;
  return (
    <div
      className="routes"
      data-wide={wide || undefined}
      data-low={low || undefined}
      data-brief={isBrief || undefined}
      data-calls={calls.length > 0 || undefined}
      style={{ fontSize }}
    >
      <Directory model={model} />
      <PictureVerdict verdict={verdict} />
      <div className="routes-heads">
        <p>
          <strong data-names={`client:${client}`}>{t('{client}’s map', { client })}</strong>{' '}
          {model.isUp ? t('what it remembers') : t('the client is down')}
        </p>
        <p>{sentence('<strong>The true map</strong> on the stores')}</p>
      </div>
      <ScrollingList scroll={scroll} name={t('Both maps')} style={{ minHeight, gridTemplateRows }}>
        <ul className="routes-side" aria-label={t('{client}’s map', { client })}>
          {cells.map(({ from, to, entries }) => (
            <li
              key={from}
              style={rowsOf(from, to)}
              data-aside={soughtRow < from || soughtRow > to || undefined}
            >
              {entries.length === 0 && <p className="routes-unknown">{t('not known yet')}</p>}
              {entries.map((entry) => (
                <CachedRegionBox key={`${entry.id} ${entry.version}`} entry={entry} model={model} />
              ))}
            </li>
          ))}
        </ul>
        <ul className="routes-side" aria-label={t('The true map')}>
          {regions.map(
            (region, row) =>
              shows(row) && (
                <li key={region.id} style={rowsOf(row)} data-aside={row !== soughtRow || undefined}>
                  <ActualRegionBox
                    region={region}
                    row={row}
                    model={model}
                    onPick={props.tools ? pick : null}
                  />
                </li>
              ),
          )}
        </ul>
        {wide && (
          <>
            {cells.map(
              ({ from, to, entries: [entry] }) =>
                entry &&
                !callRows.some((row) => from <= row && row <= to) && (
                  <p
                    key={from}
                    className="routes-match"
                    data-tone={toneOf(entry)}
                    style={rowsOf(from, to)}
                  >
                    <Icon name={entry.state === 'same' ? 'check' : 'close'} />
                  </p>
                ),
            )}
            <div className="routes-between" role="group" aria-label={t('The newest request')}>
              {[...new Set(callRows)].map((row) => (
                <Calls
                  key={row}
                  model={model}
                  only={callIndexes.filter((i) => callRows[i] === row)}
                  superseded={callIndexes.filter((i) => targetRows[i] !== row)}
                  style={rowsOf(row)}
                />
              ))}
            </div>
          </>
        )}
      </ScrollingList>
      {!wide && (
        <Calls
          model={model}
          only={callIndexes.slice(isBrief ? -2 : -3)}
          aria-label={t('The newest request')}
        />
      )}
      {props.tools && <Tools {...clientChoice} pick={pick} picked={picked ?? firstKey} />}
    </div>
  );
}

const Directory = ({ model }: { model: ClientMap }): ReactNode => (
  <div className="routes-top">
    <p className="routes-lookup">
      <span>{model.lookup}</span>
    </p>
    <StoreCard look="follower" name="PD" words={t('keeps the directory')} data-names="pd">
      <p>{model.pdKnows}</p>
    </StoreCard>
    <p className="routes-report">
      <span>{t('Leaders report every change')}</span>
    </p>
  </div>
);

/** Shows what a map records about a Region besides its key range: the leader and the epoch. */
function Route({ region, isActual }: { region: RegionDescription; isActual?: boolean }): ReactNode {
  const { id, leader, version } = region;
  const hasEpoch = !useIsAhead('mark:epoch');
  return (
    <div className="routes-route">
      {leader === null ? (
        <p>{isActual ? <RegionStatusLabel id={id} /> : t('no leader')}</p>
      ) : (
        <StoreCard look="leader" name={nodeName(leader)} words={t('leader')} />
      )}
      {hasEpoch && (
        <b data-names={isActual ? 'mark:epoch' : undefined}>{t('epoch {version}', { version })}</b>
      )}
    </div>
  );
}

function CachedRegionBox({ entry, model }: { entry: CacheEntry; model: ClientMap }): ReactNode {
  const { sought, client, regions } = model;
  const { rows, state, id, name } = entry;
  // Untranslated: this is a state.
  const isOutOfDate = state === 'out of date';
  const coversSought = sought !== null && rows[0] <= sought.row && sought.row <= rows[1];
  const border = rows[0] < rows[1] ? regions[rows[0] + 1]?.from : null;
  return (
    <NamedRegion
      className="routes-region"
      region={id}
      keys={name}
      // Remove `data-band`, so that a lesson's highlight marks the actual Region and not this cached copy.
      data-band={undefined}
      data-state={state}
      data-tone={state === 'same' ? undefined : 'lock'}
      data-names={state === 'same' ? undefined : 'mark:stale'}
    >
      <Route region={entry} />
      <p className="routes-state" data-tone={toneOf(entry)}>
        <strong>
          {state === 'same' ? t('up to date') : isOutOfDate ? t('out of date') : t('wrong leader')}
        </strong>
        {coversSought && isOutOfDate
          ? sentence('{client} thinks <code>{key}</code> is in here', {
              client,
              key: keyWord(sought.key),
            })
          : border && t('{client} has not heard of the split at {border}', { client, border })}
      </p>
    </NamedRegion>
  );
}

interface ActualRegionProps {
  readonly region: ActualRegion;
  readonly row: number;
  readonly model: ClientMap;
  readonly onPick: ((key: MapKey) => void) | null;
}

function ActualRegionBox({ region, row, model, onPick }: ActualRegionProps): ReactNode {
  const { sought, cache } = model;
  const { id, name, from, keys, more } = region;
  const isUnknownSplit = from !== null && cache.some(({ rows }) => rows[0] < row && row <= rows[1]);
  return (
    <NamedRegion className="routes-region" region={id} keys={name} tools={onPick !== null}>
      <Route region={region} isActual />
      {isUnknownSplit && <mark className="ellipsis">{t('split at {from}', { from })}</mark>}
      <div className="routes-keys">
        {keys.map(({ space, key, value, locked }) => (
          <KeyTile
            key={`${space} ${key}`}
            isRow
            isButton={onPick !== null}
            name={keyWord(key)}
            value={shown(value)}
            lock={locked ? {} : undefined}
            data-key={key}
            data-space={space}
            data-sought={(sought?.row === row && sought.key === key) || undefined}
            onClick={() => onPick?.({ space, key })}
          />
        ))}
        {more > 0 && <small>{t('{count} more', { count: more })}</small>}
      </div>
    </NamedRegion>
  );
}

const TONES = { request: 'replication', failure: 'fault', outcome: 'commit' } as const;

interface CallsProps extends ComponentProps<'ol'> {
  readonly model: ClientMap;
  /** The indexes of the calls to show. */
  readonly only: readonly number[];
  /** The indexes of the calls that went to another Region than the one beside this list. */
  readonly superseded?: readonly number[];
}

/** Lists a request's calls. */
function Calls({ model: { calls }, only, superseded, ...rest }: CallsProps): ReactNode {
  const newest = calls.findLastIndex(({ kind }) => kind === 'request');
  return (
    <ol className="routes-calls" {...rest}>
      {calls.map(
        ({ kind, head, regions, detail }, i) =>
          only.includes(i) && (
            <li
              key={i}
              data-kind={kind}
              data-superseded={superseded?.includes(i) || undefined}
              data-tone={kind === 'outcome' && detail === '' ? 'fault' : TONES[kind]}
              data-names={
                kind === 'failure' ? 'mark:rejection' : i === newest ? 'mark:request' : undefined
              }
            >
              <i aria-hidden="true">{i + 1}</i>
              <strong>{head}</strong>
              {regions?.map(({ id, name }) => (
                <RegionName key={id} region={id} keys={name} />
              ))}
              {detail !== '' && <p>{detail}</p>}
            </li>
          ),
      )}
    </ol>
  );
}

interface ToolsProps extends ReturnType<typeof useClient> {
  readonly picked: MapKey;
  readonly pick: (key: MapKey) => void;
}

/** Lets the user read a key, which fills the client's map, or split a Region, which makes the map stale. */
function Tools({ clients, client, choose, picked, pick }: ToolsProps) {
  const session = useSession();
  const { key, space } = picked;
  const read = [printTry({ type: 'request', client, request: { type: 'get', key } })];
  const split = [printTry({ type: 'split', key })];
  const onSubmit = (event: FormEvent) => {
    event.preventDefault();
    void runLinesAndPlay(session, read);
  };
  return (
    <form className="routes-tools" onSubmit={onSubmit}>
      <select
        aria-label={t('Whose map')}
        value={client}
        onChange={({ target }) => choose(target.value)}
      >
        {clients.map((each) => (
          <option key={each}>{each}</option>
        ))}
      </select>
      <KeyField
        aria-label={t('Key to find')}
        value={key}
        onType={(typed) => pick({ space, key: typed })}
      />
      <Button look="small" type="submit">
        {t('Read it')}
      </Button>
      <RunButton lines={split}>{t('Split here')}</RunButton>
    </form>
  );
}
