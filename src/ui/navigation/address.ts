// Converts between URLs and routes. The manual lists the supported URLs in hosting.md.

import { addressOfView, viewAt } from '../../projections/pictures/views/names.ts';
import { nameOfPair, pairsOf, typedWithPlus, withPlusSigns } from '../../base/query.ts';
import {
  routeKindOf,
  SAY_MAX,
  TEACHERS_PAGES,
  tracedIn,
  type Layers,
  type LinkedView,
  type Modes,
  type SceneAnchor,
  type Route,
  type RouteTo,
} from './route.ts';

const HAND_IN_PARAMETERS = new Set(['challenge', 'rev', 'by', 'hints']);

/** The parameters that a route owns. All others, such as `host`, belong to the page and survive navigation. */
// Untranslated: these are URL parameters.
export const ROUTE_PARAMETERS = new Set([
  ...HAND_IN_PARAMETERS,
  ...'course operators teachers plan run scene step question say rule answer experiment task'.split(
    ' ',
  ),
  ...'bench replica traffic bank odds watch tools present trace why what-if help'.split(' '),
  ...'slides review slide join schedule mode crashes crash puzzle'.split(' '),
  ...'at region pin select why-step focus picture drag'.split(' '),
]);

/** Parses the query and fragment of a URL. It never fails: an unrecognized address opens the first screen. */
export function parseRoute(address: string): Route {
  const [, search = '', hash = ''] = /^([^#]*)(.*)$/s.exec(address) ?? [];
  const query = new URLSearchParams(withPlusSigns(search));
  const named = linkedScreen(search, hash) ?? namedScreen(search, hash);
  const screen: Route = query.has('watch') ? { screen: 'watch', from: named } : named;
  return { ...screen, ...layersOf(query, screen) };
}

/** Parses a link whose fragment holds content (`#s=` a scene, `#m=` a run, and so on). It overrides the query. */
function linkedScreen(search: string, link: string): Route | null {
  const query = new URLSearchParams(withPlusSigns(search));
  const handIn = pairsOf(search).filter((pair) => HAND_IN_PARAMETERS.has(nameOfPair(pair)));
  const task = query.get('task');
  switch (link.slice(0, 3)) {
    case '#s=':
      return sceneScreen(query, link);
    case '#e=':
      return { screen: 'experiment', source: link };
    case '#t=':
      return scheduleScreen(query, link);
    case '#p=':
      return { screen: 'puzzle', source: link };
    case '#a=':
      return task === null
        ? { screen: 'assignment', body: link.slice(3) }
        : { screen: 'task', body: link.slice(3), task };
    case '#w=':
      return { screen: 'work', query: handIn.join('&'), link };
    case '#m=':
      if (query.has('odds'))
        return { screen: 'odds', outcome: query.get('odds') || undefined, link };
      if (query.has('challenge')) return { screen: 'hand-in', query: handIn.join('&'), link };
      return ['bench', 'bank', 'traffic'].some((name) => query.has(name))
        ? {
            ...benchOf(query),
            moment: link,
            linked: unlessEmpty(linkedViewOf(query, query.get('step'))),
          }
        : { screen: 'first', moment: link };
    default:
      return null;
  }
}

function namedScreen(search: string, hash: string): Route {
  const query = new URLSearchParams(withPlusSigns(search));
  const source = query.get('scene') ?? query.get('challenge');
  if (source !== null) return sceneScreen(query, source);
  const name = query.get('rule');
  const link = hash.startsWith('#x=') ? hash : undefined;
  if (name !== null)
    return { screen: 'rule', name, answer: query.get('answer') ?? undefined, link };
  const experiment = query.get('experiment');
  if (experiment !== null) return { screen: 'experiment', source: experiment };
  const schedule = query.get('schedule');
  if (schedule !== null)
    return { ...scheduleScreen(query, schedule), typed: typedWithPlus(search, 'schedule') };
  const puzzle = query.get('puzzle');
  if (puzzle !== null) return { screen: 'puzzle', source: puzzle };
  const plan = query.get('join');
  if (plan !== null) return { screen: 'join', plan };
  if (query.has('slides') || query.has('review')) return slidesScreen(query);
  if (query.has('teachers')) return teachersScreen(query);
  if (query.has('operators')) return { screen: 'operators' };
  if (query.has('course')) return { screen: 'course', deeper: query.get('course') || undefined };
  if (query.has('odds')) return { screen: 'odds', outcome: query.get('odds') || undefined };
  if (query.has('bank')) return { screen: 'bank' };
  if (query.has('traffic')) return { ...benchOf(query), traffic: true };
  return query.has('bench') ? benchOf(query) : { screen: 'first' };
}

/** Returns the first group of `pattern` in a parameter's value, as a number. */
function numberIn(text: string | null, pattern: RegExp): number | undefined {
  const digits = pattern.exec(text ?? '')?.[1];
  return digits === undefined ? undefined : Number(digits);
}

const unlessEmpty = (linked: LinkedView): LinkedView | undefined =>
  Object.values(linked).some((value) => value !== undefined) ? linked : undefined;

/** The most values that are read from a parameter that can be repeated. */
const REPEATS_MAX = 50;

const allOf = (values: readonly string[]): readonly string[] | undefined =>
  values.length === 0 ? undefined : values.slice(0, REPEATS_MAX);

function linkedViewOf(query: URLSearchParams, whyStep: string | null): LinkedView {
  const [, at, records] = /^(\d{1,15})(?:-(\d{1,15}))?$/.exec(query.get('at') ?? '') ?? [];
  const why = query.get('why') || undefined;
  return {
    at:
      at === undefined
        ? undefined
        : { at: Number(at), records: records === undefined ? null : Number(records) },
    region: numberIn(query.get('region'), /^r(\d{1,9})$/),
    pins: allOf(query.getAll('pin')),
    select: query.get('select') || undefined,
    why,
    whyStep: why === undefined ? undefined : numberIn(whyStep, /^([1-9])$/),
    focus: query.get('focus') || undefined,
  };
}

function sceneScreen(query: URLSearchParams, source: string): Route {
  // A lesson's own step has taken the name `step`.
  const linked = unlessEmpty({
    ...linkedViewOf(query, query.get('why-step')),
    view: addressOfView(viewAt(query.get('bench'))),
    shows: (['figure', 'cluster'] as const).find((kind) => kind === query.get('picture')),
    moves: allOf(query.getAll('drag')),
  });
  return { screen: 'scene', source, place: placeOf(query), linked };
}

function crashesOf(value: string | null): true | number | undefined {
  if (value === null) return undefined;
  return /^T\d{1,9}$/i.test(value) ? Number(value.slice(1)) : true;
}

const scheduleScreen = (query: URLSearchParams, source: string): RouteTo<'schedule'> => ({
  screen: 'schedule',
  source,
  mode: query.get('mode') ?? undefined,
  step: placeOf(query).step,
  crashes: crashesOf(query.get('crashes')),
  crash: (query.has('crashes') && query.get('crash')) || undefined,
});

const slidesScreen = (query: URLSearchParams): Route => ({
  screen: 'slides',
  assignment: query.get('review') ?? query.get('slides') ?? '',
  onlyReview: query.has('review') || undefined,
  slide: query.get('slide') ?? undefined,
  place: placeOf(query),
});

function teachersScreen(query: URLSearchParams): Route {
  if (query.get('teachers') === 'write') return { screen: 'editor' };
  const page = TEACHERS_PAGES.find((each) => each === query.get('teachers'));
  if (page === 'run-sheet')
    return { screen: 'teachers', page, plan: query.get('plan') ?? undefined };
  const hasRuns = page === undefined || page === 'hand-ins' || page === 'gradebook';
  return query.has('run') && hasRuns
    ? { screen: 'run', table: page }
    : { screen: 'teachers', page };
}

function benchOf(query: URLSearchParams): RouteTo<'bench'> {
  const view = addressOfView(viewAt(query.get('bench')));
  return {
    screen: 'bench',
    view,
    replica: (view === 'inside' && query.get('replica')) || undefined,
  };
}

function placeOf(query: URLSearchParams): SceneAnchor {
  const ordinal = (name: string): SceneAnchor => {
    const text = query.get(name) ?? '';
    return /^[1-9]\d?$/.test(text) ? { [name]: Number(text) } : {};
  };
  const say = query.get('say')?.trim().slice(0, SAY_MAX) ?? '';
  return { ...ordinal('step'), ...ordinal('question'), ...(say !== '' && { say }) };
}

function layersOf(query: URLSearchParams, screen: Route): Layers & Modes {
  const kind = routeKindOf(screen);
  const number = (name: string, pattern: RegExp): number | undefined =>
    numberIn(query.get(name), pattern);
  // In a link to a moment, the question is part of the linked view, because its run is not open yet.
  const hasWhy = kind === 'cluster' && !(screen.screen === 'bench' && screen.moment !== undefined);
  const isOn = (name: string): true | undefined => (query.get(name) ?? '0') !== '0' || undefined;
  const op = number('trace', /^op-(\d{1,15})$/);
  const txnName = /^txn-(.{1,80})$/.exec(query.get('trace') ?? '')?.[1];
  const txn = txnName === undefined ? undefined : ({ type: 'transaction', name: txnName } as const);
  const trace = op === undefined ? txn : ({ type: 'operation', op } as const);
  const [, rule, at] = /^([\w/:-]{1,80})@(\d{1,15})$/.exec(query.get('what-if') ?? '') ?? [];
  const whatIf = rule === undefined ? number('what-if', /^(\d{1,15})$/) : { rule, at: Number(at) };
  const tools = kind === 'scene' || kind === 'editor' ? isOn('tools') : undefined;
  return {
    trace: tracedIn({ ...screen, tools, trace }),
    present: isOn('present'),
    tools,
    why: hasWhy ? number('why', /^op-(\d{1,15})$/) : undefined,
    whyStep: hasWhy && query.has('why') ? number('step', /^([1-9])$/) : undefined,
    whatIf: kind === 'page' ? undefined : whatIf,
    // The URL names a manual page without its `.md` extension, so add the extension back.
    help: query.get('help')?.replace(/^([\w-]+)(?=#|$)/, '$1.md'),
  };
}

/** Query parameters to write to a URL. `true` writes only the name, and `false` or undefined omits the parameter. A list repeats it. */
type Parameters = Readonly<
  Record<string, string | number | boolean | readonly string[] | undefined>
>;

interface UrlParts {
  readonly parameters?: Parameters;
  readonly pairs?: readonly string[];
  readonly link?: string | undefined;
}

const linkedParameters = (stepName: string, linked: LinkedView = {}): Parameters => ({
  at: linked.at && [linked.at.at, linked.at.records ?? []].flat().join('-'),
  region: linked.region === undefined ? undefined : `r${linked.region}`,
  pin: linked.pins,
  select: linked.select,
  why: linked.why,
  [stepName]: linked.whyStep,
  focus: linked.focus,
  picture: linked.shows,
  drag: linked.moves,
});

function urlPartsOf(route: Route): UrlParts {
  switch (route.screen) {
    case 'first':
      return { link: route.moment };
    case 'bench': {
      const replica = route.view === 'inside' && route.replica;
      const { traffic } = route;
      const linked = linkedParameters('step', route.linked);
      return {
        parameters: { traffic, bench: route.view ?? !traffic, replica, ...linked },
        link: route.moment,
      };
    }
    case 'course':
      return { parameters: { course: route.deeper ?? true } };
    case 'bank':
    case 'operators':
      return { parameters: { [route.screen]: true } };
    case 'teachers':
      return { parameters: { teachers: route.page ?? true, plan: route.plan } };
    case 'slides': {
      const { assignment, onlyReview, slide, place } = route;
      return { parameters: { [onlyReview ? 'review' : 'slides']: assignment, slide, ...place } };
    }
    case 'editor':
      return { parameters: { teachers: 'write' } };
    case 'run':
      return { parameters: { teachers: route.table ?? true, run: true } };
    case 'scene': {
      const { source, place, linked } = route;
      const rest = { ...place, bench: linked?.view, ...linkedParameters('why-step', linked) };
      return source.startsWith('#s=')
        ? { parameters: rest, link: source }
        : { parameters: { scene: source, ...rest } };
    }
    case 'rule':
      return { parameters: { rule: route.name, answer: route.answer }, link: route.link };
    case 'experiment':
      return route.source.startsWith('#e=')
        ? { link: route.source }
        : { parameters: { experiment: route.source } };
    case 'schedule': {
      const { source, typed, mode, step } = route;
      const crashes = typeof route.crashes === 'number' ? `T${route.crashes}` : route.crashes;
      const crash = crashes && route.crash;
      const rest = { mode, crashes, crash, step };
      if (source.startsWith('#t=')) return { parameters: rest, link: source };
      return typed === undefined
        ? { parameters: { schedule: source || true, ...rest } }
        : { pairs: [`schedule=${typed}`, ...toPairs(rest)] };
    }
    case 'puzzle':
      return route.source.startsWith('#p=')
        ? { link: route.source }
        : { parameters: { puzzle: route.source || true } };
    case 'odds':
      return { parameters: { odds: route.outcome ?? true }, link: route.link };
    case 'watch': {
      const chart = urlPartsOf(route.from);
      return { ...chart, parameters: { ...chart.parameters, watch: true } };
    }
    case 'join':
      return { parameters: { join: route.plan } };
    case 'assignment':
      return { link: `#a=${route.body}` };
    case 'task':
      return { parameters: { task: route.task }, link: `#a=${route.body}` };
    case 'hand-in':
    case 'work':
      return { pairs: pairsOf(route.query), link: route.link };
  }
}

const toPairs = (parameters: Parameters): string[] =>
  Object.entries(parameters).flatMap(([name, value]) => {
    if (value === undefined || value === false) return [];
    if (value === true) return [name];
    return [value].flat().map((each) => `${new URLSearchParams({ [name]: `${each}` })}`);
  });

/** Returns the query and fragment for a route. Parameters that no route owns, such as `host`, are kept from `search`. */
export function print(route: Route, search = ''): string {
  const { parameters = {}, pairs = [], link = '' } = urlPartsOf(route);
  const traced = tracedIn(route);
  const { whatIf } = route;
  const all = [
    ...toPairs(parameters),
    ...pairs,
    ...toPairs({
      tools: route.tools,
      present: route.present,
      trace: traced && (traced.type === 'operation' ? `op-${traced.op}` : `txn-${traced.name}`),
      why: route.why === undefined ? undefined : `op-${route.why}`,
      step: route.why === undefined ? undefined : route.whyStep,
      'what-if': typeof whatIf === 'object' ? `${whatIf.rule}@${whatIf.at}` : whatIf,
      help: route.help?.replace(/\.md(?=#|$)/, ''),
    }),
    ...pairsOf(search).filter((pair) => !ROUTE_PARAMETERS.has(nameOfPair(pair))),
  ];
  return (all.length === 0 ? '' : `?${all.join('&')}`) + link;
}
