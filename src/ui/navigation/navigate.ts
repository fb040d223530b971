// The router: holds the current route, and decides what the browser's URL and history hold. Each navigation to a screen
// gets an id, `visit`, which lasts through changes within the screen and through overlays such as Help. History entries
// store that id, so Back and Forward can restore the screen's state.
//
// Back and Forward resume a screen as it was, so whatever changes a cluster, such as following a link, happens only on
// the first arrival. A screen without a cluster, such as the course or a puzzle, stops the time of the user's cluster.

import { create } from 'zustand';
import { equalPlain } from '../../base/plain.ts';
import { parseRoute, print } from './address.ts';
import {
  currentEntry,
  forgetRefusedWrites,
  isBehind,
  writeHistory,
  type HistoryMethod,
} from './history-writes.ts';
import type { Layers, Modes, Route } from './route.ts';

export interface Navigation {
  readonly route: Route;
  readonly visit: string;
  /** How the screen was reached: by a new URL, by a control in Loom, or by Back, Forward or a reload. */
  readonly by: 'address' | 'control' | 'return';
}

/** The state stored in a browser history entry. */
interface HistoryState {
  readonly visit: string;
  /** The open overlays that each pushed a history entry, in the order in which they opened. */
  readonly layers: readonly (keyof Layers)[];
  /** Data that must survive a reload on a page without storage. */
  readonly note?: object;
}

export const useNavigation = create<Navigation>()(() => ({
  route: { screen: 'first' },
  visit: '',
  by: 'address',
}));

export const useRoute = <T>(select: (route: Route) => T): T =>
  useNavigation(({ route }) => select(route));

export const routeNow = (): Route => useNavigation.getState().route;

export const isEmbedded = (): boolean => window.parent !== window;

/** Whether to write the route to the URL. False in a SCORM package, whose URL belongs to the learning platform. */
let hasAddress = false;
/** The assignment of a SCORM package, which takes the place of the course. */
let packaged: Route | null = null;
let layers: HistoryState['layers'] = [];
/** URL writes are queued here while `history.back()` closes an overlay, or they would change the wrong history entry. */
let queuedWrites: (() => void)[] | null = null;

const newVisit = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');

/**
 * Reads the initial route. `assignment` is the encoded assignment if this page is a SCORM package. `opening` is the start
 * URL of a build packaged for a class, which is used unless the URL names a screen or the page was reloaded.
 */
export function startNavigation(assignment: string | undefined, opening?: string): void {
  if (assignment !== undefined) {
    packaged = { screen: 'assignment', body: assignment };
    return useNavigation.setState({ route: packaged, visit: newVisit() });
  }
  hasAddress = true;
  const isBareUrl = print(parseRoute(location.search + location.hash)) === '';
  if (opening !== undefined && isBareUrl && history.state === null) {
    const address = location.pathname + print(parseRoute(opening), location.search);
    writeHistory('replaceState', null, address);
  }
  readAddress();
  // Pasting a link into the address bar of the open page also fires this event.
  addEventListener('popstate', () => {
    forgetRefusedWrites();
    const writes = queuedWrites;
    queuedWrites = null;
    if (writes === null) readAddress();
    else for (const each of writes) each();
  });
}

function readAddress(): void {
  const route = parseRoute(location.search + location.hash);
  const entry = history.state as Partial<HistoryState> | null;
  layers = entry?.layers ?? [];
  if (typeof entry?.visit === 'string')
    return useNavigation.setState({ route, visit: entry.visit, by: 'return' });
  // Keep the visit id if the route is unchanged, so that an unrecognized fragment does not reopen the screen.
  const now = useNavigation.getState();
  const visit = now.visit !== '' && print(route) === print(now.route) ? now.visit : newVisit();
  writeHistory('replaceState', { visit, layers }, location.href);
  useNavigation.setState({ route, visit, by: 'address' });
}

function show(next: Navigation, how: HistoryMethod): void {
  const entry: HistoryState = { visit: next.visit, layers };
  const write = (): void => {
    const address = location.pathname + print(next.route, pageSearch());
    // An iframe shares its history with the host page, and Loom must not hijack that page's Back button.
    writeHistory(isEmbedded() ? 'replaceState' : how, entry, address);
  };
  if (queuedWrites !== null) queuedWrites.push(write);
  else if (hasAddress) write();
  useNavigation.setState(next);
}

function open(route: Route, how: HistoryMethod): void {
  layers = [];
  const { present } = routeNow();
  show({ route: { present, ...route }, visit: newVisit(), by: 'control' }, how);
}

/** Opens a screen and adds a browser history entry. */
export const navigate = (route: Route): void => open(route, 'pushState');

/** Opens a screen in place of one that cannot be shown. */
export const redirect = (route: Route): void => open(route, 'replaceState');

/** Returns to an earlier screen, just as the user left it. Unlike the Back button, this also works in an iframe. */
export function revisit({ route, visit }: Navigation): void {
  layers = [];
  show({ route, visit, by: 'return' }, 'pushState');
}

/** Changes the route within the current screen, and adds a browser history entry. */
export function pushRoute(route: Route): void {
  if (print(route) === print(routeNow())) return;
  layers = [];
  show({ ...useNavigation.getState(), route }, 'pushState');
}

/** Changes the route within the current screen, without adding a history entry. */
export function replaceRoute(route: Route): void {
  if (print(route) !== print(routeNow()))
    show({ ...useNavigation.getState(), route }, 'replaceState');
}

export const setMode = (modes: Modes): void => replaceRoute({ ...routeNow(), ...modes });

/** Opens an overlay such as Help, or changes what the open overlay shows. */
export function openLayer<Name extends keyof Layers>(
  name: Name,
  value: NonNullable<Layers[Name]>,
): void {
  const route = { ...routeNow(), [name]: value };
  if (routeNow()[name] !== undefined) return replaceRoute(route);
  layers = [...layers, name];
  show({ ...useNavigation.getState(), route }, 'pushState');
}

/** Closes an overlay and pops its history entry, so that the next press of Back leaves the screen. */
export function closeLayer(name: keyof Layers): void {
  if (routeNow()[name] === undefined) return;
  const canGoBack = hasAddress && !isEmbedded() && queuedWrites === null && !isBehind();
  const goesBack = layers.at(-1) === name && canGoBack;
  if (goesBack) {
    queuedWrites = [];
    history.back();
  }
  layers = goesBack ? layers.slice(0, -1) : [];
  replaceRoute({ ...routeNow(), [name]: undefined });
}

export const openHelp = (place = ''): void => openLayer('help', place);

/** Opens the list that the current screen belongs to: a task's assignment, or else the course. */
export function openList(): void {
  const route = routeNow();
  if (route.screen === 'task') navigate({ screen: 'assignment', body: route.body });
  else navigate(packaged ?? { screen: 'course' });
}

/** Calls `listener` now, and again after every navigation to a screen. */
export function onVisit(listener: (navigation: Navigation) => void): void {
  let last: string | null = null;
  const check = (): void => {
    const now = useNavigation.getState();
    if (now.visit === last) return;
    last = now.visit;
    listener(now);
  };
  useNavigation.subscribe(check);
  check();
}

/**
 * Calls `load` once any screen but the first is shown, so that a visitor who stays there runs no code of the workbench or
 * the lessons. Returns a function that cancels the call.
 */
export function onceBeyondFirstScreen(load: () => void): () => void {
  const check = ({ route }: Navigation): void => {
    if (route.screen === 'first') return;
    stop();
    load();
  };
  const stop = useNavigation.subscribe(check);
  check(useNavigation.getState());
  return stop;
}

export const isPackaged = (): boolean => packaged !== null;

export const isCurrent = (visit: string): boolean => useNavigation.getState().visit === visit;

/** The page's query, for the parameters that are not part of the route. */
export const pageSearch = (): string => currentEntry().url.search;

/** Changes a parameter that is not part of the route, if the URL has it. */
export function updatePageParameter(name: string, value: string): void {
  const { state, url } = currentEntry();
  const search = url.search.replace(new RegExp(`([?&]${name}=)[^&]*`), `$1${value}`);
  if (!hasAddress || search === url.search) return;
  writeHistory('replaceState', state, url.pathname + search + url.hash);
}

/** Stores a note in the history entry until the route changes. Returns whether the browser accepted it. */
export function saveHistoryNote(note: object): boolean {
  if (equalPlain(note, historyNote())) return !isBehind();
  const { state, url } = currentEntry();
  return writeHistory('replaceState', { ...state, note }, url.href);
}

export const historyNote = (): object => (currentEntry().state as HistoryState | null)?.note ?? {};

export const reloadPage = (): void => location.reload();

/** Caches `find` for the current navigation, so that the page and the tab title share a single fetch. */
export function oncePerVisit<T>(find: (source: string) => T): (source: string) => T {
  let last: { readonly key: string; readonly found: T } | null = null;
  return (source) => {
    const key = `${useNavigation.getState().visit}/${source}`;
    if (last?.key !== key) last = { key, found: find(source) };
    return last.found;
  };
}
