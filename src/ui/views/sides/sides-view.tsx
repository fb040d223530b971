// A partition as two sides with a gap between them. Each side says what it can still do, and the logs show their values.

import { memo, useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { useTouch } from '../controls/use-touch.ts';
import type { Box } from '../../drawing/geometry.ts';
import type { Lane } from '../../drawing/lane-route.ts';
import { spotOn } from '../../drawing/message-path.ts';
import { textWidth } from '../../../language/text-width.ts';
import { typeScale, useSize } from '../../components/use-size.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { useRegionShown } from '../../state/view/use-view.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { Cross, pathOf } from '../ring/lanes-view.tsx';
import { MessageLayer } from '../ring/message-layer.tsx';
import { useTempo } from '../../state/cluster/tempo.ts';
import { entryPlace, SideClientCard, SideStoreCard } from './side-cards.tsx';
import {
  layoutSides,
  portY,
  type SideNodes,
  type SidePlace,
  type SidesLayout,
} from './sides-layout.ts';
import { sidesModel, type Side, type SidesModel } from './sides-model.ts';
import { sidesVerdict } from './sides-verdict.ts';
import { PictureVerdict, useHasVerdict } from '../../state/selection/picture-verdict.tsx';

/** What each side can do would give away the answer to a question that is still to come. */
const hasQuestionAhead = ({ scene, steps }: SceneState): boolean =>
  scene?.script.slice(steps.length).some(({ ask }) => ask !== null) ?? false;

export const SidesView = memo(function SidesView({ width, height }: Pick<Box, 'width' | 'height'>) {
  const model = useStageModel(sidesModel);
  const region = useRegionShown();
  const keepsSecret = useScene(hasQuestionAhead);
  const hasVerdict = useHasVerdict();
  const tool = useViewer((viewer) => viewer.tool);
  const { chooseNode } = useTouch(tool);
  const selected = useViewer(({ selection }) => selection?.type === 'node' && selection.node);
  const names = JSON.stringify(
    model.sides.map(({ clients, stores }) => ({
      clients: clients.map(({ node }) => node),
      stores: stores.map(({ node }) => node),
    })),
  );
  const layout = useMemo(
    () => layoutSides(JSON.parse(names) as SideNodes[], width, height),
    [names, width, height],
  );
  const placed = <Card extends { readonly node: string }>(cards: readonly Card[]) =>
    cards.flatMap((card) => {
      const box = layout.boxes.get(card.node);
      return box === undefined
        ? []
        : [{ card, box, isSelected: card.node === selected, onChoose: chooseNode }];
    });
  return (
    <svg
      className={`ring card-ring sides ${tool === null ? '' : 'tool-in-hand'}`}
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      role="group"
      aria-label={
        model.isTorn
          ? t('Region {region}: two sides of a partition', { region })
          : t('Region {region}: a whole network', { region })
      }
      data-roomy={layout.isRoomy || undefined}
      data-stacked={layout.isStacked || undefined}
    >
      <Gap model={model} layout={layout} />
      {model.sides.map((side, i) => {
        const place = layout.sides[i];
        const told = keepsSecret ? { ...side, verdict: null, abilities: [], callout: null } : side;
        return (
          place && <SideMarks key={i} side={told} model={model} place={place} layout={layout} />
        );
      })}
      {placed(model.sides.flatMap(({ clients }) => clients)).map((props) => (
        <SideClientCard key={props.card.node} {...props} />
      ))}
      {placed(model.sides.flatMap(({ stores }) => stores)).map((props) => (
        <SideStoreCard key={props.card.node} {...props} />
      ))}
      <Messages layout={layout} region={region} />
      {hasVerdict && <SidesVerdict />}
    </svg>
  );
});

const SidesVerdict = () => <PictureVerdict verdict={useStageModel(sidesVerdict)} />;

/** The same in a stage of its own, for the opening page. */
export function SidesStage() {
  const [ref, size] = useSize<HTMLDivElement>();
  const type = typeScale();
  return (
    <div className="card-stage stage" ref={ref}>
      {size !== null && <SidesView width={size.width / type} height={size.height / type} />}
    </div>
  );
}

const NOTHING: readonly Box[] = [];

function Messages({ layout, region }: { readonly layout: SidesLayout; readonly region: RegionId }) {
  const { playing, heartbeats, messages } = useTempo();
  return (
    <MessageLayer
      lanes={layout.lanes}
      region={region}
      radius={7}
      area={{ x: 0, y: 0, width: layout.width, height: layout.height }}
      obstacles={NOTHING}
      words="none"
      heartbeats={heartbeats}
      hidden={!messages}
      crossFor={30_000}
      still={!playing}
    />
  );
}

interface PartProps {
  readonly model: SidesModel;
  readonly layout: SidesLayout;
}

/** One jagged edge of the gap, as points along it. */
function edge(across: number, length: number, isStacked: boolean): string[] {
  return Array.from({ length: Math.ceil(length / 18) + 1 }, (_, i) => {
    const a = across + (i % 2 === 0 ? -3 : 3);
    const b = i * 18;
    return isStacked ? `${b} ${a}` : `${a} ${b}`;
  });
}

function Gap({ model, layout }: PartProps) {
  const { gap, isStacked, lanes, boxes } = layout;
  const [left, right] = model.sides.map(({ stores }) => stores);
  const from = (isStacked ? left?.at(-1) : left?.[0])?.node ?? '';
  const box = boxes.get(from);
  const [start, thick, length] = isStacked
    ? [gap.y, gap.height, gap.width]
    : [gap.x, gap.width, gap.height];
  const outline = [
    ...edge(start, length, isStacked),
    ...edge(start + thick, length, isStacked).toReversed(),
  ];
  const x = gap.x + gap.width / 2;
  const y = isStacked || box === undefined ? gap.y + gap.height / 2 : portY(box);
  return (
    <g aria-hidden="true">
      <path className="side-wire" d={pathOf(lanes.get(`${from}>${right?.[0]?.node}`))} />
      <g className="side-gap" data-open={model.isTorn} data-mark={model.isTorn ? 'cut' : undefined}>
        <path d={`M${outline.join('L')}Z`} />
        <Cross x={isStacked ? x - 76 : x} y={y} arm={isStacked ? 4 : 6} />
        {isStacked ? (
          <text x={x} y={y + 4.5}>
            {t('Nothing gets across')}
          </text>
        ) : (
          t('Nothing\ngets\nacross')
            .split('\n')
            .map((word, i) => (
              <text key={word} x={x} y={y + 36 + i * 20}>
                {word}
              </text>
            ))
        )}
      </g>
    </g>
  );
}

interface SideProps extends PartProps {
  readonly side: Side;
  readonly place: SidePlace;
}

function SideMarks(props: SideProps) {
  const { side, place, layout, model } = props;
  const [first, ...others] = side.stores.map(({ node }) => node);
  const box = layout.boxes.get(first ?? '');
  const wire = (from = '', to = '') => pathOf(layout.lanes.get(`${from}>${to}`));
  return (
    <g>
      {model.isTorn && (
        <text className="side-title" x={place.x} y={place.titleY}>
          {side.title} {side.verdict}
        </text>
      )}
      <Abilities {...props} />
      {box !== undefined &&
        place.indexY !== null &&
        model.indexes.map((index, n) => {
          const { x, width } = entryPlace(box, n);
          return (
            <text
              key={index}
              className="side-index"
              x={box.x + x + width / 2}
              y={place.indexY ?? 0}
            >
              {t('entry {index}', { index })}
            </text>
          );
        })}
      {others.map((node) => (
        <path key={node} className="side-wire" d={wire(first, node)} />
      ))}
      {side.clients
        .filter(({ to }) => side.stores.some(({ node }) => node === to))
        .map(({ node, to, tone }) => (
          <Request
            key={node}
            tone={tone}
            lane={layout.lanes.get(tone === 'ok' ? `${to}>${node}` : `${node}>${to}`)}
          />
        ))}
      <CalloutMark {...props} />
    </g>
  );
}

/** An arrow to the store while the client waits, and back to the client once it has its answer. */
function Request({ tone, lane = [] }: { readonly tone: string; readonly lane: Lane | undefined }) {
  const { x, y, heading } = spotOn(lane, 1);
  return (
    <g data-tone={tone}>
      <path className="side-wire" data-tone={tone} d={pathOf(lane)} />
      <path
        className="side-arrow"
        d="M-10 -5L-1 0L-10 5Z"
        transform={`translate(${x} ${y}) rotate(${heading})`}
      />
    </g>
  );
}

function Abilities({ side, place, layout }: SideProps) {
  const { listY } = place;
  if (listY === null) return null;
  const widths = side.abilities.map(({ short }) => textWidth(short, 14) + 34);
  return side.abilities.map(({ can, long, short }, i) => {
    const before = widths.slice(0, i).reduce((sum, width) => sum + width, 0);
    const [x, y] = layout.isRoomy ? [place.x, listY + i * 24] : [place.x + before, listY];
    return (
      <g
        key={i}
        className="side-ability"
        role="img"
        aria-label={long}
        data-can={can}
        transform={`translate(${x} ${y})`}
      >
        <path d={can ? 'M1 -5l3.5 3.5l6 -8' : 'M2 -9.5l8 8m0 -8l-8 8'} />
        <text x={layout.isRoomy ? 24 : 17}>{layout.isRoomy ? long : short}</text>
      </g>
    );
  });
}

function CalloutMark({ side, place, layout, model }: SideProps) {
  const { callout } = side;
  const box = layout.boxes.get(side.stores.at(-1)?.node ?? '');
  const y = place.calloutY;
  if (callout === null || box === undefined || y === null) return null;
  const entry = entryPlace(box, model.indexes.indexOf(callout.index));
  const x = box.x + entry.x + entry.width / 2;
  const half = textWidth(callout.title, layout.isRoomy ? 20 : 16, true) / 2;
  const hasLines = callout.lines.length > 0 && y + 46 <= layout.height;
  const middle = hasLines
    ? box.x + box.width / 2
    : Math.max(box.x + half, Math.min(x, box.x + box.width - half));
  return (
    <g className="side-callout" data-tone={callout.tone}>
      <path d={`M${x} ${box.y + box.height}V${y - 20}`} />
      <text className="side-callout-title" x={middle} y={y}>
        {callout.title}
      </text>
      {(hasLines ? callout.lines : []).map((line, i) => (
        <text key={line} x={middle} y={y + 23 + i * 20}>
          {line}
        </text>
      ))}
    </g>
  );
}
