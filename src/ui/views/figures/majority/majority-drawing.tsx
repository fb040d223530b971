// Draws the Majority figure: a grid with a card for each store, outlines around groups of stores, what c1 and PD are
// doing, and the fault tolerance stacks.

import type { CSSProperties, ReactNode } from 'react';
import { textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import {
  shows,
  type MajorityFacts,
} from '../../../../projections/pictures/figures/majority/majority-facts.ts';
import {
  outlinesOf,
  overlapOf,
  type Outline,
} from '../../../../projections/pictures/figures/majority/majority-outlines.ts';
import {
  majorityHeading,
  moveRemark,
  requestRemark,
  type CardRemark,
} from '../../../../projections/pictures/figures/majority/majority-words.ts';
import { rangeNames } from '../../../../projections/pictures/cluster/ranges.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { Icon } from '../../../components/icon.tsx';
import { RegionName } from '../../../drawing/region-name.tsx';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { minFontSize, runsOf, type DrawingProps } from '../kit/drawing.ts';
import { HtmlMarkable } from '../kit/primitives.tsx';
import { MajorityCard } from './majority-card.tsx';
import { ExchangeLines, VoterList } from './majority-rows.tsx';
import { Stacks, stacksHeight } from './majority-stacks.tsx';
import { MAJORITY } from '../../../../projections/pictures/figures/majority/majority-figure.ts';
import { figureView } from '../figure-view.tsx';

type Props = DrawingProps<MajorityFacts>;

const WIDEST_COLUMN = 400;

/** The start and end grid lines of each run of adjacent cards among these stores. */
const gridRuns = ({ cards }: MajorityFacts, stores: readonly NodeId[]): [number, number][] =>
  runsOf(cards.map(({ store }) => stores.includes(store))).map(([first, last]) => [
    first + 1,
    last + 2,
  ]);

const gridSpan = (from = 1, to = 1): CSSProperties => ({ gridColumn: `${from} / ${to}` });

/** Outlines stores that need not be adjacent. The outline is a comb with a tooth per run of cards, so no card has to move. */
function Comb(props: Props & { outline: Outline; isLower: boolean }): ReactNode {
  const { facts, isMarked, outline, isLower } = props;
  const ref = `mark:${outline.mark}`;
  const runs = gridRuns(facts, outline.stores);
  return (
    <HtmlMarkable
      refs={[ref]}
      className="majority-outline"
      aria-hidden="true"
      data-tone={outline.hue}
      data-lower={isLower || undefined}
      data-marked={isMarked(ref) || undefined}
    >
      <p style={gridSpan(runs[0]?.[0], runs.at(-1)?.[1])}>{outline.label}</p>
      {runs.map(([from, to]) => (
        <b key={from} style={gridSpan(from, to)} />
      ))}
      {runs.slice(1).map(([to], i) => (
        <i key={to} style={gridSpan(runs[i]?.[1], to)} />
      ))}
    </HtmlMarkable>
  );
}

function Overlap({ facts }: Props): ReactNode {
  const runs = gridRuns(facts, overlapOf(facts) ?? []);
  if (runs.length === 0) return null;
  const offset = (runs[0]?.[0] ?? 1) - 1;
  return (
    <HtmlMarkable
      refs={['mark:both']}
      className="majority-both"
      aria-hidden="true"
      style={gridSpan(runs[0]?.[0], runs.at(-1)?.[1])}
    >
      {runs.map(([from, to]) => (
        <i key={from} style={gridSpan(from - offset, to - offset)} />
      ))}
      <p>{t('In both, so the write survives')}</p>
    </HtmlMarkable>
  );
}

/** A red line separates two adjacent stores that are alive but cannot reach each other. */
const Cuts = ({ facts: { cards } }: Props): ReactNode =>
  cards.map(
    ({ store, reaches }, i) =>
      reaches !== null &&
      cards[i - 1]?.reaches?.includes(store) === false && (
        <span key={store} className="majority-cut" style={{ gridColumn: i + 1 }}>
          <Icon name="close" />
        </span>
      ),
  );

/** A card that says what PD or the client is doing. */
function Actor(props: Props & { name: string; id: string; remark: CardRemark | null }): ReactNode {
  const { name, id, remark, isMarked } = props;
  const words = remark && <b data-tone={remark.hue}>{remark.text}</b>;
  return (
    <HtmlMarkable
      refs={[id]}
      className="majority-actor"
      style={{ width: `${textWidth(remark?.text ?? '', 1.1, true) + 4.5}em` }}
      aria-hidden="true"
      data-marked={isMarked(id) || undefined}
    >
      <StoreCard look="follower" name={name} words={words} />
    </HtmlMarkable>
  );
}

function MajorityDrawing(props: Props): ReactNode {
  const { facts, space, narrow, isSecret } = props;
  const { cards, bounds, region, request } = facts;
  const heading = majorityHeading(facts);
  const client = request?.client ?? 'c1';
  const hasStacks = shows(facts, 'stacks') && !isSecret;
  const outlines = outlinesOf(facts).slice(0, 2);
  const hasLists = shows(facts, 'lists') && outlines[1]?.mark === 'old-voters';
  const column = Math.min(WIDEST_COLUMN, (space.width - 4) / Math.max(1, cards.length));
  const margin = Math.round(Math.min(18, Math.max(5, column / 13)));
  const width = column - 2 * margin;
  const free = space.height - (hasStacks ? stacksHeight(props) : 0);
  const size = Math.floor(
    Math.max(minFontSize(narrow), Math.min(24, width / 10.5, free / (hasStacks ? 20 : 25))),
  );
  const style = {
    ...space,
    fontSize: size,
    '--margin': `${margin}px`,
    '--width': `${column * cards.length}px`,
    '--columns': cards.length,
  };
  return (
    <div className="majority" style={style}>
      {heading && bounds && (
        <HtmlMarkable refs={[`region:r${region}`]} className="majority-heading" aria-hidden="true">
          <RegionName keys={rangeNames(bounds)[0] ?? ''} region={region}>
            {heading.about && <span>· {heading.about}</span>}
          </RegionName>
        </HtmlMarkable>
      )}
      <div className="majority-grid">
        {!hasLists &&
          outlines.map((outline, i) => (
            <Comb key={i} {...props} outline={outline} isLower={i === 1} />
          ))}
        {cards.map((card) => (
          <MajorityCard key={card.store} {...props} card={card} width={width} size={size} />
        ))}
        {facts.leaders.length <= 1 && <Cuts {...props} />}
        {!isSecret && <Overlap {...props} />}
      </div>
      {!isSecret && !hasStacks && outlines.length < 2 && <ExchangeLines {...props} />}
      {hasLists && outlines.map((list) => <VoterList key={list.mark} {...props} list={list} />)}
      {shows(facts, 'pd') && <Actor {...props} name={t('PD')} id="pd" remark={moveRemark(facts)} />}
      {shows(facts, 'client') && (
        <Actor
          {...props}
          name={nodeName(client)}
          id={`client:${client}`}
          remark={request && requestRemark(request)}
        />
      )}
      {hasStacks && <Stacks {...props} />}
    </div>
  );
}

export const MajorityView = figureView('majority', MAJORITY, MajorityDrawing);
