// The legend: each mark of the picture with its word. Pointing at one fades all others on the picture.

import { Fragment, memo, useEffect, useState, type KeyboardEvent, type ReactNode } from 'react';
import { commandMark } from '../../projections/commands/all.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { lockedKeys, transactionsInSight } from '../../projections/transactions/transaction.ts';
import { membersIn } from '../../projections/cluster/questions.ts';
import { flightCount } from '../../projections/state/flights.ts';
import type { World } from '../../projections/state/world.ts';
import { useModel } from '../world/live.ts';
import { MessageMark } from '../views/ring/message-mark.tsx';
import { VoteMark } from '../views/ring/store-card.tsx';
import type { MessageLook } from '../kit/message-look.ts';
import { useOfAllRegions, useView } from '../world/use-view.ts';
import { setViewer, useViewer } from '../viewer/viewer-store.ts';
import { useScreenKind } from '../kit/use-size.ts';

const LOOK: MessageLook = {
  body: 'disc',
  filled: true,
  tone: 'muted',
  sign: null,
  beads: 0,
  doomed: false,
};

const at = (x: number, drawing: ReactNode): ReactNode => (
  <g transform={`translate(${x} 8)`}>{drawing}</g>
);
const card = (className: string): ReactNode => (
  <rect className={`legend-card ${className}`} x="1" y="1" width="24" height="14" rx="2.5" />
);
const mark = (look: Partial<MessageLook>, radius = 5): ReactNode => (
  <MessageMark look={{ ...LOOK, ...look }} radius={radius} heading={0} />
);
const message = (look: Partial<MessageLook>): ReactNode => at(11, mark(look));
const entry = (className: string, foot = false): ReactNode => (
  <>
    <rect className={`legend-entry ${className}`} x="1" y="1" width="24" height="14" rx="2" />
    {foot && <rect x="1" y="13.5" width="24" height="2.5" fill="var(--ink2)" />}
  </>
);

const dots = (['has', 'coming', 'none'] as const).map((state, i) => (
  <Fragment key={state}>{at(5 + i * 8.5, <VoteMark state={state} radius={4} />)}</Fragment>
));
const replies = (
  <>
    {at(4, mark({ filled: false, sign: '+' }, 4))}
    {at(17.5, mark({ filled: false, sign: '−' }, 4))}
  </>
);
const ringed = (className: string): ReactNode =>
  at(
    11,
    <>
      {mark({}, 4)}
      <circle className={className} r="7" />
    </>,
  );
const heat = (
  <g fill="var(--re)">
    <rect x="0" y="4" width="8.7" height="9" opacity="0.15" />
    <rect x="8.7" y="4" width="8.7" height="9" opacity="0.5" />
    <rect x="17.4" y="4" width="8.6" height="9" opacity="0.9" />
  </g>
);
const numbered = (
  <>
    {entry('legend-committed')}
    <text className="legend-term" x="13" y="12.3">
      6
    </text>
  </>
);
const bars = (
  <>
    {card('legend-follower')}
    <path d="M17 4v6M21 4v6" stroke="var(--lo)" strokeWidth="2.5" />
  </>
);
const beat = (
  <>
    <path d="M0 8H26" stroke="var(--line2)" />
    <path d="M13 3v10" stroke="var(--muted)" strokeWidth="2.4" />
  </>
);
const cut = (
  <>
    <path d="M0 8H26" stroke="var(--fa)" strokeWidth="1.5" strokeDasharray="5 3.4" />
    <path d="M9.5 4.5l7 7M16.5 4.5l-7 7" className="cross" />
  </>
);
const progress = (
  <path fill="var(--ink)" d="M3.4 8a3.6 3.6 0 1 0 7.2 0 3.6 3.6 0 1 0-7.2 0M15 12h10L20 4z" />
);
const timer = (
  <g fill="none" strokeWidth="3">
    <circle cx="13" cy="8" r="5.5" stroke="var(--line2)" />
    <path d="M13 2.5A5.5 5.5 0 1 1 7.5 8" stroke="var(--ink2)" />
  </g>
);
const lease = (
  <>
    <rect x="3" y="0" width="20" height="17" rx="3" fill="var(--inv)" />
    <g fill="none" strokeWidth="3">
      <circle cx="13" cy="8.5" r="5" stroke="var(--inv-line)" strokeWidth="1" />
      <path d="M13 3.5A5 5 0 1 1 8 8.5" stroke="var(--inv-co)" />
    </g>
  </>
);
const sets = (
  <>
    <rect className="voters-new" x="7" y="2" width="18" height="13" rx="3" />
    <rect className="voters-old" x="1" y="4" width="16" height="9" rx="3" />
  </>
);
const writing = (
  <g transform="translate(7 1)">
    <rect x="0.9" y="6" width="10.2" height="6" fill="var(--re)" />
    <path
      d="M0 2.5C0 .5 12 .5 12 2.5V11.5C12 13.5 0 13.5 0 11.5ZM0 2.5C0 4.5 12 4.5 12 2.5"
      className="legend-disk-line"
    />
  </g>
);

/** Name of the mark on the picture, its drawing, its word. */
type Mark = readonly [name: string, drawing: ReactNode, word: string];

const MARKS: readonly Mark[] = [
  ['leader', card('legend-leader'), 'leader'],
  ['follower', card('legend-follower'), 'follower'],
  ['candidate', card('legend-candidate'), 'candidate'],
  ['votes', dots, 'yes, coming, no'],
  ['down', card('legend-down'), 'down'],
  ['paused', bars, 'paused'],
  ['request', message({}), 'request'],
  ['answer', replies, 'reply: yes, no'],
  ['doomed', message({ doomed: true, tone: 'fa' }), 'will be lost'],
  ['held', ringed('message-held'), 'held by you'],
  ['cut', cut, 'link is cut'],
  ['heartbeat', beat, 'heartbeat'],
  ['timer', timer, 'time until election'],
  ['lease', lease, 'leader’s lease'],
  ['client', message({ body: 'diamond' }), 'client request'],
  ['pd', message({ body: 'square' }), 'to or from PD'],
  ['committed', entry('legend-committed', true), 'committed, applied'],
  ['term', numbered, 'number: the term'],
  ['on-disk', entry('legend-disk'), 'not yet committed'],
  ['memory', entry('legend-memory'), 'only in memory'],
  ['compacted', entry('legend-compacted'), 'compacted'],
  ['progress', progress, 'match, next'],
  ['writing', writing, 'writing to disk'],
];

const timelineMark = (className: string, d: string): ReactNode => (
  <path className={className} d={d} transform="translate(13 8)" />
);
const diamond = (half: number) => `M0 ${-half}l${half} ${half}-${half} ${half}-${half}-${half}z`;
const twins = (
  <>
    {message({})}
    <g opacity="0.6">{at(17, mark({}))}</g>
  </>
);

/** What a key does to what the mark stands for. */
const KEYS: Readonly<Record<string, string>> = { leader: ': R kills it', down: ': R starts it' };

/** Marks that come seldom: they are listed while they are there. */
const SELDOM: readonly Mark[] = [
  ['learner', card('legend-learner'), 'learner, no vote'],
  ['joint', sets, 'old, new voters'],
  ['lost', timelineMark('cross', 'M-5 -5L5 5M-5 5L5 -5'), 'message lost here'],
  ['twin', twins, 'sent twice'],
  ['delayed', ringed('message-delayed'), 'delayed by you'],
  ['heat', heat, 'load, bytes a second'],
  ['knot', timelineMark('legend-knot', diamond(6)), 'locked, by whom'],
  ['settled', <circle key="s" className="write-ok" cx="13" cy="8" r="6" />, 'key committed'],
  ['wait', timelineMark('legend-wait', 'M-11 0H11'), 'waits for a lock'],
];

const OF_WEAVE = ['heat', 'knot', 'settled', 'wait'];

/** Those of the timeline are, too. */
const OF_TIMELINE: readonly Mark[] = [
  ['campaign', timelineMark('campaign', diamond(5)), 'asked for votes'],
  ['elected', timelineMark('campaign campaign-won', diamond(6)), 'elected'],
  ['write-ok', <circle key="o" className="write-ok" cx="13" cy="8" r="4" />, 'write done'],
  ['write-open', <circle key="o" className="write-open" cx="13" cy="8" r="3.5" />, 'write waiting'],
  ['write-unsure', timelineMark('write-unsure', diamond(4.5)), 'outcome unknown'],
  ['fault', timelineMark('fault-line', 'M0 -7V7'), 'fault'],
  ['mend', timelineMark('mend-line', 'M0 -7V7'), 'repaired'],
  ['asked', timelineMark('asked-mark', 'M-5 -4H5L0 4.5Z'), 'other command'],
  [
    'elections',
    timelineMark('bars-elections', 'M-8 6v-9h4V6zM-3 6v-4h4V6zM2 6v-12h4V6z'),
    'elections',
  ],
  ['writes', timelineMark('bars-writes', 'M-8 6v-5h4V6zM-3 6v-8h4V6zM2 6v-6h4V6z'), 'writes done'],
  ['split', timelineMark('split-tick', 'M0 -8V8'), 'Region split'],
];

/** `ofAll`: the timeline is of all Regions. */
function seldomThere(world: World, region: RegionId, ofAll: boolean): readonly string[] {
  const { learners, outgoing } = membersIn(world, region);
  const { campaigns, writes, faults, splits } = world.timeline;
  const kinds = new Set(faults.map((mark) => commandMark(mark.command).kind));
  const under = transactionsInSight(world, world.at);
  const there: Readonly<Record<string, boolean>> = {
    learner: learners.length > 0,
    joint: outgoing.length > 0,
    lost: flightCount(world, 'doomed') > 0,
    delayed: flightCount(world, 'delayed') > 0,
    heat: Object.values(world.pd.flow).some(
      (flow) => flow.writtenBytesRate + flow.readBytesRate > 0,
    ),
    knot: under.some((txn) => lockedKeys(txn).length > 0),
    settled: under.some(({ committedAt }) => committedAt !== null),
    wait: under.some(({ waits, deadlock }) => waits !== null || deadlock !== null),
    twin: flightCount(world, 'twin') > 0,
    campaign: !ofAll && campaigns.some((mark) => mark.kind === 'vote' && mark.won !== true),
    elected: !ofAll && campaigns.some((mark) => mark.kind === 'vote' && mark.won === true),
    'write-ok': !ofAll && writes.some((mark) => mark.outcome === 'ok'),
    'write-open': !ofAll && writes.some((mark) => mark.outcome === null),
    'write-unsure': !ofAll && writes.some((mark) => mark.outcome === 'undetermined'),
    fault: kinds.has('fault'),
    mend: kinds.has('mend'),
    asked: kinds.has('asked'),
    elections: ofAll && campaigns.length > 0,
    writes: ofAll && writes.some((mark) => mark.outcome === 'ok'),
    split: splits.length > 0,
  };
  return Object.keys(there).filter((name) => there[name]);
}

/** The mark on the picture, or on the timeline, that the pointer is on; null: none. */
function useMarkUnder(): string | null {
  const [under, setUnder] = useState<string | null>(null);
  useEffect(() => {
    const moved = ({ target }: PointerEvent) => {
      const mark = target instanceof Element ? target.closest('[data-mark]') : null;
      setUnder(mark?.getAttribute('data-mark') ?? null);
    };
    document.addEventListener('pointerover', moved);
    return () => document.removeEventListener('pointerover', moved);
  }, []);
  return under;
}

export const Legend = memo(function Legend() {
  const ofAll = useOfAllRegions();
  const there = useModel((world, _now, region) => seldomThere(world, region, ofAll), [ofAll]);
  const weave = useView() === 'weave';
  const { phone } = useScreenKind();
  const marks = [...MARKS, ...SELDOM, ...OF_TIMELINE]
    .filter(
      ([name], i) =>
        i < MARKS.length || (there.includes(name) && (weave || !OF_WEAVE.includes(name))),
    )
    .map(([name, drawing, word]): Mark => [
      name,
      drawing,
      word + (phone ? '' : (KEYS[name] ?? '')),
    ]);
  return (
    <section className="legend" aria-label="Legend">
      <Marks marks={marks} />
    </section>
  );
});

/** By pointer, or by arrow keys: the mark that is meant is found on the picture. */
function Marks({ marks }: { marks: readonly Mark[] }) {
  const pointed = useViewer((viewer) => viewer.pointedMark);
  const under = useMarkUnder();
  const point = (mark: string | null) => setViewer({ pointedMark: mark });
  const keyed = (event: KeyboardEvent) => {
    const by = { ArrowDown: 2, ArrowUp: -2, ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const at = marks.findIndex(([mark]) => mark === pointed);
    point(marks[Math.min(marks.length - 1, Math.max(0, at + (at < 0 ? 1 : by)))]?.[0] ?? null);
  };
  return (
    <ul
      className="legend-marks"
      id="legend-marks"
      role="listbox"
      aria-label="Marks"
      tabIndex={0}
      aria-activedescendant={pointed === null ? undefined : `mark-${pointed}`}
      onKeyDown={keyed}
      onBlur={() => point(null)}
    >
      {marks.map(([mark, drawing, word]) => (
        <li
          key={mark}
          id={`mark-${mark}`}
          className="legend-mark"
          role="option"
          aria-selected={pointed === mark}
          data-lit={under === mark || pointed === mark || undefined}
          onMouseEnter={() => point(mark)}
          onMouseLeave={() => point(null)}
        >
          <svg className="legend-drawing" viewBox="0 0 26 17" aria-hidden="true">
            {drawing}
          </svg>
          {word}
        </li>
      ))}
    </ul>
  );
}

/** While a mark of the legend is pointed at, the others fade: one rule, made for that mark. */
export function PointedStyle() {
  const mark = useViewer((viewer) => viewer.pointedMark);
  if (mark === null) return null;
  const own = `[data-mark='${mark}']`;
  const where = OF_TIMELINE.some(([name]) => name === mark) ? '.timeline-drawing' : '.stage';
  return (
    <style>{`${where} [data-mark]:not(${own}):not(:has(${own})):not(${own} *) { opacity: 0.28; }`}</style>
  );
}
