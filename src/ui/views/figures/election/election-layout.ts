// Lays out the Election figure, dividing its space among the lanes, the axis and the stacks of ballots.

import { min, sum } from 'd3';
import { t } from '../../../../language/translate.ts';
import type { ElectionStore } from '../../../../projections/pictures/figures/election/election-facts.ts';
import {
  rowsOf,
  showsDeadlines,
} from '../../../../projections/pictures/figures/election/election-visibility.ts';
import { statusWord } from '../../../../projections/pictures/figures/election/election-words.ts';
import type { TimerWait } from '../../../../projections/pictures/figures/election/timer-spans.ts';
import type { VoteRound } from '../../../../projections/pictures/figures/election/vote-rounds.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { instantOf, minFontSize, type FigureHandle, type HandleRef } from '../kit/drawing.ts';
import { axisEnd, layOutLanes, type FigureLane, type LanesLayout } from '../kit/lanes-layout.ts';
import { AXIS } from '../kit/lanes-view.tsx';
import { cardLook, type NameCardData } from '../kit/name-card.tsx';
import {
  MIN_WAIT,
  clientBars,
  isOvertaken,
  storeBars,
  type ElectionProps,
} from './election-bars.ts';

/** A draggable handle, with a function that maps each of its values to a time. */
interface ElectionHandle {
  /** The handle's current value, and the values that it can take. */
  readonly control: HandleRef;
  readonly store: NodeId;
  /** The timer whose expiry the handle sets, or null if the handle sets when a store comes back. */
  readonly wait: TimerWait | null;
  readonly at: (value: HandleValue) => Micros;
}

/** The time at which a pending timer would expire. */
interface Deadline {
  readonly store: NodeId;
  readonly from: Micros;
  readonly at: Micros;
  /** The timer's length, if it should be labeled there. */
  readonly length?: Micros;
}

export interface ElectionLayout {
  readonly height: number;
  /** Null if there is no room for the title. */
  readonly titleY: number | null;
  readonly lanes: LanesLayout;
  /** The width of the tile that shows each store's term beside its card. */
  readonly termWidth: number;
  /** The instant that the axis counts from. */
  readonly zero: Micros;
  /** The draggable handles, with their positions. */
  readonly grips: readonly (ElectionHandle & FigureHandle)[];
  /** The intervals in which a store was cut off. */
  readonly cuts: readonly Box[];
  readonly deadlines: readonly Deadline[];
  /** The area for the expanded rounds. */
  readonly stacks: Box;
}

/** Whether there is room to list a lone candidate's missing votes beside its stack of ballots instead of below it. */
export const hasListBeside = (
  { facts, space, narrow }: ElectionProps,
  { candidacies }: VoteRound,
): boolean =>
  candidacies.length === 1 && space.width / facts.roundsWithBallots.length >= (narrow ? 400 : 350);

/** The height of the row below a lane for the handle that sets when its store comes back. */
const returnRow = (narrow: boolean): number => (narrow ? 34 : 42);

/** Time reserved for the election after a store comes back, so that the axis does not have to grow during a drag. */
const AFTER_RETURN: Micros = 2_600_000;
/** With PreVote on, no election follows a store's return, only the client's write, so less time is reserved. */
const AFTER_QUIET_RETURN: Micros = 700_000;
const MIN_SPAN: Micros = 2_000_000;

function electionHandlesOf({ facts, handles }: ElectionProps): ElectionHandle[] {
  return handles.flatMap((control): ElectionHandle[] => {
    const elector = facts.stores.find(({ store }) => store === control.of);
    if (elector === undefined) return [];
    const { store, spans } = elector;
    if (control.place === 'heal')
      return [{ control, store, wait: null, at: (value) => instantOf(control, value) }];
    const wait = spans.filter((span) => span.kind === 'wait').find(({ to }) => to > control.fork);
    const start = wait === undefined ? control.fork : wait.deadline - wait.length;
    return [{ control, store, wait: wait ?? null, at: (value) => start + Number(value) * 1000 }];
  });
}

/** Finds the timers whose remaining time is drawn. `mark:first` highlights the timer that began the newest round. */
function deadlinesOf(props: ElectionProps, grips: readonly ElectionHandle[]): Deadline[] {
  const { facts, isSecret, isMarked } = props;
  if (grips.length > 0)
    return grips.flatMap(({ store, wait }) =>
      wait === null || wait.end === 'ran-out' ? [] : [{ store, from: wait.to, at: wait.deadline }],
    );
  return facts.stores.flatMap(({ store, spans, deadline }): Deadline[] => {
    const lastSpan = spans.at(-1);
    const waits = spans.filter((span) => span.kind === 'wait');
    if (facts.to < facts.now) return [];
    if (lastSpan?.kind === 'follows' && facts.show.includes('heartbeats') && deadline !== null)
      return [{ store, from: lastSpan.to, at: deadline }];
    const hasExpired = waits.some((wait) => facts.expiredTimers.includes(wait));
    const showsLostRace = isMarked('mark:first') && !hasExpired && !isSecret;
    const wait =
      (showsLostRace ? waits.find((each) => isOvertaken(each, facts)) : undefined) ??
      waits.find(({ end }) => end === 'running');
    const isShown = showsLostRace || showsDeadlines(facts, isSecret);
    return wait !== undefined && isShown
      ? [{ store, from: wait.to, at: wait.deadline, length: wait.length }]
      : [];
  });
}

/** Returns the end of the time axis. It covers every handle's full range, so that the axis does not change during a drag. */
function endOf(
  { facts }: ElectionProps,
  grips: readonly ElectionHandle[],
  deadlines: readonly Deadline[],
) {
  const after = facts.hasPreVote ? AFTER_QUIET_RETURN : AFTER_RETURN;
  const handleEnds = grips.flatMap(({ control, at }) =>
    control.values.map((value) => at(value) + (control.place === 'heal' ? after : 0)),
  );
  const last = Math.max(
    facts.to,
    facts.from + MIN_SPAN,
    ...handleEnds,
    ...deadlines.map(({ at }) => at),
  );
  return axisEnd(facts.from, last + (last - facts.from) * 0.03);
}

/** Returns the axis's zero point. This is the start of the first timer, so that its length can be read off the axis. */
function zeroOf({ facts }: ElectionProps): Micros {
  const waits = facts.stores.flatMap(({ spans }) =>
    spans.filter(({ kind, from, to }) => kind === 'wait' && to - from >= MIN_WAIT),
  );
  return Math.max(facts.from, min(waits, ({ from }) => from) ?? facts.from);
}

export function nameCardOf(elector: ElectionStore, { facts }: ElectionProps): NameCardData {
  const { store, status } = elector;
  const isLeader = status === 'leader';
  return {
    name: nodeName(store),
    status: statusWord(elector, facts),
    look: cardLook(status),
    refs: [`store:${store}`, ...(isLeader ? ['mark:leader'] : [])],
  };
}

/** How far a wide figure may go below its minimum heights before it scrolls. A narrow one has nothing to spare. */
const TIGHTEST = -0.12;

/** Interpolates each height between its minimum and maximum to fit the available space. */
function heightsOf(props: ElectionProps, ballotRows: number, extraRowsHeight: number) {
  const { facts, space, narrow } = props;
  const count = Math.max(1, facts.stores.length);
  // With handles, always reserve space for ballots, so that the lanes stay put if a drag removes the only round.
  const mayHaveBallots = props.handles.length > 0 && !facts.show.includes('no-ballots');
  const hasStacks = facts.roundsWithBallots.length > 0 || mayHaveBallots;
  const heightsAt = (fraction: number) => {
    const between = (low: number, high: number): number => low + (high - low) * fraction;
    const lane = narrow ? between(28, hasStacks ? 54 : 70) : between(36, hasStacks ? 88 : 120);
    const gap = between(narrow ? 4 : 8, hasStacks ? 32 : 40);
    const head = between(narrow ? 16 : 20, 32);
    // The fit is found by linear interpolation, so every height must grow linearly.
    const client = facts.client === null ? 0 : narrow ? lane : between(36, hasStacks ? 56 : 84);
    const funnel = between(4, 26);
    const stacks =
      between(narrow ? 62 : 76, 120) +
      ballotRows * between(narrow ? 19 : 25, facts.roundsWithBallots.length > 1 ? 46 : 66);
    const lanes = count * (lane + gap) + (client && client + gap) + extraRowsHeight;
    const total = head + lanes + AXIS + (hasStacks ? funnel + stacks : 0);
    return { lane, gap, head, client, funnel, stacks, total };
  };
  const minTotal = heightsAt(0).total;
  const maxTotal = heightsAt(1).total;
  const title = space.height - minTotal < 70 ? 0 : narrow ? 26 : 36;
  const fit = (space.height - title - 2 - minTotal) / (maxTotal - minTotal);
  return { ...heightsAt(Math.max(narrow ? 0 : TIGHTEST, Math.min(1, fit))), title };
}

export function layOutElection(props: ElectionProps): ElectionLayout {
  const { facts, space, narrow, isMarked } = props;
  const grips = electionHandlesOf(props);
  const deadlines = deadlinesOf(props, grips);
  const returns = grips.filter(({ control }) => control.place === 'heal').map(({ store }) => store);
  const ballotRows = Math.max(
    grips.length > 0 ? facts.stores.length + (narrow ? Math.min(1, returns.length) : 0) : 0,
    ...facts.roundsWithBallots.map((round) => {
      const { above, below } = rowsOf(facts, round, props.isSecret);
      return hasListBeside(props, round) ? Math.max(above, below) : above + below;
    }),
  );
  // The space below a lane holds either the handle for when its store comes back, or the label for its network cut.
  const rowBelow = ({ store }: ElectionStore): number => {
    if (returns.includes(store)) return returnRow(narrow);
    return facts.cuts.some((cut) => cut.store === store) ? minFontSize(narrow) + 2 : 0;
  };
  const heights = heightsOf(props, ballotRows, sum(facts.stores, rowBelow));
  const { lane: laneHeight, gap, title: titleHeight, total } = heights;
  const spare = Math.max(0, space.height - 2 - titleHeight - total);
  const lanesTop = titleHeight + heights.head + spare * 0.35;
  const termWidth = facts.show.includes('store-terms') ? (narrow ? 54 : 96) : 0;
  const lanes = facts.stores.map((elector): FigureLane => {
    const nameCard = nameCardOf(elector, props);
    return {
      key: elector.store,
      nameCard,
      isMarked: nameCard.refs.some(isMarked),
      height: laneHeight,
      barHeight: Math.max(narrow ? 20 : 26, laneHeight * 0.56),
      gap: gap + rowBelow(elector),
      bars: storeBars(elector, props),
    };
  });
  if (facts.client !== null) {
    const { node } = facts.client;
    const refs = [`client:${node}`];
    lanes.push({
      key: node,
      nameCard: { name: nodeName(node), status: null, look: 'follower', refs },
      isMarked: refs.some(isMarked),
      height: heights.client,
      barHeight: Math.max(narrow ? 20 : 26, laneHeight * 0.5),
      gap,
      sides: ['right'],
      bars: clientBars(props),
    });
  }
  const placed = layOutLanes({
    left: 4,
    top: lanesTop,
    width: space.width - 8,
    narrow,
    from: facts.from,
    to: endOf(props, grips, deadlines),
    lanes,
    nameWidth: (narrow ? 70 : 112) + termWidth,
  });
  const { x } = placed;
  const middleOf = (store: NodeId): number => placed.lanes.find(({ key }) => key === store)?.y ?? 0;
  const stacksTop = placed.bottom + AXIS + heights.funnel;
  return {
    height: Math.max(space.height, Math.ceil(titleHeight + total)),
    titleY: titleHeight === 0 ? null : titleHeight / 2 - 2 + spare * 0.35,
    lanes: {
      ...placed,
      lanes: placed.lanes.map((each) => ({
        ...each,
        card: { ...each.card, width: each.card.width - termWidth },
      })),
    },
    termWidth,
    zero: zeroOf(props),
    grips: grips.map((grip) => {
      const below = grip.control.place === 'heal' ? (laneHeight + returnRow(narrow)) / 2 + 4 : 0;
      const y = middleOf(grip.store) + below;
      const store = nodeName(grip.store);
      const name =
        grip.control.place === 'heal'
          ? t('When {store} returns', { store })
          : t('{store}’s timer', { store });
      return { ...grip, name, spot: (value) => ({ x: x(grip.at(value)), y }) };
    }),
    cuts: facts.cuts.map(({ store, from, to }) => {
      const width = Math.max(4, x(to ?? facts.to) - x(from));
      return { x: x(from), y: middleOf(store) - laneHeight / 2 - 2, width, height: laneHeight + 4 };
    }),
    deadlines,
    stacks: { x: 4, y: stacksTop, width: space.width - 8, height: heights.stacks },
  };
}
