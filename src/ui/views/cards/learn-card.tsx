// A store's card: its name, its role and its newest keys. A dense card adds Raft's numbers and timers.

import { memo } from 'react';
import { t } from '../../../language/translate.ts';
import type { Vote } from '../../../projections/raft/vote.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { RAFT_INIT_LOG_INDEX, RAFT_INIT_LOG_TERM } from '../../../tikv/raftstore/bootstrap.ts';
import type { Box } from '../../drawing/geometry.ts';
import { textWidth } from '../../../language/text-width.ts';
import { dialWordings } from '../ring/dial-words.ts';
import { Dial, WritingMark } from '../ring/dial.tsx';
import { isOut } from '../ring/ring-model.ts';
import { VoteMark } from '../ring/vote-mark.tsx';
import { cardFace, SMALLEST_TYPE, VOTE_PITCH, type CardFace } from './card-face.ts';
import type { LearnCard } from './card-model.ts';
import { KeyTile } from './key-tile.tsx';
import { LargeCard, type CardPart } from './large-card.tsx';

interface Props {
  readonly card: LearnCard;
  readonly box: Box;
  readonly part?: CardPart;
  readonly tag?: string | null;
  readonly isSelected?: boolean | undefined;
  /** The smallest size of type. */
  readonly least?: number | undefined;
  readonly onChoose: (node: string, keep: boolean) => void;
}

interface FaceProps {
  readonly card: LearnCard;
  readonly face: CardFace;
}

export const LearnStoreCard = memo(function LearnStoreCard(props: Props) {
  const { card, box, part = null, tag = null, least = SMALLEST_TYPE } = props;
  const { look, paused, isLearner, empty } = card;
  const face = cardFace(card, box, least);
  const { pad, keyArea, smallSize } = face;
  return (
    <LargeCard
      node={card.node}
      label={card.ariaLabel}
      box={box}
      looks={[look, ...(paused ? ['paused'] : []), ...(isLearner ? ['learner'] : [])]}
      mark={isLearner && !isOut(look) ? 'learner' : look}
      hatch={isOut(look) ? Math.max(3, Math.min(8, pad - 6)) : 0}
      part={part}
      isSelected={props.isSelected}
      onChoose={props.onChoose}
      heading={<FirstLine card={card} face={face} />}
    >
      <SecondLine card={card} face={face} />
      {face.count !== null && (
        <text
          className="learn-aside learn-count"
          x={face.count.x}
          y={face.count.y}
          fontSize={smallSize}
        >
          {face.count.text}
        </text>
      )}
      <Log card={card} face={face} width={box.width - 2 * pad} />
      {face.tiles.map((tile) => (
        <KeyTile key={`${tile.write.key} ${tile.place.x}`} {...tile} least={least} />
      ))}
      {empty !== undefined && keyArea !== null && textWidth(empty, smallSize) < box.width - pad && (
        <text
          className="learn-detail learn-empty"
          x={pad}
          y={keyArea.y + keyArea.height / 2 + 5}
          fontSize={smallSize}
        >
          {empty}
        </text>
      )}
      {tag !== null && part !== null && <Tag tag={tag} part={part} isNear={box.width < 260} />}
    </LargeCard>
  );
});

function FirstLine({ card, face }: FaceProps) {
  const { pad, firstLine: y, aside, mark, smallSize } = face;
  const middle = y - smallSize * 0.36;
  return (
    <>
      <text className="learn-name" x={pad} y={y} style={{ fontSize: face.nameSize }}>
        {card.name}
      </text>
      {face.word !== null && (
        <text className="learn-word" x={face.wordX} y={y} style={{ fontSize: face.wordSize }}>
          {face.word}
        </text>
      )}
      {aside !== null && aside.kind !== 'dial' && (
        <text
          className="learn-aside"
          data-kind={aside.kind}
          data-mark={aside.kind === 'votes' ? 'votes' : undefined}
          x={aside.x}
          y={y}
          fontSize={smallSize}
        >
          {aside.text}
        </text>
      )}
      {mark !== null && card.dial !== null && (
        <Dial
          {...card.dial}
          {...mark}
          y={middle}
          words={aside?.kind === 'dial' ? { choice: aside.form, size: smallSize } : null}
        />
      )}
      {mark !== null && card.paused && (
        <path
          className="card-bars"
          data-mark="paused"
          d={`M${mark.x - 2} ${middle - mark.radius}v${2 * mark.radius}m8 0v${-2 * mark.radius}`}
        />
      )}
    </>
  );
}

function SecondLine({ card, face }: FaceProps) {
  const { secondLine: y, detail, votes, writingX } = face;
  if (y === null) return null;
  return (
    <>
      {detail !== null && (
        <g>
          {card.isDense && <title>{firstTermWords()}</title>}
          <text className="learn-detail" x={face.pad} y={y} fontSize={face.smallSize}>
            {detail}
          </text>
        </g>
      )}
      {votes !== null && <Votes votes={card.votes ?? []} {...votes} y={y} />}
      {card.writing !== undefined && writingX !== null && (
        <WritingMark {...card.writing} x={writingX} y={y - 11} />
      )}
    </>
  );
}

/** Why no Region begins with term 1. */
const firstTermWords = (): string =>
  t(
    'Terms count elections. TiKV creates a Region as if it already had a log up to entry {index} of term {term}, so the first election is for term {first}.',
    { index: RAFT_INIT_LOG_INDEX, term: RAFT_INIT_LOG_TERM, first: RAFT_INIT_LOG_TERM + 1 },
  );

interface VotesProps {
  readonly votes: readonly Vote[];
  readonly x: number;
  readonly y: number;
  readonly pitch: number;
}

function Votes({ votes, x, y, pitch }: VotesProps) {
  return (
    <g data-mark="votes">
      {votes.map(({ store, state }, i) => (
        <g key={store} transform={`translate(${x + i * pitch + 5} ${y - 4.5})`}>
          <VoteMark state={state} radius={5} />
          {pitch === VOTE_PITCH.named && (
            <text className="card-small" x={9} y={4.5}>
              {nodeName(store)}
            </text>
          )}
        </g>
      ))}
    </g>
  );
}

interface TagProps {
  readonly tag: string;
  readonly part: NonNullable<CardPart>;
  /** It sits on the card's edge, because a small card has no room above it. */
  readonly isNear: boolean;
}

function Tag({ tag, part, isNear }: TagProps) {
  return (
    <g
      className={`learn-tag learn-tag-${part}`}
      transform={isNear ? 'translate(12 -22)' : 'translate(16 -42)'}
    >
      <rect width={textWidth(tag, 14, true) + (part === 'right' ? 50 : 30)} height={28} rx={14} />
      {part === 'right' && <path className="learn-tick" d="M15 14.5l4 4 7.5 -9" />}
      <text x={part === 'right' ? 35 : 15} y={19}>
        {tag}
      </text>
    </g>
  );
}

/** The term with the timer beside it, then a row for each entry: its index, its term, and what it does where that fits. */
function Log({ card: { log, dial }, face, width }: FaceProps & { readonly width: number }) {
  if (log === undefined) return null;
  const { smallSize: size } = face;
  const term = t('term {term}', { term: log.term });
  const room = width - textWidth(term, face.wordSize, true) - 32;
  const wordings = dial === null ? [] : dialWordings(dial.kind, dial.to - dial.from);
  const choice = wordings.findIndex((wording) => textWidth(wording, size) < room);
  return (
    <g className="learn-log" transform={`translate(${face.pad} 0)`}>
      <text className="learn-word" y={51} style={{ fontSize: face.wordSize }}>
        {term}
      </text>
      {dial !== null && (
        <Dial
          {...dial}
          x={width - 9}
          y={46}
          radius={8}
          words={choice < 0 ? null : { choice, size }}
        />
      )}
      {log.rows.map(({ index, term: of, what, has }, i) => {
        const entry = t('#{index} term {term}', { index, term: of });
        return (
          <g
            key={index}
            className={`learn-write learn-has-${has}`}
            data-index={index}
            transform={`translate(0 ${59 + i * 22})`}
          >
            <rect width={width} height={19} rx={3} />
            <text x={5} y={15}>
              {entry}
            </text>
            {textWidth(entry, 15) + textWidth(what, 15, true) < width - 16 && (
              <text className="learn-what" x={width - 5} y={15}>
                {what}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}
