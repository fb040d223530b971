// Draws the figure Merge: clients above, and below them a box for each Region at each epoch.

import { t } from '../../../../language/translate.ts';
import { MERGE } from '../../../../projections/figures/merge/merge-figure.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { grown } from '../../../drawing/geometry.ts';
import { Handle } from '../kit/handle.tsx';
import { Lanes } from '../kit/lanes.tsx';
import { Arrow, Badge, Ballot, Label, Sheet, Thing, Tile, Title } from '../kit/sheet.tsx';
import { layOutMerge, type MergeLayout, type MergeProps, type PlacedBox } from './merge-layout.ts';
import { marksOf, type Stroke } from './merge-marks.ts';
import { tileOf, type PlacedLine, type Tally } from './merge-placer.ts';
import { milestonesOf, wordsOf } from './merge-words-layout.ts';

function aboutWords({ facts: { subject } }: MergeProps): string {
  if (subject === null) return t('each box is a Region');
  return subject.kind === 'merge'
    ? t('time runs to the right, from PD’s order to merge')
    : t('time runs to the right');
}

export function MergeDrawing(props: MergeProps) {
  const { room, narrow, isMarked } = props;
  const layout = layOutMerge(props);
  const marks = marksOf(props, layout);
  const { clients, keys, boxes, handles } = layout;
  const controls = handles.map(({ held, spot }) => (
    <Handle key={held.name} held={held} spot={spot} narrow={narrow} within={room.width} />
  ));
  return (
    <Sheet width={room.width} height={layout.height} controls={controls}>
      <Title
        x={2}
        y={narrow ? 9 : 14}
        width={room.width}
        size={narrow ? 15 : 20}
        about={aboutWords(props)}
      >
        {MERGE.title()}
      </Title>
      <Lanes layout={keys} />
      {boxes.map((box) => (
        <RegionTile key={`${box.region} ${box.epoch}`} placed={box} narrow={narrow} />
      ))}
      {marks.bands.map(({ box, hue, refs, isMarked: isBig }, i) => (
        <Thing key={i} refs={refs}>
          <Tile {...box} hue={hue} look="soft" isMarked={isBig} />
        </Thing>
      ))}
      {[...marks.attempts, marks.order, marks.doubt].map(
        (stroke, i) => stroke !== null && <StrokeMark key={i} stroke={stroke} />,
      )}
      <Lanes layout={clients} />
      {marks.endings.map((ending, i) => (
        <Badge key={i} {...ending} />
      ))}
      <Axis props={props} layout={layout} />
      {wordsOf(props, layout, marks).map((line, i) => (
        <Said key={i} line={line} isMarked={isMarked} />
      ))}
    </Sheet>
  );
}

function RegionTile({ placed, narrow }: { placed: PlacedBox; narrow: boolean }) {
  const { box, origin, refs, isMarked } = placed;
  const isFrozen = origin === 'frozen';
  const hue = isFrozen ? 'lock' : origin === 'merged' ? 'commit' : 'ink';
  const rim = narrow ? 4 : 8;
  return (
    <Thing refs={refs}>
      <Tile {...box} hue={hue} look={isFrozen ? 'soft' : 'outline'} isMarked={isMarked} />
      {isFrozen && Math.min(box.width, box.height) > 4 * rim && (
        <rect className="merge-frost" {...grown(box, -rim / 2 - 2)} strokeWidth={rim} />
      )}
    </Thing>
  );
}

function StrokeMark({
  stroke: { from, to, hue, isDashed = false, badge, refs },
}: {
  stroke: Stroke;
}) {
  const drawn =
    badge === undefined ? (
      <Arrow from={from} to={to} hue={hue} weight={isDashed ? 1.5 : 2} isDashed={isDashed} />
    ) : (
      <>
        <g className="figure-arrow" data-tone={hue}>
          <line x1={from.x} y1={from.y} x2={to.x} y2={to.y} strokeWidth={2} />
        </g>
        <Badge {...to} {...badge} hue={hue} />
      </>
    );
  return refs.length === 0 ? drawn : <Thing refs={refs}>{drawn}</Thing>;
}

function Axis({ props: { facts, narrow }, layout }: { props: MergeProps; layout: MergeLayout }) {
  const { ground, axisY, keys, handles } = layout;
  if (facts.subject === null) return null;
  return (
    <g className="merge-axis">
      <line x1={ground.x} x2={ground.x + ground.width} y1={axisY} y2={axisY} />
      {handles.map(({ held, spot, foot }) => {
        const { y } = spot(held.value ?? 0);
        return (
          <line key={held.name} className="merge-stem" x1={foot.x} x2={foot.x} y1={y} y2={foot.y} />
        );
      })}
      {milestonesOf(facts).map(({ at, name }) => (
        <circle key={name} cx={keys.x(at)} cy={axisY} r={narrow ? 3 : 4} />
      ))}
    </g>
  );
}

function Said({ line, isMarked }: { line: PlacedLine; isMarked: MergeProps['isMarked'] }) {
  if (!('text' in line)) return <TallyRow tally={line} isMarked={isMarked} />;
  const { box, isCentered, text, size, weight, hue, refs = [] } = line;
  const label = (
    <Label
      x={box.x + (isCentered ? box.width / 2 : 0)}
      y={box.y + box.height / 2}
      anchor={isCentered ? 'middle' : 'start'}
      size={size}
      weight={weight ?? 400}
      hue={hue ?? 'ink'}
      ink={hue === undefined && weight === undefined ? 'muted' : 'hue'}
    >
      {text}
    </Label>
  );
  return refs.length === 0 ? (
    <g className="merge-said">{label}</g>
  ) : (
    <Thing refs={refs}>{label}</Thing>
  );
}

function TallyRow({
  tally,
  isMarked,
}: {
  tally: Tally & PlacedLine;
  isMarked: MergeProps['isMarked'];
}) {
  const { kind, tiles, size, box } = tally;
  const { width, height, gap } = tileOf(tally);
  return tiles.map(({ store, isDone }, i) => {
    const tile = { x: box.x + i * (width + gap), y: box.y + gap - 2, width, height };
    const ref = `store:${store}`;
    if (kind === 'ballots')
      return (
        <Thing key={store} refs={['mark:ballots', ref]}>
          <Ballot {...tile} state={isDone ? 'given' : 'missing'} size={size}>
            {nodeName(store)}
          </Ballot>
        </Thing>
      );
    const hue = isDone ? 'commit' : 'lock';
    return (
      <Thing key={store} refs={[ref]}>
        <Tile {...tile} hue={hue} look={isDone ? 'soft' : 'dashed'} isMarked={isMarked(ref)} />
        <Label
          x={tile.x + width / 2}
          y={tile.y + height / 2}
          size={size}
          weight={600}
          anchor="middle"
          hue={hue}
          ink="hue"
        >
          {nodeName(store)}
        </Label>
      </Thing>
    );
  });
}
