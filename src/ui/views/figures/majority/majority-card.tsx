// A store's card in the figure Majority, and the button on it.

import { t } from '../../../../language/translate.ts';
import type { StoreCard } from '../../../../projections/figures/majority/majority-cards.ts';
import {
  shows,
  type MajorityFacts,
} from '../../../../projections/figures/majority/majority-facts.ts';
import {
  placeLines,
  remarkOf,
  statusWord,
} from '../../../../projections/figures/majority/majority-words.ts';
import { asksForVotes } from '../../../../projections/raft/replica-status.ts';
import { nodeName, shown } from '../../../../projections/state/format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { PATHS } from '../../../components/icon.tsx';
import { clippedTo, textWidth, wrapped } from '../../../../language/text-width.ts';
import type { Held } from '../kit/drawing.ts';
import { Label, Thing } from '../kit/sheet.tsx';
import type { CardRows } from './majority-layout.ts';

interface CardProps {
  readonly facts: MajorityFacts;
  readonly card: StoreCard;
  readonly box: Box;
  readonly rows: CardRows;
  readonly isMarked: (ref: string) => boolean;
}

function lookOf({ standing }: StoreCard): string {
  if (standing === 'down' || standing === 'destroyed') return 'down';
  if (standing === 'vacant' || standing === 'tombstone') return 'client';
  return standing === 'leader' ? standing : asksForVotes(standing) ? 'candidate' : 'plain';
}

/** The tile holds the store's value of the key, or else its peer id. */
function tileOf(facts: MajorityFacts, { copy, peer }: StoreCard) {
  if (shows(facts, 'peers'))
    return peer === null ? null : { caption: t('peer'), value: `${peer}`, state: 'current' };
  if (!shows(facts, 'values') || facts.key === null || copy === null || copy.value === null)
    return null;
  return { caption: shown(facts.key), value: shown(copy.value), state: copy.state };
}

function ValueTile({ facts, card, rows, isMarked }: CardProps) {
  const tile = tileOf(facts, card);
  if (tile === null) return null;
  const { x, y, width, height } = rows.tile;
  const isOpen = tile.state === 'open';
  const size = Math.max(15, Math.min(30, height * 0.46, width * 0.42));
  const top = y + (height - rows.type - size - 4) / 2;
  const text = { x: x + width / 2, anchor: 'middle' } as const;
  return (
    <Thing refs={isOpen ? ['mark:open'] : [`store:${card.store}`]}>
      <g
        className="majority-value"
        data-state={tile.state}
        data-marked={(isOpen && isMarked('mark:open')) || undefined}
      >
        <rect {...rows.tile} rx={4} />
        <Label {...text} y={top + rows.type / 2} size={rows.type}>
          {clippedTo(tile.caption, rows.type, width - 2)}
        </Label>
        <Label {...text} y={top + rows.type + 4 + size / 2} size={size} weight={700}>
          {clippedTo(tile.value, size, width - 2, true)}
        </Label>
      </g>
    </Thing>
  );
}

/** Words that do not fit are left out, since the card's look and the text form say the same. */
function Status({ facts, card, box, rows, nameSize }: CardProps & { nameSize: number }) {
  const status = statusWord(facts, card);
  const isBeside = rows.status === null;
  const x = rows.pad + (isBeside ? textWidth(nodeName(card.store), nameSize, true) + 7 : 0);
  const room = (isBeside ? rows.button.x - rows.button.radius : box.width) - x - 1;
  if (textWidth(status, rows.type) > room) return null;
  return (
    <Label x={x} y={rows.status ?? rows.name + 2} size={rows.type} ink="muted">
      {status}
    </Label>
  );
}

function CardRemark({ facts, card, rows }: CardProps) {
  const remark = remarkOf(facts, card);
  const { x, y, width, height } = rows.remark;
  const lines = remark === null ? [] : wrapped(remark.text, rows.type, width);
  const fits = lines.every((line) => textWidth(line, rows.type) <= width);
  if (remark === null || !fits || lines.length * rows.line > height) return null;
  return lines.map((line, i) => (
    <Label
      key={i}
      x={x}
      y={y + height / 2 + (i - (lines.length - 1) / 2) * rows.line}
      size={rows.type}
      weight={500}
      hue={remark.hue}
      ink="hue"
    >
      {line}
    </Label>
  ));
}

export function MajorityCard(props: CardProps) {
  const { facts, card, box, rows, isMarked } = props;
  const ref = `store:${card.store}`;
  const nameSize = rows.nameSize + (isMarked(ref) ? 4 : 0);
  return (
    <Thing refs={[ref]}>
      <g
        className="figure-card"
        transform={`translate(${box.x} ${box.y})`}
        data-look={lookOf(card)}
        data-marked={isMarked(ref) || undefined}
      >
        <rect width={box.width} height={box.height} rx={8} />
        <Label x={rows.pad} y={rows.name} size={nameSize} weight={700}>
          {nodeName(card.store)}
        </Label>
        <Status {...props} nameSize={nameSize} />
        {placeLines(facts, card).map((line, i) => (
          <Label
            key={i}
            x={rows.pad}
            y={rows.place + i * (rows.line + 2)}
            size={rows.type}
            weight={600}
          >
            {clippedTo(line, rows.type, box.width - rows.pad, true)}
          </Label>
        ))}
        <ValueTile {...props} />
        <CardRemark {...props} />
      </g>
    </Thing>
  );
}

const ACTIONS = {
  kill: { icon: 'kill', name: (store: string) => t('Switch off {store}', { store }) },
  restart: { icon: 'restart', name: (store: string) => t('Restart {store}', { store }) },
  isolate: { icon: 'cut', name: (store: string) => t('Cut off {store}', { store }) },
  heal: { icon: 'heal', name: (store: string) => t('Reconnect {store}', { store }) },
} as const;

function actionOf(card: StoreCard, { place }: Held): keyof typeof ACTIONS {
  if (place === 'link') return card.isCutOff ? 'heal' : 'isolate';
  return lookOf(card) === 'down' ? 'restart' : 'kill';
}

/** The whole card is the button, so that a finger can hit it even among seven. */
export function CardButton({ card, box, rows, held }: CardProps & { held: Held }) {
  const action = actionOf(card, held);
  if (!held.values.includes(action)) return null;
  const { icon, name } = ACTIONS[action];
  const { x, y, radius } = rows.button;
  // The card changes only when the cluster has answered, so a second click before that would repeat the command.
  const press = (): void => void (held.value === action || held.move(action));
  return (
    <Thing refs={[`store:${card.store}`]}>
      <g className="majority-switch">
        <g transform={`translate(${box.x + x} ${box.y + y})`} aria-hidden="true">
          <circle r={radius} />
          <path d={PATHS[icon]} transform={`scale(${radius / 15}) translate(-8 -8)`} />
        </g>
        <foreignObject {...box}>
          <button type="button" aria-label={name(nodeName(card.store))} onClick={press} />
        </foreignObject>
      </g>
    </Thing>
  );
}
