// Draws the figure Election: a lane of timers for each store, and below them the ballots of the newest rounds.

import { t } from '../../../../language/translate.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { leastType } from '../kit/drawing.ts';
import { Handle } from '../kit/handle.tsx';
import { Lanes, TimeAxis } from '../kit/lanes.tsx';
import { Notes } from '../kit/notes.tsx';
import { Arrow, Badge, Label, Sheet, Thing, Tile, Title } from '../kit/sheet.tsx';
import type { ElectionProps } from './election-bars.ts';
import { layOutElection, type ElectionLayout } from './election-layout.ts';
import { layOutOverlay, type Overlay } from './overlay-layout.ts';
import { Rounds } from './round-panel.tsx';
import { StoreRow } from './store-row.tsx';

function StoreTerms({
  facts,
  narrow,
  isMarked,
  layout,
}: ElectionProps & { layout: ElectionLayout }) {
  const small = leastType(narrow);
  const highest = Math.max(...facts.stores.map(({ term }) => term));
  return facts.stores.map(({ store, term }, i) => {
    const card = layout.lanes.lanes[i]?.card;
    if (card === undefined) return null;
    const gap = narrow ? 4 : 8;
    const box = { ...card, x: card.x + card.width + gap, width: layout.termWidth - gap };
    const isSolid = isMarked('mark:terms') && term === highest;
    const text = {
      x: box.x + box.width / 2,
      anchor: 'middle',
      hue: 'election',
      ink: isSolid ? 'on' : 'hue',
    } as const;
    const size = Math.min(isMarked('mark:terms') ? 30 : 22, box.height - small - 8);
    const y = box.y + box.height / 2;
    return (
      <Thing key={store} refs={['mark:terms']}>
        <Tile {...box} hue="election" look={isSolid ? 'solid' : 'wash'} radius={7} />
        {size < small ? (
          <Label {...text} y={y} size={small} weight={600}>
            {t('term {term}', { term })}
          </Label>
        ) : (
          <>
            <Label {...text} y={y - size / 2 - 1} size={small}>
              {t('term')}
            </Label>
            <Label {...text} y={y + small / 2 + 1} size={size} weight={700}>
              {`${term}`}
            </Label>
          </>
        )}
      </Thing>
    );
  });
}

function Cuts({ isMarked, cuts }: ElectionProps & Pick<Overlay, 'cuts'>) {
  return cuts.map((box) => (
    <Thing key={`${box.x} ${box.y}`} refs={['mark:cut']}>
      <Tile {...box} hue="fault" look="soft" isMarked={isMarked('mark:cut')} radius={7} />
    </Thing>
  ));
}

function OnLanes({ narrow, isMarked, overlay }: ElectionProps & { overlay: Overlay }) {
  const { radius, clocks, rests, requests, beats, notes } = overlay;
  return (
    <>
      {rests.map(({ store, from, to, hasClock }) => (
        <Thing key={store} refs={[`timer:${store}`, 'mark:timers']}>
          <line className="election-rest" x1={from.x} x2={to.x} y1={from.y} y2={to.y} />
          {hasClock && <Badge {...to} icon="clock" hue="cloth" radius={radius} />}
        </Thing>
      ))}
      {requests.map((request) => (
        <Arrow key={request.to.y} {...request} hue="election" />
      ))}
      <Thing refs={['mark:heartbeats']}>
        {beats.map((beat) => (
          <Arrow
            key={`${beat.to.x} ${beat.to.y}`}
            {...beat}
            hue="replication"
            weight={isMarked('mark:heartbeats') && !narrow ? 3 : 1.5}
          />
        ))}
      </Thing>
      {clocks.map((at) => (
        <Badge key={`${at.x} ${at.y}`} {...at} icon="clock" hue="election" radius={radius} />
      ))}
      <Notes notes={notes} />
    </>
  );
}

function TimersAndBallots(props: ElectionProps) {
  const { facts, room, narrow } = props;
  const layout = layOutElection(props);
  const overlay = layOutOverlay(props, layout);
  const beforeZero = [0, layout.lanes.x(layout.zero) - 12] as const;
  const handles = overlay.pills.map(({ held, store, spot }) => (
    <Handle
      key={held.name}
      held={held}
      spot={spot}
      narrow={narrow}
      within={room.width}
      name={
        held.place === 'heal'
          ? t('When {store} returns', { store: nodeName(store) })
          : t('{store}’s timer', { store: nodeName(store) })
      }
    />
  ));
  return (
    <Sheet width={room.width} height={layout.height} controls={handles}>
      {layout.titleY !== null && (
        <Title
          x={4}
          y={layout.titleY}
          width={room.width - 8}
          size={narrow ? 15 : 20}
          about={t('time runs to the right')}
        >
          {t('Each store’s timer')}
        </Title>
      )}
      <Rounds {...props} layout={layout} />
      <Cuts {...props} cuts={overlay.cuts} />
      <Lanes layout={layout.lanes} />
      {layout.termWidth > 0 && <StoreTerms {...props} layout={layout} />}
      <OnLanes {...props} overlay={overlay} />
      {facts.stores.length > 0 && (
        <TimeAxis layout={layout.lanes} y={layout.axisY} zero={layout.zero} avoid={beforeZero} />
      )}
    </Sheet>
  );
}

export function ElectionDrawing(props: ElectionProps) {
  return props.facts.show.includes('only-stores') ? (
    <StoreRow {...props} />
  ) : (
    <TimersAndBallots {...props} />
  );
}
