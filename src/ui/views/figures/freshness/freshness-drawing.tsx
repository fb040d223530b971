// Draws the lower half of the Freshness figure, which explains stale and follower reads. It shows keys and replicas over
// the last few seconds, or how long each read took.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { FreshnessFacts } from '../../../../projections/pictures/figures/freshness/freshness-facts.ts';
import { duration, nodeName, shown } from '../../../../projections/state/format.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import {
  axisEnd,
  labelLanes,
  layOutLanes,
  type LaneBar,
  type FigureLane,
  type LanesLayout,
  type PlacedBar,
} from '../kit/lanes-layout.ts';
import { AXIS, Lanes, TimeAxis } from '../kit/lanes-view.tsx';
import { Notes } from '../kit/notes.tsx';
import { Badge, Line, FigureSvg, Markable } from '../kit/primitives.tsx';
import { Track, TRACK } from '../kit/track.tsx';
import {
  FRESHNESS,
  readName,
} from '../../../../projections/pictures/figures/freshness/freshness-figure.ts';
import { figureView } from '../figure-view.tsx';

type Props = DrawingProps<FreshnessFacts>;
type Row = Pick<FigureLane, 'key' | 'nameCard' | 'bars'>;

const SECOND = 1_000_000;
/** The height above the lanes for the read's handle. */
const HEAD = 44;
const GAP = 6;
/** The distance between labels and the read's line, so that they clear its badge. */
const BADGE_MARGIN = 10;

const FreshnessDrawing = (props: Props): ReactNode =>
  props.facts.showsTimes ? <ReadDurations {...props} /> : <RecentPast {...props} />;

function ReadDurations({ facts: { times }, space, narrow, isMarked }: Props): ReactNode {
  const lanes = times.map(({ kind, client, store, took }): FigureLane => {
    const ref = `mark:${kind}-read`;
    const time = duration(took);
    const hops = [client, nodeName(store), ...(kind === 'follower' ? [t('leader')] : [])];
    const route = hops.join(' → ');
    const labels = [t('{time}: {way} and back', { time, way: route }), `${time} · ${route}`, time];
    const hue = kind === 'stale' ? 'commit' : 'replication';
    // Do not emphasize the bar on a phone, where the larger font would leave no room for the route.
    const isLarge = !narrow && isMarked(ref);
    const bar = { key: kind, from: 0, to: took, labels, refs: [ref], isMarked: isLarge };
    return {
      key: kind,
      nameCard: { name: readName(kind), status: null, look: 'follower', refs: [] },
      isMarked: false,
      height: Math.min(56, Math.max(32, (space.height - AXIS) / 3 - 2 * GAP - 2)),
      gap: 2 * GAP,
      sides: ['right'],
      bars: [{ ...bar, hue, look: 'soft' }],
    };
  });
  const to = axisEnd(0, Math.max(...times.map(({ took }) => took)));
  const nameWidth = narrow ? 116 : 170;
  const { width } = space;
  const layout = layOutLanes({ left: 0, top: 4, width, narrow, from: 0, to, nameWidth, lanes });
  return (
    <FigureSvg width={width} height={layout.bottom + AXIS}>
      <Lanes layout={layout} />
      <Notes notes={labelLanes(layout, {})} />
      {times.length > 0 && <TimeAxis layout={layout} y={layout.bottom} />}
    </FigureSvg>
  );
}

const keyRows = ({ facts: { keys, now, read }, isMarked, isSecret }: Props): Row[] =>
  keys.map(({ name, versions, lockedFrom, isRolledBack }, row) => {
    // End the value bars where the lock starts, but not before the newest version, because a pessimistic transaction may
    // have started before that version.
    const end = Math.max(lockedFrom ?? now, versions.at(-1)?.from ?? 0);
    const moment = row === keys.length - 1 && !isSecret ? (read?.moment ?? -1) : -1;
    const bars = versions.map(({ from, value }, i): LaneBar => {
      const text = value === null ? t('deleted') : shown(value);
      const to = versions[i + 1]?.from ?? end;
      const isRead = from <= moment && moment < to;
      const isOld = isRead && i < versions.length - 1;
      const labels = isOld ? [t('old version: {value}', { value: text }), text] : [text];
      return { key: `${i}`, from, to, hue: isRead ? 'ink' : 'cloth', look: 'soft', labels };
    });
    const ref = `lock:${name}`;
    const lock = { key: ref, from: end, to: now, refs: [ref], isMarked: isMarked(ref) };
    const labels = isRolledBack
      ? [t('lock rolled back by this read'), t('rolled back')]
      : [t('locked: old value or new?'), t('locked')];
    if (lockedFrom !== null)
      bars.push({ ...lock, hue: 'lock', look: isRolledBack ? 'dashed' : 'soft', labels });
    const key = `key:${name}`;
    return { key, nameCard: { name, status: null, look: 'key', refs: [key] }, bars };
  });

/** Returns the stores that served a refused stale read when the client retried it as an ordinary read. */
const fallbackStores = ({ facts: { read }, isSecret }: Pick<Props, 'facts' | 'isSecret'>) =>
  isSecret || read === null || read.refusedAt === null ? [] : read.servedBy;

const replicaRows = ({ facts, isMarked, isSecret }: Props): Row[] =>
  facts.replicas.map(({ store, isUp, leads, safeUntil }) => {
    const key = `store:${store}`;
    const isReadTarget = store === facts.read?.asked || isMarked(key);
    const hasLabels = !isSecret && facts.isOn && isUp && (isReadTarget || facts.read === null);
    const safe: LaneBar = {
      key: 'safe',
      from: -Infinity,
      to: safeUntil === null || (isSecret && !facts.marksSafe) ? -Infinity : safeUntil,
      hue: 'commit',
      look: 'soft',
      labels: hasLabels
        ? [t('answers alone, up to its safe timestamp'), t('answers alone'), t('safe')]
        : [],
      refs: ['mark:safe'],
      isMarked: isReadTarget && isMarked('mark:safe'),
    };
    const refusals = hasLabels && !leads ? [t('not ready: ask the leader'), t('not ready')] : [];
    const labels =
      leads && fallbackStores({ facts, isSecret }).includes(store)
        ? [t('checks for a lock, and answers'), t('checks locks')]
        : refusals;
    const rest = { key: 'rest', from: safe.to, to: facts.now, labels };
    const status = !isUp ? t('down') : leads ? t('leader') : null;
    const look = !isUp ? 'down' : leads ? 'leader' : 'follower';
    return {
      key,
      nameCard: { name: nodeName(store), status, look, refs: [key] },
      bars: [{ ...rest, hue: 'cloth', look: 'dashed' }, safe],
    };
  });

/** For each bar that the read's line crosses, moves its label to whichever side of the line is wider. */
function besideLine(layout: LanesLayout, x: number): LanesLayout {
  const narrowed = ({ box, ...bar }: PlacedBar): PlacedBar => {
    const before = x - BADGE_MARGIN - box.x;
    const after = box.x + box.width - x - BADGE_MARGIN;
    const width = Math.min(box.width, Math.max(before, after));
    return {
      ...bar,
      box: { ...box, x: before > after ? box.x : box.x + box.width - width, width },
    };
  };
  return { ...layout, lanes: layout.lanes.map((it) => ({ ...it, bars: it.bars.map(narrowed) })) };
}

function RecentPast(props: Props): ReactNode {
  const { facts, space, narrow, isMarked, isSecret, handles } = props;
  const { now, read } = facts;
  const { width } = space;
  const control = handles.find(({ place }) => place === 'read');
  const switches = handles.filter((each) => each !== control);
  const ages = control?.values.map((value) => Number(value) || 0);
  const moments = read ? [read.moment] : facts.replicas.map(({ safeUntil }) => safeUntil);
  const maxAge = Math.max(6, ...(ages ?? moments.map((at) => (now - (at ?? now)) / SECOND)));
  const step = 2 * Math.ceil(maxAge / 8);
  const steps = Math.ceil(maxAge / step);
  const rows = [...keyRows(props), ...(facts.showsReplicas ? replicaRows(props) : [])];
  const top = control ? HEAD : 3 * GAP;
  const free = space.height - top - AXIS - (switches.length > 0 ? TRACK : 0);
  const height = Math.max(24, Math.min(48, Math.floor(free / rows.length) - GAP));
  const layout = layOutLanes({
    left: 4,
    top,
    width: width - 8,
    narrow,
    // Extend the axis slightly, because a client's estimate of the time lags and its oldest read could fall off the edge.
    from: now - (steps + 0.15) * step * SECOND,
    to: now,
    nameWidth: narrow ? 48 : 112,
    lanes: rows.map((row) => ({ ...row, height, gap: GAP, isMarked: isMarked(row.key) })),
  });
  const labeledTicks = Array.from({ length: steps + 1 }, (_, i) => ({
    at: now - i * step * SECOND,
    text: i === 0 ? t('now') : t('{seconds} s ago', { seconds: i * step }),
  }));
  const x = layout.x(read?.moment ?? now);
  const line = { from: { x, y: top - 2 * GAP }, to: { x, y: layout.bottom } };
  const hasLine = read !== null && read.moment !== null;
  const isAnswered = !isSecret && read !== null && (read.isAlone || read.refusedAt !== null);
  const target = isAnswered && layout.lanes.find(({ key }) => key === `store:${read.asked}`);
  const fallbacks = layout.lanes.filter(
    (lane) =>
      lane !== target && fallbackStores(props).some((store) => lane.key === `store:${store}`),
  );
  const spot = (age: unknown) => ({
    x: layout.x((read?.startedAt ?? now) - (Number(age) || 0) * SECOND),
    y: HEAD / 2 - 2,
  });
  return (
    <>
      <FigureSvg
        width={width}
        height={layout.bottom + AXIS}
        narrow={narrow}
        handles={control ? [{ control, spot }] : []}
      >
        <Lanes layout={layout} />
        <TimeAxis layout={layout} y={layout.bottom} zero={null} labeledTicks={labeledTicks} />
        <Notes notes={labelLanes(hasLine ? besideLine(layout, x) : layout, {})} />
        <Markable refs={['mark:read']}>
          {hasLine && <Line {...line} kind="strong" />}
          {target && read.isAlone && <Badge x={x} y={target.y} icon="check" hue="commit" />}
          {target && !read.isAlone && <Badge x={x} y={target.y} icon="close" hue="fault" />}
          {fallbacks.map(({ key, y }) => (
            <Badge key={key} x={x} y={y} icon="check" hue="replication" />
          ))}
        </Markable>
      </FigureSvg>
      <div className="figure-switches">
        {switches.map((each) => (
          <Track key={each.name} control={each} width={Math.min(300, width / 2)} narrow={narrow} />
        ))}
      </div>
    </>
  );
}

export const FreshnessLanes = figureView('freshness', FRESHNESS, FreshnessDrawing);
