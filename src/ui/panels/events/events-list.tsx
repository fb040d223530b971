// The Events panel, which lists the history newest first. Clicking a line selects its subject.

import { memo, useMemo, useState, type CSSProperties } from 'react';
import { t } from '../../../language/translate.ts';
import { clock } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import {
  lineKey,
  lineText,
  type LineFamily,
  type ListLine,
} from '../../../projections/topics/wording/line.ts';
import { showMoment } from '../../actions/show-moment.ts';
import { WhyButton } from '../why/why-button.tsx';
import { Button } from '../../components/button.tsx';
import { regionBefore } from '../../components/log-rows.ts';
import { useRowWindow } from '../../components/row-window.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { WholeLines } from '../../components/whole-lines.tsx';
import { unbroken } from '../../drawing/words.ts';
import { showSelection, toggleEventColumns, usePanels } from '../../state/selection/panels.ts';
import { select, useViewer, type Selection } from '../../state/selection/viewer-store.ts';
import { useMessageVisibility } from '../../state/cluster/message-visibility.ts';
import { useLines, useLive, useModel, useSessionState } from '../../state/cluster/live.ts';
import { useLinesForScene } from '../../state/lesson/scene-lines.ts';
import { usePinned, useManyRegions } from '../../state/view/use-view.ts';
import { EventLog } from './event-log.tsx';
import { GlyphMark } from '../job-frame/glyph.tsx';
import { PanelHead } from '../job-frame/panel-frame.tsx';
import { KindFilter } from './log-filters.tsx';
import { Slots } from './row-recycling.ts';

/** The maximum number of lines in the list. Older ones are available in the console and from `window.lab.events`. */
const LINES_MAX = 150;
/** The number of lines listed until the user scrolls. It is small because the list changes twelve times a second. */
const INITIAL_LINES = 30;
/** The minimum height of `.event-button`. */
const ROW_HEIGHT = 34;

/** The kinds of events that are listed by default in the bank view, where replication is only background activity. */
const BANK_FAMILIES: readonly LineFamily[] = ['clients', 'faults'];

export function EventsPanel() {
  const hasColumns = usePanels((panels) => panels.hasColumns);
  const isBank = usePinned().length > 0;
  const { phone } = useScreenKind();
  if (hasColumns) return <EventLog phone={phone} />;
  return <EventsList key={`${isBank}`} initial={isBank ? BANK_FAMILIES : null} />;
}

/** The line that the user clicked, and the resulting selection. The line stays highlighted until the selection changes. */
interface Chosen {
  readonly line: ListLine;
  readonly selection: Selection;
}

/** The event list with its filter. `initial` gives the kinds of events to show at first, or null for all kinds. */
function EventsList({ initial }: { readonly initial: readonly LineFamily[] | null }) {
  const [families, setFamilies] = useState(initial);
  const [last, setLast] = useState<Chosen | null>(null);
  const chosen = useViewer(({ selection }) => (selection === last?.selection ? last : null));
  const lines = useLinesForScene(useLines());
  const shown = families === null ? lines : lines.filter((line) => families.includes(line.family));
  return (
    <section className="job events" aria-label={t('Events')}>
      <Head families={families} onChoose={setFamilies} />
      {shown.length === 0 ? (
        <div className="job-body">
          <p className="job-note">
            {families === null
              ? t('Nothing has happened yet.')
              : t('No such event has happened yet.')}
          </p>
          {families !== null && (
            <Button look="text" onClick={() => setFamilies(null)}>
              {t('Show all kinds')}
            </Button>
          )}
        </div>
      ) : (
        <Rows
          key={families?.join()}
          lines={shown}
          chosen={chosen && lineKey(chosen.line)}
          onChoose={setLast}
        />
      )}
      {chosen === null ? <HiddenHeartbeats /> : <ChosenLine {...chosen} />}
    </section>
  );
}

/** Repeats the chosen line in the footer, because new events push its row out of view while time runs. */
function ChosenLine({ line, selection }: Chosen) {
  const live = useLive();
  return (
    <div
      className="job-foot button-row event-chosen"
      role="group"
      aria-label={t('The chosen event')}
    >
      <p className="ellipsis">{lineText(line)}</p>
      <WhyButton selection={selection} />
      <Button look="small" onClick={() => showMoment(live, line.at, line.n)}>
        {t('Go there')}
      </Button>
      {selection.type !== 'event' && (
        <Button look="small" onClick={showSelection}>
          {t('Details')}
        </Button>
      )}
    </div>
  );
}

const HiddenHeartbeats = () => !useMessageVisibility().heartbeats && <HeartbeatCount />;

const heartbeatsOf = ({ heartbeats }: World): World['heartbeats'] => heartbeats;

function HeartbeatCount() {
  const { sent, lost } = useModel(heartbeatsOf);
  return (
    <p className="job-foot events-hidden">
      {t(
        'The picture hides heartbeats at this speed: {sent, number} sent, {lost, plural, =0 {none} other {#}} lost.',
        { sent, lost },
      )}
    </p>
  );
}

interface RowsProps {
  readonly lines: readonly ListLine[];
  /** The key of the chosen line. */
  readonly chosen: string | null;
  readonly onChoose: (chosen: Chosen) => void;
}

const newestRecord = (lines: readonly ListLine[]): number => lines.at(-1)?.n ?? -1;

function Rows({ lines: current, chosen, onChoose }: RowsProps) {
  // The lines stand still while the list is scrolled, because new ones would push the user's place off its end in seconds.
  const [held, setHeld] = useState<readonly ListLine[] | null>(null);
  // Going back in time, or undoing, takes away lines that the list must not go on showing.
  if (held !== null && newestRecord(current) < newestRecord(held)) setHeld(current);
  const lines = held ?? current;
  const { violations, playing } = useSessionState();
  const witnessRecords = useMemo(
    () => violations.flatMap((found) => found.witnesses.map(({ n }) => n)),
    [violations],
  );
  const [limit, setLimit] = useState(INITIAL_LINES);
  const listedCount = Math.min(limit, lines.length);
  const { box, list } = useRowWindow(listedCount, ROW_HEIGHT);
  // While time runs, rows below the visible area would needlessly render twelve times a second. Replace them with empty
  // space of the same height.
  const drawnCount =
    playing && list.scrollOffset === 0 ? list.getVirtualIndexes().length : listedCount;
  const shown = lines.slice(lines.length - drawnCount).toReversed();
  const [slots] = useState(() => new Slots());
  const keys = shown.map(lineKey);
  const recycledKeys = slots.keysFor(keys);
  const many = useManyRegions();
  return (
    <WholeLines
      ref={box}
      className="job-body event-rows"
      style={{ '--left-out': (listedCount - drawnCount) * ROW_HEIGHT } as CSSProperties}
      onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
        const below = scrollHeight - scrollTop - clientHeight;
        setHeld(scrollTop > 0 ? lines : null);
        if (scrollTop === 0) setLimit(INITIAL_LINES);
        else if (below < clientHeight) setLimit(Math.min(LINES_MAX, limit + INITIAL_LINES));
      }}
    >
      <ol aria-label={t('Newest first')}>
        {shown.map((line, i) => (
          <EventRow
            key={recycledKeys[i]}
            line={line}
            many={many}
            onChoose={onChoose}
            chosen={keys[i] === chosen}
            witness={witnessRecords.some((n) => line.n <= n && n <= line.lastN)}
          />
        ))}
      </ol>
    </WholeLines>
  );
}

interface HeadProps {
  readonly families: readonly LineFamily[] | null;
  readonly onChoose: (families: readonly LineFamily[] | null) => void;
}

/** Memoized, because the menu and tooltip involve dozens of components that need not rerender on each event. */
const Head = memo(function Head({ families, onChoose }: HeadProps) {
  const { phone } = useScreenKind();
  return (
    <PanelHead title={t('Events')}>
      <KindFilter families={families} onChoose={onChoose} align="end" />
      <Button
        look="plain small"
        hint={t('One column for each node, with causes and effects')}
        shortcut="L"
        onClick={toggleEventColumns}
      >
        {phone ? t('Causes') : t('Columns')}
      </Button>
    </PanelHead>
  );
});

interface EventRowProps {
  readonly line: ListLine;
  /** Whether the cluster has several Regions, in which case a line names its Region. */
  readonly many: boolean;
  /** Whether the line is evidence of a violated invariant. */
  readonly witness: boolean;
  readonly chosen: boolean;
  readonly onChoose: (chosen: Chosen) => void;
}

const EventRow = memo(function EventRow({ line, many, witness, chosen, onChoose }: EventRowProps) {
  const choose = (): void => {
    const selection = { ...selectionOf(line), isInList: true };
    select(selection);
    onChoose({ line, selection });
  };
  const region = many ? regionBefore(line) : null;
  return (
    <li className="event-row" data-witness={witness || undefined}>
      <button type="button" className="job-row event-button" aria-pressed={chosen} onClick={choose}>
        <time className="event-time">{clock(line.at)}</time>
        <GlyphMark glyph={line.glyph} />
        <span className="event-text">
          {region !== null && <span className="part-muted">{`R${region}: `}</span>}
          {line.parts.map((part, i) => (
            <span key={i} className={`part-${part.tone}`}>
              {unbroken(part.text)}
            </span>
          ))}
        </span>
      </button>
    </li>
  );
});

/** Returns what a click on this line selects: its log entry, operation or node, or else the event itself. */
function selectionOf(line: ListLine): Selection {
  const [node] = line.nodes;
  const via = { n: line.n, text: lineText(line) };
  if (line.index !== null) return { type: 'entry', index: line.index, via };
  if (line.op !== null) return { type: 'operation', op: line.op };
  if (node !== undefined) return { type: 'node', node, via };
  return { type: 'event', key: lineKey(line), via };
}
