// A client's cached map beside the true one, with PD above them and the client's newest request between them.

import { useState, type CSSProperties, type FormEvent, type ReactNode } from 'react';
import { printWish } from '../../../lab/commands/print-wish.ts';
import { t } from '../../../language/translate.ts';
import { bytesOfPrintable, printable } from '../../../base/printable.ts';
import type { MapKey } from '../../../projections/pd/ordered-map.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { Button } from '../../components/button.tsx';
import { sentence } from '../../components/sentence.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { useIsAhead, useScene } from '../../state/lesson/scene-store.ts';
import {
  clientMapOf,
  keyWord,
  type CacheEntry,
  type Call,
  type ClientMap,
  type Described,
  type TrueRegion,
} from './client-map-model.ts';
import {
  RunButton,
  ScrollingList,
  useChoice,
  useRunLines,
  useSight,
  type PictureProps,
} from './picture-parts.tsx';
import { Leads, RegionTitle } from './region-parts.tsx';
import { useSaying, type ViewWords } from '../../state/selection/view-words.ts';
import { clientMapVerdict } from './key-verdicts.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

const clientsOf = (world: World): NodeId[] => Object.keys(world.clients);

/** The client that the visitor chose, else the one that the lesson points at, else the first. */
function useClient(step: string) {
  const clients = useModel(clientsOf);
  const pointed = useScene(({ steps }) =>
    clients.find((each) => steps.at(-1)?.highlight.includes(`client:${each}`)),
  );
  const [own, choose] = useChoice<NodeId>(step);
  return {
    clients,
    client: clients.find((each) => each === own) ?? pointed ?? clients[0] ?? 'c1',
    choose,
  };
}

function cacheWords({ client, isUp, cache }: ClientMap): ViewWords {
  const wrong = cache.filter(({ state }) => state !== 'same').length;
  if (!isUp)
    return { what: t('{client} is down.', { client }), then: t('Its cache is gone with it.') };
  if (cache.length === 0)
    return {
      what: t('{client} knows no Region yet.', { client }),
      then: t('It asks PD when it first needs one, and remembers the answer.'),
    };
  if (wrong === 0)
    return {
      what: t('{client}’s cache is right.', { client }),
      then: t('It sends requests for these Regions straight to their leaders, without asking PD.'),
    };
  return {
    what: t('{client} is wrong about {wrong, plural, one {# Region} other {# Regions}}.', {
      client,
      wrong,
    }),
    then: t('Nobody tells a client about a change. It finds out when a request fails.'),
  };
}

const GAP = 6;

const heightOf = ({ kind, regions, detail }: Call): number =>
  kind === 'failure' ? 52 + regions.length * 32 + (detail === '' ? 0 : 40) : 58;

const stacked = (calls: readonly Call[]): number =>
  calls.reduce((sum, call) => sum + heightOf(call), 0);

/** A request's arrow runs below its two lines. */
const ARROW_AT = 46;

/** Rows share the height. Where there are too many, those that match shrink to a line, and the list scrolls. */
function layOut(model: ClientMap, { width, height, tools }: PictureProps) {
  const wide = width >= 800;
  const low = height < 700;
  const callLines = model.calls.reduce(
    (sum, { regions }) => sum + 44 + (regions.length > 0 ? 26 : 0),
    0,
  );
  const around = wide ? (low ? 150 : 210) : 72 + Math.min(callLines, 160);
  const room = height - around - (tools ? 48 : 0);
  const stale = model.cache.filter(({ state }) => state !== 'same');
  const matters = model.regions.map(
    (_, i) =>
      i === model.sought?.row ||
      model.calls.some(({ row }) => row === i) ||
      stale.some(({ rows }) => rows[0] <= i && i <= rows[1]),
  );
  const count = model.regions.length;
  const [line, full, most] = wide
    ? [40, height < 500 ? 82 : 88, Math.max(170, 340 / count)]
    : [34, 68, Math.max(110, 240 / count)];
  const many = matters.filter(Boolean).length;
  const plain = count * full <= room ? (many === 0 ? Math.min(most, room / count) : full) : line;
  const large = Math.max(
    many > 8 ? line : full,
    Math.min(most, (room - (count - many) * plain) / many),
  );
  const tops = [0];
  for (const [i, each] of matters.entries())
    tops.push(
      (tops[i] ?? 0) +
        Math.floor(!each ? plain : i === model.sought?.row ? Math.max(full, large) : large),
    );
  const rows = tops.at(-1) ?? 0;
  const calls = wide ? stacked(model.calls) : 0;
  // The newest request leaves from the key's row. If it goes to the next Region, it leaves just above that one.
  const home = model.sought?.row ?? 0;
  const newest = model.calls.findLastIndex(({ kind }) => kind === 'request');
  const [from = 0, to = 0] = tops.slice(home);
  const leaves = model.calls[newest]?.row === home + 1 ? to - 34 : (from + to) / 2;
  const wanted = leaves - ARROW_AT - stacked(model.calls.slice(0, newest));
  // Calls that hang below the last row would make a list scroll that has room for all its rows.
  const callsTop = Math.max(0, Math.min(wanted, Math.max(rows, room) - calls));
  const column = wide ? Math.min(310, (width - 64) * 0.32) : (width - 24) / 2;
  const box = (from: number, to = from) => {
    const top = tops[from] ?? 0;
    return { top, height: (tops[to + 1] ?? top) - top - GAP };
  };
  const between = width - 64 - 2 * column;
  return {
    wide,
    low,
    box,
    column,
    between,
    calls,
    callsTop,
    newest,
    full,
    height: Math.max(rows, wide ? callsTop + calls : 0),
  };
}

type Layout = ReturnType<typeof layOut>;

export function ClientMapView(props: PictureProps) {
  const { clients, client, choose } = useClient(props.step);
  const model = useModel((world) => clientMapOf(world, client), [client]);
  const [picked, pick] = useState<MapKey | null>(null);
  const at = layOut(model, props);
  const { sought, regions, cache } = model;
  useSaying(cacheWords(model));
  const home = sought && at.box(sought.row);
  const sight = useSight(
    props.height,
    home && [
      Math.min(home.top, at.wide ? at.callsTop : home.top),
      Math.max(home.top + home.height, at.callsTop + at.calls),
    ],
    `${client} ${sought?.op} ${model.calls.length} ${props.height}`,
  );
  const inSight = ({ top, height }: { top: number; height: number }) =>
    sight.shows(top, top + height);
  const covered = new Set(
    cache.flatMap(({ rows: [from, to] }) =>
      Array.from({ length: to - from + 1 }, (_, i) => from + i),
    ),
  );
  const visible = regions
    .map((region, row) => ({ region, row }))
    .filter(({ row }) => inSight(at.box(row)));
  return (
    <div
      className="routes"
      data-wide={at.wide || undefined}
      data-low={at.low || undefined}
      style={{ '--column': `${at.column}px` } as CSSProperties}
    >
      <Directory model={model} />
      <PictureVerdict verdict={clientMapVerdict(model)} />
      <div className="routes-heads">
        <p>
          <strong data-names={`client:${client}`}>{t('{client}’s map', { client })}</strong>{' '}
          {model.isUp ? t('a cached copy') : t('the client is down')}
        </p>
        <p>{sentence('<strong>The true map</strong> on the stores')}</p>
      </div>
      <ScrollingList sight={sight} name={t('Both maps')} height={at.height}>
        <ul className="routes-side" aria-label={t('{client}’s map', { client })}>
          {visible.map(
            ({ row }) =>
              !covered.has(row) && (
                <li key={row} className="routes-region" data-state="unknown" style={at.box(row)}>
                  {t('not cached')}
                </li>
              ),
          )}
          {cache
            .filter(({ rows }) => inSight(at.box(...rows)))
            .map((entry) => (
              <Cached key={`${entry.id} ${entry.version}`} entry={entry} model={model} at={at} />
            ))}
        </ul>
        <ul className="routes-side" aria-label={t('The true map')}>
          {visible.map(({ region, row }) => (
            <Real
              key={region.id}
              region={region}
              row={row}
              model={model}
              at={at}
              onPick={props.tools ? pick : null}
            />
          ))}
        </ul>
        {at.wide && <Between model={model} at={at} inSight={inSight} />}
      </ScrollingList>
      {!at.wide && (
        <Calls calls={model.calls.slice(-3)} first={Math.max(0, model.calls.length - 3)} />
      )}
      {props.tools && (
        <Tools
          clients={clients}
          client={client}
          choose={choose}
          pick={pick}
          picked={picked ?? regions.flatMap(({ keys }) => keys)[0] ?? { space: 'raw', key: 'ann' }}
        />
      )}
    </div>
  );
}

function Directory({ model }: { model: ClientMap }) {
  return (
    <div className="routes-top">
      <p className="routes-lookup">
        <span>{model.lookup}</span>
      </p>
      <p className="routes-pd" data-names="pd">
        <span>
          <strong>PD</strong> <small>{t('keeps the directory')}</small>
        </span>{' '}
        {model.pdKnows}
      </p>
      <p className="routes-report">
        <span>{t('Leaders report every change')}</span>
      </p>
    </div>
  );
}

interface DescriptionProps extends Pick<Described, 'range' | 'version'> {
  readonly name: ReactNode;
  readonly leads: ReactNode;
  readonly isTrue?: boolean;
}

function Description({ name, range, version, leads, isTrue = false }: DescriptionProps) {
  const hasEpoch = !useIsAhead('mark:epoch');
  return (
    <p className="routes-words">
      {name} <code title={range}>{range}</code>{' '}
      <span>
        {hasEpoch && (
          <>
            <b data-names={isTrue ? 'mark:epoch' : undefined}>
              {t('epoch {version}', { version })}
            </b>{' '}
            ·{' '}
          </>
        )}
        {leads}
      </span>
    </p>
  );
}

interface PartProps {
  readonly model: ClientMap;
  readonly at: Layout;
}

const sizeOf = (height: number, at: Layout) => (height + GAP < at.full ? 'line' : 'full');

function Cached({ entry, model: { sought, client }, at }: PartProps & { entry: CacheEntry }) {
  const { rows, state, id } = entry;
  const box = at.box(...rows);
  // Untranslated: this is a state.
  const isOutOfDate = state === 'out of date';
  const holds = sought !== null && rows[0] <= sought.row && sought.row <= rows[1];
  return (
    <li
      className="routes-region"
      data-state={state}
      data-cached={id}
      data-names={state === 'same' ? undefined : 'mark:stale'}
      data-size={sizeOf(box.height, at)}
      style={box}
    >
      <Description
        {...entry}
        name={<RegionTitle id={id} tools={false} />}
        leads={
          entry.leader === null
            ? t('no leader')
            : t('{store} leads', { store: nodeName(entry.leader) })
        }
      />
      {state !== 'same' && <em>{isOutOfDate ? t('out of date') : t('wrong leader')}</em>}
      {holds && isOutOfDate && box.height >= 110 && (
        <p
          className="routes-guess"
          style={{ top: Math.max(72, Math.min(at.callsTop + 36 - box.top, box.height - 30)) }}
        >
          {sentence('{client} thinks <code>{key}</code> is in here', {
            client,
            key: keyWord(sought.key),
          })}
        </p>
      )}
    </li>
  );
}

interface RealProps extends PartProps {
  readonly region: TrueRegion;
  readonly row: number;
  readonly onPick: ((key: MapKey) => void) | null;
}

function Real({ region, row, model: { sought, cache }, at, onPick }: RealProps) {
  const box = at.box(row);
  const isSought = ({ key }: MapKey) => sought?.row === row && sought.key === key;
  const fit = Math.max(1, Math.floor((box.height - 8) / 24));
  const cut = region.keys.length + Number(region.more > 0) > fit ? Math.max(1, fit - 1) : fit;
  const start = Math.max(0, region.keys.findIndex(isSought) + 1 - cut);
  const keys = region.keys.slice(start, start + cut);
  const more = region.more + region.keys.length - keys.length;
  const isCut = cache.some(({ rows }) => rows[0] < row && row <= rows[1]);
  const Key = onPick === null ? 'span' : 'button';
  return (
    <li
      className="routes-region"
      data-band={region.id}
      data-cut={isCut || undefined}
      data-size={sizeOf(box.height, at)}
      style={box}
    >
      <Description
        {...region}
        isTrue
        name={<RegionTitle id={region.id} tools={onPick !== null} />}
        leads={<Leads id={region.id} />}
      />
      {isCut && region.from !== null && at.wide && (
        <mark className="ellipsis">{t('split at {from}', { from: region.from })}</mark>
      )}
      <p className="routes-keys">
        {keys.map((key) => (
          <Key
            key={`${key.space} ${key.key}`}
            className="ellipsis"
            data-key={key.key}
            data-space={key.space}
            data-sought={isSought(key) || undefined}
            onClick={() => onPick?.(key)}
          >
            {keyWord(key.key)}
          </Key>
        ))}
        {more > 0 && <small>{t('{count} more', { count: more })}</small>}
      </p>
    </li>
  );
}

/** The calls, the newest with arrows to and from its Region, and a mark for each cached Region that is right. */
function Between({
  model,
  at,
  inSight,
}: PartProps & { inSight: (box: { top: number; height: number }) => boolean }) {
  const { calls, cache } = model;
  const { between: width, callsTop } = at;
  const isFree = (y: number) =>
    calls.length === 0 || y < callsTop - 12 || y > callsTop + at.calls + 12;
  const arrows = calls.map((call, i) => {
    if (call.row === null || i < at.newest) return null;
    const top = callsTop + stacked(calls.slice(0, i));
    const y = top + (call.kind === 'request' ? ARROW_AT : 24);
    const box = at.box(call.row);
    const margin = Math.min(box.height / 2, call.kind === 'request' ? 20 : 44);
    const end = Math.max(box.top + margin, Math.min(y, box.top + box.height - margin));
    const line = `M2 ${y}H${width - 52}C${width - 24} ${y} ${width - 36} ${end} ${width - 8} ${end}h6`;
    return (
      <g key={i} className="keys-arrow" data-kind={call.kind}>
        <path d={line} />
        <path d={call.kind === 'request' ? `M${width} ${end}l-9 -4.5v9z` : `M0 ${y}l9 -4.5v9z`} />
      </g>
    );
  });
  return (
    <div className="routes-between">
      {cache.map(({ id, state, rows }) => {
        const box = at.box(...rows);
        const y = box.top + box.height / 2;
        return (
          state === 'same' &&
          inSight(box) &&
          isFree(y) && (
            <p key={id} className="routes-same" style={{ top: y - 10 }} aria-hidden="true">
              {t('✓ same')}
            </p>
          )
        );
      })}
      <svg aria-hidden="true">{arrows}</svg>
      <Calls calls={calls} first={0} top={callsTop} />
    </div>
  );
}

function Calls({ calls, first, top }: { calls: readonly Call[]; first: number; top?: number }) {
  const newest = calls.findLastIndex(({ kind }) => kind === 'request');
  return (
    <ol className="routes-calls" aria-label={t('The newest request')} style={{ top }}>
      {calls.map((call, i) => (
        <li
          key={first + i}
          data-kind={call.kind}
          data-names={
            call.kind === 'failure' ? 'mark:rejection' : i === newest ? 'mark:request' : undefined
          }
          style={{ height: top === undefined ? undefined : heightOf(call) - 10 }}
        >
          <i aria-hidden="true">{first + i + 1}</i>
          <strong className="ellipsis" title={call.head}>
            {call.head}
          </strong>
          {call.regions.map(({ id, range }) => (
            <p key={id}>
              <b>{t('Region {id}', { id })}</b> <code className="ellipsis">{range}</code>
            </p>
          ))}
          {call.detail !== '' && <span title={call.detail}>{call.detail}</span>}
        </li>
      ))}
    </ol>
  );
}

interface ToolsProps extends ReturnType<typeof useClient> {
  readonly picked: MapKey;
  readonly pick: (key: MapKey) => void;
}

/** Reading fills the map, and splitting makes it stale. */
function Tools({ clients, client, choose, picked, pick }: ToolsProps) {
  const run = useRunLines();
  // Half of an escape such as \x6 must stay as it was typed.
  const [draft, setDraft] = useState('');
  const { key, space } = picked;
  const read = [printWish({ type: 'request', client, request: { type: 'get', key } })];
  const split = [printWish({ type: 'split', key })];
  const onSubmit = (event: FormEvent) => {
    event.preventDefault();
    void run(read);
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
      <input
        aria-label={t('Key to find')}
        value={bytesOfPrintable(draft) === key ? draft : printable(key)}
        spellCheck={false}
        autoCapitalize="none"
        autoComplete="off"
        onChange={({ target: { value } }) => {
          setDraft(value);
          pick({ space, key: bytesOfPrintable(value) });
        }}
      />
      <Button look="small" type="submit">
        {t('Read it')}
      </Button>
      <RunButton lines={split}>{t('Split here')}</RunButton>
    </form>
  );
}
