// The cluster as a program meets it: the program on the left, PD on the right, and the request in question between them.

import { memo, useMemo } from 'react';
import { clippedToLetters } from '../../../language/text-width.ts';
import { leaderOf, termSpans } from '../../../projections/cluster/questions.ts';
import { regionAsked } from '../../../projections/programs/wire.ts';
import { duration, nodeName } from '../../../projections/state/format.ts';
import type { Exchange } from '../../../projections/state/program.ts';
import type { World } from '../../../projections/state/world.ts';
import { plainMoment } from '../../../projections/status/plain-moment.ts';
import { answerWords, subjectOf } from '../../../projections/programs/wire-words.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { useToolTargets, useTouch } from '../controls/use-touch.ts';
import type { Box } from '../../drawing/geometry.ts';
import { routeLanes, type Lane, type Lanes, type Place } from '../../drawing/lane-route.ts';
import { laneLength, spotOn } from '../../drawing/message-path.ts';
import { Patterns } from '../../drawing/patterns.tsx';
import { button } from '../../drawing/press.ts';
import { typeScale, useSize } from '../../components/use-size.ts';
import { useIsPast, useSessionState, useStageModel } from '../../state/cluster/live.ts';
import { isCut } from '../../state/cluster/readings.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { cardsModel } from '../cards/card-model.ts';
import { LearnStoreCard } from '../cards/learn-card.tsx';
import { layoutCluster } from '../ring/cluster-layout.ts';
import { LanesView, pathOf } from '../ring/lanes-view.tsx';
import { MessageLayer } from '../ring/message-layer.tsx';
import { ringModel } from '../ring/ring-model.ts';
import { PdCard } from '../ring/side-cards.tsx';
import { nodeStatusWord } from '../../drawing/node-status.ts';
import { toneOf } from './call-rows.ts';
import { useChosen, type Chosen } from './program-store.ts';
import { t, paragraph } from '../../../language/translate.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

/** An election is news for this long. */
const NEWS: Micros = 5_000_000;

/** The chosen request that is under way at this moment, or else the program's newest. */
function requestAt(world: World, now: Micros, chosen: Chosen | null): Exchange | undefined {
  const isUnderWay = ({ sentAt, endedAt }: Exchange) =>
    sentAt <= now && now < (endedAt ?? Infinity);
  const asked = [chosen?.request ?? [], chosen?.call?.requests.toReversed() ?? []].flat();
  return asked.map(({ exchange }) => exchange).find(isUnderWay) ?? world.program?.newest;
}

function pictureModel(world: World, now: Micros, shown: RegionId, chosen: Chosen | null) {
  const exchange = requestAt(world, now, chosen);
  const asked = exchange === undefined ? null : regionAsked(exchange);
  // Under load the newest request changes with every frame, so only a chosen one picks the Region.
  const region = chosen !== null && asked !== null && asked in world.regions ? asked : shown;
  const { cards, links } = cardsModel(world, now, region);
  const client = world.program?.client ?? world.cluster.program?.client ?? null;
  const isOpen = exchange !== undefined && now < (exchange.endedAt ?? Infinity);
  const ofCall = chosen?.call?.requests.some((each) => each.exchange === exchange) === true;
  const status = client === null ? 'up' : (world.nodes[client]?.status ?? 'up');
  const cuts = cards.flatMap(({ node: b }) => {
    if (client === null) return [];
    const cutThere = isCut(world, client, b);
    const cutBack = isCut(world, b, client);
    return cutThere || cutBack ? [{ a: client, b, talking: true, cutThere, cutBack }] : [];
  });
  const answering = world.flights.some(
    ({ message }) =>
      'id' in message &&
      message.id === exchange?.answer?.id &&
      message.type === exchange.answer.type,
  );
  return {
    cards: cards.map((card) => {
      const term = world.replicas[card.node]?.[region]?.term;
      return {
        ...card,
        writes: [],
        otherKeys: 0,
        ...(term !== undefined && { log: { term, rows: [] } }),
      };
    }),
    links: [...cuts, ...links],
    pd: ringModel(world, region).pd,
    ...centerWords(world, now, region),
    verdict: verdictOf(world, exchange, isOpen),
    client,
    asks: (ofCall ? chosen?.call?.name : exchange?.rpc) ?? '',
    state:
      status !== 'up'
        ? nodeStatusWord(status)
        : exchange === undefined
          ? t('no request yet')
          : isOpen
            ? t('waiting for {store}', { store: nodeName(exchange.to) })
            : answerWords(world, exchange),
    arrow: isOpen && {
      to: exchange.to,
      rpc: exchange.rpc,
      subject: subjectOf([exchange.message]),
      tone: toneOf({ exchange, part: 'call', isRetry: false, isRetried: false }),
      answer: answering ? answerWords(world, exchange) : null,
    },
  };
}

function verdictOf(world: World, exchange: Exchange | undefined, isOpen: boolean): string {
  if (exchange === undefined) return t('Your program has sent no request yet.');
  const { rpc } = exchange;
  const node = nodeName(exchange.to);
  if (isOpen) return t('Your program is waiting for {node} to answer {rpc}.', { node, rpc });
  return exchange.answer === null
    ? t('{node} did not answer {rpc}.', { node, rpc })
    : t('{node} answered {rpc} with “{answer}”.', {
        node,
        rpc,
        answer: answerWords(world, exchange),
      });
}

function centerWords(world: World, now: Micros, region: RegionId) {
  const { title } = plainMoment(world, region);
  const since =
    leaderOf(world, region) === null ? null : termSpans(world, region).at(-1)?.leaderFrom;
  const isNews = typeof since === 'number' && now - since < NEWS;
  const many = Object.keys(world.regions).length > 1 ? t('Region {region}.', { region }) : null;
  return {
    title,
    line: paragraph([
      many,
      isNews ? t('Elected {time} ago.', { time: duration(now - since) }) : null,
    ]),
  };
}

function layoutOf(stores: readonly NodeId[], client: string, pd: string | null, area: Box) {
  const { width, height } = area;
  const isNarrow = width < 580;
  const pad = width < 760 ? 12 : 40;
  const own = {
    x: pad,
    y: 6,
    width: width < 760 ? 170 : 232,
    height: height < 230 || isNarrow ? 80 : 104,
  };
  const pdBox = { x: width - pad - 124, y: isNarrow ? 6 : 20, width: 124, height: 56 };
  const left = isNarrow ? pad : pad + Math.min(own.width + 88, (width - 2 * pad) * 0.33);
  const top = isNarrow ? Math.min(own.height + 50, Math.max(own.height + 14, height - 170)) : 20;
  const right = width < 760 ? pad : pad + 60;
  const room = {
    x: left,
    y: top,
    width: width - left - right,
    height: height - top - (isNarrow ? 4 : 20),
  };
  const card = { width: width < 860 ? 120 : 176, height: 64 };
  const ring = layoutCluster({ stores, clients: [], pd: null }, room, { card });
  const sides: Place[] = [
    { node: client, box: own },
    ...(pd === null ? [] : [{ node: pd, box: pdBox }]),
  ];
  const lanes = routeLanes({ stores: ring.stores, all: [...ring.stores, ...sides], words: null });
  const center = stores.length === 3 &&
    room.height >= 190 && { x: room.x + room.width / 2, y: room.y + room.height * 0.55 };
  return { stores: ring.stores, own, pdBox, lanes, center };
}

export function ProgramPicture() {
  const [ref, size] = useSize<HTMLDivElement>();
  const type = typeScale();
  return (
    <div className="card-stage stage program-picture" ref={ref} data-tool-on={useToolTargets()}>
      {size !== null && <Picture width={size.width / type} height={size.height / type} />}
    </div>
  );
}

const NOTHING: readonly never[] = [];

const Picture = memo(function Picture({ width, height }: Pick<Box, 'width' | 'height'>) {
  const { chosen } = useChosen();
  const model = useStageModel(
    (world, now, region) => pictureModel(world, now, region, chosen),
    [chosen],
  );
  const tool = useViewer((viewer) => viewer.tool);
  const selection = useViewer((viewer) => viewer.selection);
  const selected = selection?.type === 'node' ? selection.node : null;
  const { chooseNode, chooseLink } = useTouch(tool);
  const { playing, playground } = useSessionState();
  const isPast = useIsPast();
  // At real speed a message is gone before the next frame.
  const flies = playground?.link === 'following' && !playground.paused && playing && !isPast;
  const names = model.cards.map(({ node }) => node).join(' ');
  const client = model.client ?? 'program';
  const pd = model.pd?.node ?? null;
  const area = useMemo(() => ({ x: 0, y: 0, width, height }), [width, height]);
  const layout = useMemo(
    () => layoutOf(names === '' ? [] : names.split(' '), client, pd, area),
    [names, client, pd, area],
  );
  // The lane to the second store runs through the words in the middle.
  const isCrossed = !flies && model.arrow && model.arrow.to === layout.stores[1]?.node;
  return (
    <svg
      className={`ring card-ring ${tool === null ? '' : 'tool-in-hand'}`}
      viewBox={`0 0 ${width} ${height}`}
      role="group"
      aria-label={t('Your program and {count} stores', { count: model.cards.length })}
    >
      <Patterns prefix="ring" />
      <PictureVerdict verdict={model.verdict} />
      <LanesView
        lanes={layout.lanes}
        links={model.links}
        busy={NOTHING}
        selected={selection?.type === 'link' ? selection : null}
        onChoose={chooseLink}
      />
      {layout.center && !isCrossed && (
        <g
          className="program-center"
          transform={`translate(${layout.center.x} ${layout.center.y})`}
        >
          <text>{model.title}</text>
          <text y={22}>{model.line}</text>
        </g>
      )}
      {model.arrow && !flies && <Arrow {...model.arrow} from={client} lanes={layout.lanes} />}
      <ProgramCard
        {...model}
        box={layout.own}
        isSelected={selected === client}
        onChoose={chooseNode}
      />
      {model.pd && (
        <PdCard
          card={model.pd}
          box={layout.pdBox}
          selected={selected === pd}
          onChoose={chooseNode}
        />
      )}
      {layout.stores.map(({ node, box }) => {
        const card = model.cards.find((each) => each.node === node);
        return (
          card && (
            <LearnStoreCard
              key={node}
              card={card}
              box={box}
              isSelected={selected === node}
              part={null}
              tag={null}
              onChoose={chooseNode}
            />
          )
        );
      })}
      <MessageLayer
        lanes={layout.lanes}
        radius={8}
        area={area}
        obstacles={NOTHING}
        words="none"
        heartbeats={true}
        hidden={flies}
        crossFor={120_000}
        still={!playing}
      />
    </svg>
  );
});

type Model = ReturnType<typeof pictureModel>;

function ProgramCard(
  props: Model & { box: Box; isSelected: boolean; onChoose: (node: NodeId) => void },
) {
  const { client, asks, state, box, onChoose } = props;
  const line = box.height / 3.7;
  const letters = Math.floor((box.width - 28) / 7.6);
  return (
    <g
      className="side-card program-card"
      transform={`translate(${box.x} ${box.y})`}
      aria-label={t('Your program, {asks} {state}', { asks, state })}
      data-node={client ?? undefined}
      {...(client === null ? { role: 'img' } : button(() => onChoose(client)))}
      aria-pressed={client === null ? undefined : props.isSelected}
    >
      <rect
        className="card-focus"
        x={-5}
        y={-5}
        width={box.width + 10}
        height={box.height + 10}
        rx={9}
      />
      <rect className="program-ground" width={box.width} height={box.height} rx={8} />
      <path className="side-mark" d={`M24 ${line - 12}l7 7-7 7-7-7z`} />
      <text className="program-name" x={40} y={line + 1}>
        {t('Your program')} {box.width > 200 && <tspan dx={3}>{client}</tspan>}
      </text>
      <text className="program-code" x={16} y={2 * line + 2}>
        {clippedToLetters(asks, letters)}
      </text>
      <text className="program-state" x={16} y={3 * line + 2}>
        {clippedToLetters(state, letters)}
      </text>
    </g>
  );
}

type ArrowProps = Exclude<Model['arrow'], false> & { readonly from: string; readonly lanes: Lanes };

/** The request along its lane, and the answer's words once that is on its way back. */
function Arrow({ from, to, lanes, rpc, subject, tone, answer }: ArrowProps) {
  const there: Lane | undefined = lanes.get(`${from}>${to}`);
  if (there === undefined) return null;
  const tip = spotOn(there, 1);
  const start = spotOn(there, 0);
  // The words stay beside the program's card, clear of the stores and their links.
  const middle = spotOn(there, Math.min(0.5, 130 / laneLength(there)));
  const isLevel = Math.abs(middle.x - start.x) > Math.abs(middle.y - start.y);
  const [x, anchor] = isLevel ? [middle.x, 'middle' as const] : [8, 'start' as const];
  const y = isLevel ? Math.max(14, middle.y - 28) : start.y + 16;
  return (
    <g className="program-arrow" data-color={tone} textAnchor={anchor}>
      <path d={pathOf(there)} />
      <path
        d="M-10 -5L0 0L-10 5Z"
        transform={`translate(${tip.x} ${tip.y}) rotate(${tip.heading})`}
      />
      <text x={x} y={y}>
        <tspan>{rpc}</tspan> {clippedToLetters(subject, 20)}
      </text>
      {answer !== null && (
        <text className="program-answer" x={x} y={y + (isLevel ? 68 : 18)}>
          {clippedToLetters(answer, 32)}
        </text>
      )}
    </g>
  );
}
