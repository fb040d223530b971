// What happened, newest first, in sentences. A line leads to what it is about.

import { memo, useMemo, useState, type CSSProperties } from 'react';
import { clock } from '../../projections/state/format.ts';
import { lineKey, lineText, type Family, type Line } from '../../projections/wording/line.ts';
import { Kinds } from './log-filters.tsx';
import { Button } from '../kit/button.tsx';
import { useRowWindow } from '../kit/row-window.ts';
import { useScreenKind } from '../kit/use-size.ts';
import { useManyRegions } from '../world/use-view.ts';
import { useLines, useSessionState } from '../world/live.ts';
import { useInSceneVoice } from '../world/scene-voice.ts';
import { select, setViewer, useViewer } from '../viewer/viewer-store.ts';
import { GlyphMark } from './glyph.tsx';
import { regionBefore } from '../kit/log-rows.ts';
import { Slots } from './row-recycling.ts';

/** Lines drawn; the console and `window.lab.events` have the rest. */
const MOST = 150;
/** Rendered before you scroll. The list changes twelve times a second, so it has to be short. */
const AT_FIRST = 30;
/** `row` is the least height of `.event-button`. One row below the edge is rendered, so that Tab reaches it and scrolls. */
const WINDOW = { row: 26, anchor: 'top', around: 1 } as const;

interface EventsListProps {
  readonly title: string;
  /** The kinds that are shown at first; else all. */
  readonly first?: readonly Family[] | null;
}

export function EventsList({ title, first = null }: EventsListProps) {
  const [families, setFamilies] = useState<readonly Family[] | null>(first);
  const lines = useInSceneVoice(useLines());
  const shown = families === null ? lines : lines.filter((line) => families.includes(line.family));
  return (
    <section className="events" aria-label="Events">
      <Head title={title} families={families} onChoose={setFamilies} />
      {shown.length === 0 ? (
        <p className="panel-empty">
          {families === null ? 'Nothing has happened yet.' : 'No such event yet. '}
          {families !== null && (
            <Button look="text" onClick={() => setFamilies(null)}>
              Show all kinds
            </Button>
          )}
        </p>
      ) : (
        <Rows lines={shown} />
      )}
    </section>
  );
}

function Rows({ lines }: { readonly lines: readonly Line[] }) {
  const { violations, playing } = useSessionState();
  const witnesses = useMemo(
    () => violations.flatMap((found) => found.witnesses.map(({ n }) => n)),
    [violations],
  );
  const [room, setRoom] = useState(AT_FIRST);
  const listed = Math.min(room, lines.length);
  const { box, onScroll, top, to } = useRowWindow<HTMLOListElement>(listed, WINDOW);
  // While time runs, rows below the edge would change twelve times a second, unseen. An empty space keeps their height.
  const drawn = playing && top === 0 ? to : listed;
  const shown = lines.slice(-drawn).toReversed();
  const [slots] = useState(() => new Slots());
  const keys = shown.map(lineKey);
  const rows = slots.of(keys);
  const chosen = useViewer(({ selection }) => (selection?.type === 'event' ? selection.key : null));
  const many = useManyRegions();
  return (
    // The list scrolls: it takes the focus so that keys can scroll it.
    <ol
      ref={box}
      className="event-rows"
      style={{ '--left-out': (listed - drawn) * WINDOW.row } as CSSProperties}
      tabIndex={0}
      aria-label="Newest first"
      onScroll={({ currentTarget: list }) => {
        const below = list.scrollHeight - list.scrollTop - list.clientHeight;
        onScroll();
        if (list.scrollTop === 0) setRoom(AT_FIRST);
        else if (below < list.clientHeight) setRoom(Math.min(MOST, room + AT_FIRST));
      }}
    >
      {shown.map((line, i) => (
        <EventRow
          key={rows[i]}
          line={line}
          many={many}
          chosen={keys[i] === chosen}
          witness={witnesses.some((n) => line.n <= n && n <= line.lastN)}
        />
      ))}
    </ol>
  );
}

interface HeadProps {
  readonly title: string;
  readonly families: readonly Family[] | null;
  readonly onChoose: (families: readonly Family[] | null) => void;
}

/** Its menu and tooltip are dozens of components, so it must not follow the lines. */
const Head = memo(function Head({ title, families, onChoose }: HeadProps) {
  const { phone } = useScreenKind();
  return (
    <header className="panel-head">
      <h2 className="panel-heading">{title}</h2>
      <Button
        look="text"
        className="log-open"
        icon="list"
        hint="One column per node, with causes and effects"
        shortcut="L"
        onClick={() => setViewer({ logOpen: !useViewer.getState().logOpen })}
      >
        {phone ? 'Event log' : 'Columns'}
      </Button>
      <Kinds families={families} onChoose={onChoose} align="end" />
    </header>
  );
});

interface EventRowProps {
  readonly line: Line;
  /** There are several Regions: each line says which. */
  readonly many: boolean;
  readonly witness: boolean;
  readonly chosen: boolean;
}

const EventRow = memo(function EventRow({ line, many, witness, chosen }: EventRowProps) {
  const strong = line.parts.some((part) => part.tone === 'strong');
  const region = many ? regionBefore(line) : null;
  return (
    <li
      className={strong ? 'event-row event-strong' : 'event-row'}
      data-chosen={chosen || undefined}
      data-witness={witness || undefined}
    >
      <button type="button" className="event-button" onClick={() => chooseLine(line)}>
        <time className="event-time">{clock(line.at)}</time>
        <GlyphMark glyph={line.glyph} />
        <span className="event-text">
          {region !== null && <span className="event-region">{`R${region}: `}</span>}
          {line.parts.map((part, i) => (
            <span key={i} className={`part-${part.tone}`}>
              {part.text}
            </span>
          ))}
        </span>
      </button>
    </li>
  );
});

/** To the entry that it is about, else to the node. */
function chooseLine(line: Line): void {
  const [node] = line.nodes;
  const via = { n: line.n, text: lineText(line) };
  if (line.index !== null) return select({ type: 'entry', index: line.index, via });
  if (line.op !== null) return select({ type: 'operation', op: line.op });
  if (node !== undefined) return select({ type: 'node', node, via });
  return setViewer({ selection: { type: 'event', key: lineKey(line), via } });
}
