// Says what is on the screen, as the address of a link: the run up to its moment, the view, the selection and an open
// “Why?”. Every link to a cluster is made here, and `app/open-linked-view.ts` shows it again.

import type { Session } from '../../browser/protocol/session-types.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { addressOfView, viewRowOf } from '../../projections/pictures/views/names.ts';
import type { Cut } from '../../sim/replay.ts';
import { print } from '../navigation/address.ts';
import { routeNow } from '../navigation/navigate.ts';
import { tracedIn, type LinkedView, type Route, type RouteTo } from '../navigation/route.ts';
import type { Live } from '../state/cluster/live.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { nameOfTransfer, useCompare } from '../state/selection/compare-store.ts';
import { nameOf, targetNamed } from '../state/selection/subject-names.ts';
import { useViewer } from '../state/selection/viewer-store.ts';
import { useWhyMarks } from '../state/selection/why-marks.ts';
import { useWhy } from '../state/selection/why-store.ts';
import { pinsNow, viewNow } from '../state/view/use-view.ts';
import { focusNow } from '../state/view/view-focus.ts';

type LinkAnswer = Extract<RunAnswer, { kind: 'link' }>;

/** Returns null for the present. */
const unlessPresent = ({ source }: Live, cut: Cut): Cut | null =>
  cut.records === source.live.records && cut.at >= Math.floor(source.liveAt()) ? null : cut;

/** The moment that the user chose, or null for the present. An open “Why?” has moved the picture away from it. */
function chosenMoment(live: Live): Cut | null {
  const { open } = useWhy.getState();
  return open === null ? live.source.lookBack.target : unlessPresent(live, open.askedAt);
}

/** Whether the user selected something and then went back to a time before it existed. */
function isSelectionAhead({ source: { world } }: Live): boolean {
  const { selection } = useViewer.getState();
  const wordsOf = (n: number): string | undefined => (n < world.records ? '' : undefined);
  return selection !== null && targetNamed(nameOf(selection), world, wordsOf) === null;
}

/** Where the link's run ends. It goes past the chosen moment only if the screen tells what happened later. */
function endOfRun(live: Live): Cut | null {
  const route = routeNow();
  const needsWholeRun =
    viewRowOf(viewNow(live)).readsWholeRun === true ||
    tracedIn(route) !== undefined ||
    route.whatIf !== undefined ||
    route.screen === 'watch' ||
    isSelectionAhead(live);
  if (needsWholeRun) return null;
  const { open } = useWhy.getState();
  return open === null ? live.source.lookBack.target : unlessPresent(live, open.knownUpTo);
}

/** What the user has chosen in the picture and beside it. */
function choices(): LinkedView {
  const { selection, region, view } = useViewer.getState();
  const { open } = useWhy.getState();
  const step = useWhyMarks.getState().marks?.current ?? null;
  const { comparison } = useCompare.getState();
  return {
    region: region ?? undefined,
    select: selection === null ? undefined : nameOf(selection),
    why: open === null ? undefined : nameOf(open.about),
    whyStep: step === null ? undefined : step + 1,
    focus: view === 'compare' && comparison ? nameOfTransfer(comparison.transfer) : focusNow(),
  };
}

const layers = (route: Route): Pick<Route, 'trace' | 'whatIf'> => ({
  trace: tracedIn(route),
  whatIf: route.whatIf,
});

/** The workbench with the picture that is on the screen. */
function openView(live: Live): RouteTo<'bench'> {
  const { view, inside, region } = useViewer.getState();
  const isAutomatic = view === null && useScene.getState().scene === null;
  return {
    screen: 'bench',
    view: isAutomatic ? undefined : addressOfView(viewNow(live)),
    replica: inside?.store && region !== null ? `${inside.store}-r${region}` : undefined,
    linked: { region: region ?? undefined, pins: pinsNow() },
  };
}

/** The query and fragment that open a run that is not on the screen, such as another history. */
export const onWorkbench = (moment: string): string => print({ screen: 'bench', moment });

/** A link to a cluster. `query` is all that follows Loom's address, and `at` is the moment that it opens. */
export type ScreenLink =
  | { readonly ok: true; readonly query: string; readonly at: number }
  | Extract<Awaited<ReturnType<Session['link']>>, { ok: false }>;

export async function linkToScreen(live: Live): Promise<ScreenLink> {
  // Read the screen first, because the user may move on while the run is replayed for the link.
  const moment = chosenMoment(live);
  const end = endOfRun(live);
  const isAtEnd = moment?.at === end?.at && moment?.records === end?.records;
  const view = openView(live);
  const linked = { ...view.linked, ...choices(), at: isAtEnd ? undefined : (moment ?? undefined) };
  const route = { ...view, ...layers(routeNow()), linked };
  const link = await live.session.link(end);
  if (!link.ok) return link;
  const query = print({ ...route, moment: link.fragment });
  return { ok: true, query, at: linked.at?.at ?? link.at };
}

/** Adds the screen to the console's answer to `share`. A line that names a time keeps that time, and gets only the view. */
export async function withScreen(
  live: Live,
  answer: LinkAnswer,
  namesTime: boolean,
): Promise<LinkAnswer> {
  const link = namesTime ? null : await linkToScreen(live);
  if (link?.ok) return { ...answer, fragment: link.query, moment: link.at / 1000 };
  return { ...answer, fragment: print({ ...openView(live), moment: answer.fragment }) };
}

export type LessonView = Pick<RouteTo<'scene'>, 'linked' | 'tools' | 'trace' | 'whatIf'>;

/**
 * What a link to the open lesson's step adds to it. Returns null if the screen is about a moment that the step does not
 * contain, as after a handle was dragged. Only a link to the cluster can show that.
 */
export function lessonView(live: Live): LessonView | null {
  const { moves, shows, world, phase } = useScene.getState();
  const route = routeNow();
  const moment = chosenMoment(live);
  const isAtStep = moves.length === 0 && world === null && phase === 'standing';
  if (!isAtStep && (moment !== null || useWhy.getState().open !== null)) return null;
  const linked: LinkedView = {
    ...choices(),
    at: moment ?? undefined,
    view: addressOfView(useViewer.getState().view),
    shows: shows ?? undefined,
    moves: moves.map(({ name, value }) => `${name}:${value}`),
  };
  return { linked, tools: route.tools, ...layers(route) };
}
