// Draws the figure Majority: the stores' cards, the outlines around them, what c1 and PD are doing, and the stacks.

import { t } from '../../../../language/translate.ts';
import {
  shows,
  type MajorityFacts,
} from '../../../../projections/figures/majority/majority-facts.ts';
import {
  outlinesOf,
  overlapOf,
  type Outline,
} from '../../../../projections/figures/majority/majority-outlines.ts';
import {
  headingOf,
  moveRemark,
  requestRemark,
  type Remark,
} from '../../../../projections/figures/majority/majority-words.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { clippedTo, textWidth } from '../../../../language/text-width.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import { NameCard } from '../kit/name-card.tsx';
import { Label, Sheet, Thing, Tile, Title } from '../kit/sheet.tsx';
import { CardButton, MajorityCard } from './majority-card.tsx';
import { majorityLayout, outlineShape, runsOf, type MajorityLayout } from './majority-layout.ts';
import { ReplicasHandle, Stacks } from './majority-stacks.tsx';

type Props = DrawingProps<MajorityFacts>;
type Placed = Props & { readonly layout: MajorityLayout };

const placesOf = ({ cards }: MajorityFacts, stores: readonly NodeId[]): number[] =>
  stores.map((store) => cards.findIndex((card) => card.store === store));

function GroupOutline(props: Placed & { outline: Outline; isLower: boolean }) {
  const { facts, room, layout, outline, isLower, isMarked, narrow } = props;
  const ref = `mark:${outline.mark}`;
  const size = layout.labelSize + (isMarked(ref) ? (narrow ? 1 : 3) : 0);
  const words = clippedTo(outline.label, size, room.width - 24, true);
  const { d, label } = outlineShape(layout, {
    inside: placesOf(facts, outline.stores),
    isLower,
    labelWidth: textWidth(words, size, true),
    within: room.width,
  });
  return (
    <Thing refs={[ref]}>
      <path
        className="majority-outline"
        d={d}
        data-tone={outline.hue}
        data-marked={isMarked(ref) || undefined}
      />
      <Label
        {...label}
        size={size}
        weight={600}
        anchor={isLower ? 'end' : 'start'}
        hue={outline.hue}
        ink="hue"
      >
        {words}
      </Label>
    </Thing>
  );
}

function Bracket({ facts, room, layout, narrow }: Placed) {
  const { cards, margin, bracket, rows } = layout;
  const runs = runsOf(cards, placesOf(facts, overlapOf(facts) ?? []));
  const from = runs[0]?.[0];
  const to = runs.at(-1)?.[1];
  if (from === undefined || to === undefined) return null;
  const words = t('In both, so the write survives');
  const size = narrow ? 13 : 18;
  const width = textWidth(words, size, true) + 2 * size;
  const height = Math.min(bracket - 6, 2 * size);
  const x = Math.max(4, Math.min((from + to - width) / 2, room.width - width - 4));
  const top = (cards[0]?.y ?? 0) + rows.height + margin + 6;
  const y = top + height / 2;
  const ticks = runs.flat().map((edge) => `M${edge} ${top}V${y}`);
  return (
    <Thing refs={['mark:both']}>
      <path className="majority-bracket" d={`${ticks.join('')}M${from} ${y}H${to}`} />
      <Tile x={x} y={top} width={width} height={height} hue="ink" look="solid" />
      <Label x={x + width / 2} y={y} size={size} weight={600} anchor="middle" hue="ink" ink="on">
        {words}
      </Label>
    </Thing>
  );
}

interface Actor {
  readonly name: string;
  readonly refs: readonly [string];
  readonly remark: Remark | null;
}

function actorsOf(facts: MajorityFacts): Actor[] {
  const { request } = facts;
  const client = request?.client ?? 'c1';
  const actors: (Actor | false)[] = [
    shows(facts, 'pd') && { name: t('PD'), refs: ['pd'], remark: moveRemark(facts) },
    shows(facts, 'client') && {
      name: nodeName(client),
      refs: [`client:${client}`],
      remark: request && requestRemark(request),
    },
  ];
  return actors.filter((actor) => actor !== false);
}

function ActorRow({ actor, box, narrow, isMarked, room }: Props & { actor: Actor; box: Box }) {
  const { name, refs, remark } = actor;
  const marked = isMarked(refs[0]);
  const size = narrow ? 14 : marked ? 24 : 19;
  const [card, pad] = narrow ? [36, 10] : [58, 20];
  const words = clippedTo(remark?.text ?? '', size, room.width - card - 3 * pad - 8, true);
  const width = remark === null ? 0 : textWidth(words, size, true) + 2 * pad;
  const x = box.x + (box.width - card - pad - width) / 2;
  const after = x + card + pad;
  return (
    <>
      <NameCard
        name={name}
        status={null}
        look="client"
        refs={refs}
        box={{ ...box, x, width: card }}
        narrow={narrow}
        isMarked={marked}
      />
      {remark !== null && (
        <Thing refs={refs}>
          <Tile {...box} x={after} width={width} hue={remark.hue} look="soft" isMarked={marked} />
          <Label
            x={after + width / 2}
            y={box.y + box.height / 2}
            size={size}
            weight={600}
            anchor="middle"
            hue={remark.hue}
            ink="hue"
          >
            {words}
          </Label>
        </Thing>
      )}
    </>
  );
}

export function MajorityDrawing(props: Props) {
  const { facts, room, narrow, isMarked, isSecret, handles } = props;
  const heading = headingOf(facts);
  const actors = actorsOf(facts);
  const outlines = outlinesOf(facts).slice(0, 2);
  const hasStacks = shows(facts, 'stacks') && !isSecret;
  const layout = majorityLayout(
    room,
    {
      cards: facts.cards.length,
      hasHeading: heading !== null,
      hasTile: shows(facts, 'values') || shows(facts, 'peers'),
      placeLines: Number(shows(facts, 'zones')) + Number(shows(facts, 'delays')),
      hasLower: outlines.length > 1 || shows(facts, 'elected') || shows(facts, 'lists'),
      hasBracket: shows(facts, 'saved') && shows(facts, 'elected'),
      remarks: actors.length,
      hasStacks,
    },
    narrow,
  );
  const cards = facts.cards.flatMap((card, i) => {
    const box = layout.cards[i];
    return box === undefined ? [] : [{ facts, card, box, rows: layout.rows, isMarked }];
  });
  const stacks = { facts, box: layout.stacks, narrow };
  const slider = hasStacks ? handles.find(({ place }) => place === 'replicas') : undefined;
  const controls = (
    <>
      {cards.map((each) => {
        const held = handles.find(({ of }) => of === each.card.store);
        return held && <CardButton key={each.card.store} {...each} held={held} />;
      })}
      {slider && <ReplicasHandle {...stacks} held={slider} />}
    </>
  );
  return (
    <Sheet width={room.width} height={layout.height} controls={controls}>
      {heading && (
        <Thing refs={[`region:r${facts.region}`]}>
          <Title
            {...layout.heading}
            width={room.width - layout.heading.x}
            size={narrow ? 16 : 22}
            about={heading.about}
          >
            {heading.title}
          </Title>
        </Thing>
      )}
      {outlines.map((outline, i) => (
        <GroupOutline key={i} {...props} layout={layout} outline={outline} isLower={i === 1} />
      ))}
      {cards.map((each) => (
        <MajorityCard key={each.card.store} {...each} />
      ))}
      {!isSecret && <Bracket {...props} layout={layout} />}
      {layout.remarks.map(
        (box, i) => actors[i] && <ActorRow key={i} {...props} actor={actors[i]} box={box} />,
      )}
      {hasStacks && <Stacks {...stacks} isMarked={isMarked('mark:spare')} held={slider} />}
    </Sheet>
  );
}
