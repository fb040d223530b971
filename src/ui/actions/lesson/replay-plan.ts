// Plans a narrated replay of a run. The replay starts just before the first user action, leaves time to read each
// headline, and skips automatic setup commands and the idle time between actions.

import type { Narration } from '../../../projections/explanations/narrator/narration.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import type { RetainedRecords } from '../../../projections/fold/world-history.ts';
import type { World } from '../../../projections/state/world.ts';
import { hasLoad } from '../../../projections/topics/cluster/selectors.ts';
import { actionsOf, type RunAction } from '../../../sim/actions.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Live } from '../../state/cluster/live.ts';
import type { StoryExtent } from '../../state/cluster/look-back.ts';
import { hasActions } from '../../state/cluster/world-queries.ts';
import type { ReplayPart } from '../../state/cluster/replay-pace.ts';
import { narration } from '../../state/view/narration.ts';
import { partsFor, readingMs } from './narrator-pace.ts';

export interface ReplayPlan {
  /** Empty if the run has no actions. */
  readonly parts: readonly ReplayPart[];
  /** The time of each action in the replay. */
  readonly actions: readonly Micros[];
  /** Whether the replay covers the whole run or is shortened. */
  readonly story: StoryExtent;
}

/** The replay opens on a nearly frozen view of the cluster just before the first action. */
const LEAD_IN = { micros: 1000, wallMs: 1500 };
/** The maximum time that a headline is shown while clients generate load, which otherwise plays in real time. */
const LOAD_MS_MAX = 6000;
/** Headlines are sampled less often as time passes after an action. The stride grows by one per this many records. */
const THINNING = 200;

interface Headline {
  readonly at: Micros;
  readonly narration: Narration;
  /** Whether clients were generating load at the time. */
  readonly isLoaded: boolean;
}

/** Whether the run's last action is still under way, or clients are generating load. */
export const isUnfinished = ({ source }: Live): boolean =>
  hasLoad(source.live) || narration(source.live, source.liveAt()).pace !== 'rest';

/** The key by which headlines are compared. For traffic it is the bottleneck, because the rates change constantly. */
const headlineKey = ({ what, claims }: Narration): string =>
  claims.flatMap((claim) => (claim.type === 'traffic' ? claim.limit.type : []))[0] ?? what;

const actionsIn = (records: RetainedRecords): RunAction[] =>
  actionsOf(
    records.flatMap(({ at, event, mark }) =>
      event.type === 'command/given'
        ? { at, after: null, command: event.command, ...(mark && { mark }) }
        : [],
    ),
  );

const setupStart = ({ setup, at }: RunAction): Micros => Math.min(at, setup[0]?.at ?? at);

/** Applies further journal records to `world`, and lists the narrator's headlines in the interval [from, to). */
function headlinesIn({ session }: Live, world: World, from: Micros, to: Micros): Headline[] {
  const records = session.kept();
  const violations = session.state().violations.map(({ violation }) => violation);
  const ahead = (count: number) => records[world.records + count - (records[0]?.n ?? 0)];
  const headlines: Headline[] = [];
  let first: number | undefined;
  for (let at = from; at < to;) {
    for (let next = ahead(0); next && next.at <= at; next = ahead(0)) foldRecord(world, next);
    first ??= world.records;
    const narrated = narration(world, at, violations);
    const last = headlines.at(-1)?.narration;
    if (last === undefined || headlineKey(last) !== headlineKey(narrated))
      headlines.push({ at, narration: narrated, isLoaded: hasLoad(world) });
    at = ahead(Math.floor((world.records - first) / THINNING))?.at ?? to;
  }
  return headlines;
}

function paced({ at, narration, isLoaded }: Headline, to: Micros): ReplayPart[] {
  if (!isLoaded) return partsFor(narration, at, to);
  const wallMs = Math.max(readingMs(narration), Math.min(LOAD_MS_MAX, (to - at) / 1000));
  return [{ from: at, to, wallMs }];
}

function leadIn(first: RunAction | undefined, begins: Micros): ReplayPart[] {
  const to = first === undefined ? begins : setupStart(first);
  const from = Math.max(begins, to - LEAD_IN.micros);
  return from < to ? [{ from, to, wallMs: LEAD_IN.wallMs }] : [];
}

export function planReplay(live: Live): ReplayPlan {
  const { session, source } = live;
  const world = source.lookBack.earliestWorld();
  if (world === null) return { parts: [], actions: [], story: 'shortened' };
  const begins = source.lookBack.begins();
  const isShortened = hasActions(world);
  const actions = actionsIn(session.kept().filter(({ n }) => n >= world.records));
  const narrate = (from: Micros, next: RunAction | undefined): ReplayPart[] => {
    const to = next === undefined ? source.liveAt() : setupStart(next);
    const headlines = headlinesIn(live, world, from, to);
    return headlines.flatMap((each, i) => paced(each, headlines[i + 1]?.at ?? to));
  };
  const parts = [
    ...(isShortened ? narrate(begins, actions[0]) : leadIn(actions[0], begins)),
    ...actions.flatMap(({ at }, i) => narrate(at, actions[i + 1])),
  ];
  return {
    parts,
    actions: actions.map(({ at }) => at),
    story: isShortened ? 'shortened' : 'whole',
  };
}

/** Plays a plan from its start or from time `from`. This only views the past, so the history is unchanged. */
export function playPlan(
  { source }: Live,
  { parts, story }: ReplayPlan,
  { from = 0, onEnd }: { readonly from?: Micros; readonly onEnd?: () => void } = {},
): void {
  const first = parts[0];
  const last = parts.at(-1);
  if (first === undefined || last === undefined) return;
  const start = Math.max(from, first.from);
  source.lookBack.replay({ from: start, to: last.to, parts, story, onEnd });
}
