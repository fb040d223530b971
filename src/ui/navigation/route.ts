// The route: which screen the page shows, and what lies over it. `address.ts` reads and writes it as an address.

import type { TraceSubject } from '../../projections/explanations/why/traced.ts';
import type { ViewAddress } from '../../projections/pictures/views/names.ts';

/** The page `hand-ins` is the gradebook, opened on individual challenges. */
export const TEACHERS_PAGES = [
  'run-sheet',
  'handouts',
  'links',
  'hand-ins',
  'assignments',
  'gradebook',
] as const;
export type TeachersPage = (typeof TEACHERS_PAGES)[number];

/** Where a scene opens: at the end of a step, or paused at a question. Both count from 1. */
export interface Place {
  readonly step?: number;
  readonly question?: number;
  /** A note from the teacher, which is shown at that step or question. */
  readonly say?: string;
}

export const SAY_MAX = 200;

/** The screens of the visitor's own cluster. `moment` is an `#m=` link that has not been followed yet. */
export type ClusterScreen =
  | { readonly screen: 'first'; readonly moment?: string | undefined }
  | {
      readonly screen: 'bench';
      readonly view?: ViewAddress | undefined;
      /** The replica that the view `inside` shows, such as `s4-r1`. */
      readonly replica?: string | undefined;
      /** If set, the workbench shows the Traffic cluster instead of the visitor's usual one. */
      readonly traffic?: true | undefined;
      readonly moment?: string | undefined;
    }
  | { readonly screen: 'bank' };

type Screen =
  | ClusterScreen
  /** `fold` is the id of the chapter whose “Go deeper” is open. */
  | { readonly screen: 'course'; readonly fold?: string | undefined }
  | { readonly screen: 'operators' }
  /** `plan` is the id of the plan on the run sheet. */
  | {
      readonly screen: 'teachers';
      readonly page?: TeachersPage | undefined;
      readonly plan?: string | undefined;
    }
  | { readonly screen: 'editor' }
  /** `source` is a scene's name, the path of its file, or its `#s=` link. */
  | { readonly screen: 'scene'; readonly source: string; readonly place?: Place | undefined }
  /** `link` is an `#x=` link that carries the exercise, and `answer` a rule to offer in its editor. */
  | {
      readonly screen: 'rule';
      readonly name: string;
      readonly answer?: string | undefined;
      readonly link?: string | undefined;
    }
  /** `source` is an experiment's name, the path of its file, or its `#e=` link. */
  | { readonly screen: 'experiment'; readonly source: string }
  /** `link` is the run's `#m=` link. A run that is too long for a link exists only in this tab's memory. */
  | {
      readonly screen: 'odds';
      readonly outcome?: string | undefined;
      readonly link?: string | undefined;
    }
  /** Shows one run from a chart in the workbench. `from` is the chart's route. The run exists only in memory. */
  | { readonly screen: 'watch'; readonly from: Route }
  /** `body` is the encoded assignment, which follows `#a=`. */
  | { readonly screen: 'assignment'; readonly body: string }
  /** `task` is the task's key, such as `lesson:elect`. */
  | { readonly screen: 'task'; readonly body: string; readonly task: string }
  /**
   * A challenge's hand-in (`#m=`), or the work for an assignment (`#w=`). `query` holds the hand-in's parameters
   * exactly as they appear in the student's link.
   */
  | { readonly screen: 'hand-in' | 'work'; readonly query: string; readonly link: string }
  /** A hand-in opened from a teacher's table, or from a file if `table` is unset. It exists only in memory. */
  | { readonly screen: 'run'; readonly table?: 'hand-ins' | 'gradebook' | undefined };

/** The overlays that can cover a screen. Each has its own entry in the browser's history, so that Back closes it. */
export interface Layers {
  /** A place in the manual, such as `views.md#keyboard`. An empty string lets Help choose where to open. */
  readonly help?: string | undefined;
  /** The number of the operation that Why explains. */
  readonly why?: number | undefined;
  /**
   * The change that What if explores: the number of a command (counted from 1), or a rule to switch off at a time in
   * microseconds. The number is 0 if the run has no commands.
   */
  readonly whatIf?: number | { readonly rule: string; readonly at: number } | undefined;
}

/** Other ways to draw the same screen. */
export interface Modes {
  readonly present?: boolean | undefined;
  /** The scene is shown in the workbench. */
  readonly tools?: boolean | undefined;
  /** The selected step in Why, counted from 1. It is ignored while Why is closed. */
  readonly whyStep?: number | undefined;
  /**
   * The operation or transaction that the side panel explains and the view `trace` draws. Only the workbench uses it.
   */
  readonly trace?: TraceSubject | undefined;
}

export type Route = Screen & Layers & Modes;

export type RouteTo<Name extends Route['screen']> = Route & { readonly screen: Name };

/**
 * Says which cluster a route shows. A `cluster` route shows the visitor's cluster, a `scene` route has its own, and a
 * `page` has none. The editor acts as either a scene or a page.
 */
type RouteKind = 'cluster' | 'scene' | 'editor' | 'page';

const KINDS: Readonly<Record<Route['screen'], RouteKind>> = {
  first: 'cluster',
  bench: 'cluster',
  bank: 'cluster',
  scene: 'scene',
  task: 'scene',
  'hand-in': 'scene',
  run: 'scene',
  watch: 'scene',
  editor: 'editor',
  course: 'page',
  operators: 'page',
  teachers: 'page',
  rule: 'page',
  experiment: 'page',
  assignment: 'page',
  work: 'page',
  odds: 'page',
};

export const isExercise = (route: Route): boolean =>
  route.screen === 'rule' || (route.screen === 'task' && route.task.startsWith('rule:'));

export const isExperimentTask = (route: Route): boolean =>
  route.screen === 'task' && route.task.startsWith('experiment:');

export const kindOf = (route: Route): RouteKind =>
  isExercise(route) || isExperimentTask(route) ? 'page' : KINDS[route.screen];

export const isOnBench = ({ screen, tools }: Route): boolean =>
  screen === 'bench' || screen === 'bank' || screen === 'watch' || tools === true;

export const isInTraffic = (route: Route): boolean =>
  route.screen === 'bench' && route.traffic === true;

export const tracedIn = (route: Route): TraceSubject | undefined =>
  isOnBench(route) ? route.trace : undefined;
