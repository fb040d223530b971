// Draws the rounds of voting in the Election figure. Each round is a band across the lanes that widens into a panel,
// with a stack of ballots for each candidate.

import { range } from 'd3';
import type { ReactNode } from 'react';
import { fitted, fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import {
  ballotsOf,
  isGranted,
  rowsOf,
  showsMajority,
} from '../../../../projections/pictures/figures/election/election-visibility.ts';
import {
  ballotWords,
  majorityWords,
  roundCaption,
  roundTitles,
} from '../../../../projections/pictures/figures/election/election-words.ts';
import type {
  Candidacy,
  VoteRound,
  Vote,
} from '../../../../projections/pictures/figures/election/vote-rounds.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { minFontSize } from '../kit/drawing.ts';
import { Ballot, CenteredLabel, Label, Line, Markable } from '../kit/primitives.tsx';
import type { ElectionProps } from './election-bars.ts';
import { hasListBeside, type ElectionLayout } from './election-layout.ts';

type Props = ElectionProps & { readonly layout: ElectionLayout };
type PanelProps = Props & { readonly round: VoteRound; readonly box: Box };

/** The ballot style for each vote state, and the highlight that refers to it. */
const VOTES = {
  counted: ['given', 'mark:ballots'],
  'on-its-way': ['on-its-way', null],
  uncounted: ['on-its-way', null],
  refused: ['refused', 'mark:refusals'],
  asked: ['asked', 'mark:requests'],
  silent: ['missing', null],
} as const satisfies Record<Vote['state'], unknown>;

const WIDEST_COLUMN = 340;

interface StackProps extends PanelProps {
  readonly candidacy: Candidacy;
  /** Granted votes stack upward from the top of this box. Other votes are listed downward from the top of `list`. */
  readonly foot: Box;
  readonly list: Box;
  /** The vertical distance from one ballot to the next. */
  readonly slot: number;
  /** The height of the majority line, or 0 while it is hidden. */
  readonly line: number;
}

function Stack(props: StackProps): ReactNode {
  const { facts, narrow, isMarked, round, candidacy, foot, list, slot, line } = props;
  const minSize = minFontSize(narrow);
  const needed = line > 0 ? (round.needed ?? 0) : 0;
  const votes = ballotsOf(facts, round, candidacy);
  const granted = votes.filter(isGranted);
  const height = Math.min(0.84 * slot, foot.width / 2);
  const largest = Math.max(minSize, Math.min(24, height / 2));
  const stackedBox = (k: number): Box => ({
    ...foot,
    height,
    y: foot.y - (k + 1) * slot - (k < needed ? 0 : line),
  });
  const ballot = (vote: Vote, box: Box): ReactNode => {
    const [state, name] = VOTES[vote.state];
    const mark = round === facts.roundsWithBallots.at(-1) || state === 'refused' ? name : null;
    const textSpace = box.width - height - largest / 2;
    const wordings = ballotWords(vote, round);
    const { size } = fitted(wordings, [minSize, largest], textSpace);
    return (
      <Markable key={vote.voter} refs={mark === null ? [] : [mark]}>
        <Ballot {...box} state={state} size={size} isMarked={mark !== null && isMarked(mark)}>
          {fitting(wordings, minSize, textSpace)}
        </Ballot>
      </Markable>
    );
  };
  const store = nodeName(candidacy.store);
  const size = Math.min(20, foot.height - 8);
  return (
    <>
      {granted.map((vote, k) => ballot(vote, stackedBox(k)))}
      {range(granted.length, needed).map((k) => (
        <Ballot key={k} {...stackedBox(k)} width={height} state="missing" size={minSize} />
      ))}
      <Line from={foot} to={{ ...foot, x: foot.x + foot.width }} kind="strong" />
      <Label
        x={foot.x}
        y={foot.y + foot.height / 2}
        size={size}
        weight={candidacy.outcome === 'won' ? 700 : 500}
        text={fitting([t('for {store}', { store }), store], size, foot.width)}
      />
      {votes
        .slice(granted.length)
        .map((vote, k) => ballot(vote, { ...list, height, y: list.y + k * slot }))}
    </>
  );
}

/** Draws the labeled line that a stack of ballots must reach to win. */
function MajorityLine({ facts, narrow, isMarked, round, box }: PanelProps): ReactNode {
  const isHighlighted = isMarked('mark:majority') && round === facts.roundsWithBallots.at(-1);
  const wordings = majorityWords(round.needed ?? 0);
  const { text, size } = fitted(wordings, [minFontSize(narrow), box.height - 4], box.width - 20);
  const x = box.x + box.width;
  const y = box.y + box.height / 2;
  const to = { x: x - textWidth(text, size, true) - 6, y };
  return (
    <Markable refs={['mark:majority']}>
      <Line from={{ x: box.x, y }} to={to} kind={isHighlighted ? 'heavy' : 'dashed'} />
      <Label x={x} y={y} size={size} weight={600} anchor="end" hue="election" text={text} />
    </Markable>
  );
}

function Panel(props: PanelProps): ReactNode {
  const { facts, narrow, isSecret, isMarked, round, box } = props;
  const minSize = minFontSize(narrow);
  const termRef = `term:${round.term}`;
  const [pad, gap] = narrow ? [6, 4] : [22, 22];
  const width = box.width - 2 * pad;
  const head = Math.max(minSize + 10, Math.min(58, box.height * 0.24));
  const foot = Math.max(minSize + 8, Math.min(34, box.height * 0.14));
  const hasLine = round.needed !== null && showsMajority(facts, round, isSecret);
  const lineHeight = hasLine
    ? Math.max(minSize + 4, Math.min(isMarked('mark:majority') ? 26 : 20, box.height / 11))
    : 0;
  const { above: rowsAbove, below: rowsBelow } = rowsOf(facts, round, isSecret);
  const isBeside = hasListBeside(props, round) && rowsBelow > 0;
  const rows = isBeside ? Math.max(rowsAbove, rowsBelow) : rowsAbove + rowsBelow;
  const free = box.height - head - foot - lineHeight - pad / 3;
  const pitch = Math.min(
    narrow || facts.roundsWithBallots.length > 1 ? 46 : 70,
    free / Math.max(1, rows),
  );
  const baseline =
    box.y + head + lineHeight + (free - rows * pitch) / 2 + (isBeside ? rows : rowsAbove) * pitch;
  const candidacies = round.candidacies.toSorted((a, b) => a.store.localeCompare(b.store));
  const column = (width + gap) / (candidacies.length + Number(isBeside)) - gap;
  const titles = roundTitles(round, facts);
  const wordings = titles.map((parts) => parts.map(({ text }) => text).join(''));
  const title = fitted(wordings, [minSize, Math.min(head - 8, isMarked(termRef) ? 28 : 24)], width);
  const isNewest = round === facts.roundsWithBallots.at(-1);
  const x = box.x + pad;
  const lineY = baseline - pitch * (round.needed ?? 0) - lineHeight - 2;
  const lineBox = { x, y: lineY, width: isBeside ? column : width, height: lineHeight };
  return (
    <>
      <Markable refs={[termRef]}>
        <text
          className="figure-label election-result"
          x={x}
          y={box.y + head / 2}
          fontSize={title.size}
        >
          {titles.at(wordings.indexOf(title.text))?.map(({ text, tone }, i) => (
            <tspan
              key={i}
              data-violet={(tone === 'strong' ? isNewest : isMarked(termRef)) || undefined}
            >
              {text}
            </tspan>
          ))}
        </text>
      </Markable>
      {candidacies.map((candidacy, i) => {
        const base = { x: x + i * (column + gap), y: baseline, width: column, height: foot };
        const list = isBeside
          ? { ...base, x: x + column + gap, y: baseline - rowsBelow * pitch }
          : { ...base, y: baseline + foot };
        return (
          <Stack
            key={candidacy.store}
            {...props}
            candidacy={candidacy}
            list={list}
            slot={pitch}
            line={lineHeight}
            foot={base}
          />
        );
      })}
      {hasLine && <MajorityLine {...props} box={lineBox} />}
    </>
  );
}

/** Draws the rounds below the lanes. A lone panel is only as wide as its stacks need, and stays near its band. */
export function Rounds(props: Props): ReactNode {
  const { facts, space, narrow, isSecret, layout } = props;
  const { stacks: area, lanes } = layout;
  const small = minFontSize(narrow);
  const [gap, overhang] = narrow ? [8, 6] : [24, 14];
  const share = (area.width + gap) / facts.roundsWithBallots.length - gap;
  let captionLimit = space.width;
  // Place the newest round first, because its caption has priority.
  return facts.roundsWithBallots.toReversed().map((round, age) => {
    const left = lanes.x(round.from) - overhang;
    const right = Math.min(space.width, lanes.x(round.to) + overhang);
    const hasList = hasListBeside(props, round) && rowsOf(facts, round, isSecret).below > 0;
    const idealWidth = (round.candidacies.length + (hasList ? 1 : 0.4)) * WIDEST_COLUMN;
    const width = facts.roundsWithBallots.length > 1 ? share : Math.min(share, idealWidth);
    const start = area.x + (facts.roundsWithBallots.length - 1 - age) * (share + gap);
    const x = Math.max(start, Math.min((left + right - width) / 2, start + share - width));
    const box = { ...area, x, width };
    const funnelTop = Math.min(lanes.bottom + 26, box.y);
    const caption = roundCaption(round, facts);
    const half = textWidth(caption, small, true) / 2;
    const middle = Math.min((left + right) / 2, space.width - half);
    const hasCaption = middle + half <= captionLimit;
    captionLimit = middle - half - 8;
    return (
      <g key={age}>
        <g className="election-round" data-newest={age === 0 || undefined}>
          <path
            d={`M${left} ${lanes.top - 3}H${right}V${funnelTop}L${x + width - 10} ${box.y + 0.5}H${x + 10}L${left} ${funnelTop}Z`}
          />
          <rect {...box} rx={10} />
        </g>
        {hasCaption && (
          <CenteredLabel
            x={middle}
            y={lanes.top - small / 2 - 5}
            size={small}
            hue="election"
            text={caption}
          />
        )}
        <Panel {...props} round={round} box={box} />
      </g>
    );
  });
}
