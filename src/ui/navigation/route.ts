// A route describes which screen and overlays the page shows. `address.ts` converts routes to and from URLs.

import type { TraceSubject } from '../../projections/explanations/why/explained-trace.ts';
import type { ViewAddress } from '../../projections/pictures/views/names.ts';
import type { Cut } from '../../sim/replay.ts';

/** The pages for teachers. `hand-ins` is the gradebook, opened at the submissions for individual challenges. */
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
export interface SceneAnchor {
  readonly step?: number;
  readonly question?: number;
  /** A note from the teacher, which is shown at that step or question. */
  readonly say?: string;
}

export const SAY_MAX = 200;

/**
 * What the sender of a link had on the screen, besides the run or lesson. It is shown once, when that has opened, and then
 * removed from the URL. Its names mean something only in that run, so they are checked there.
 */
export interface LinkedView {
  /** The past moment that is shown, if the run goes on after it. */
  readonly at?: Cut | undefined;
  /** The Region that the views focus on. */
  readonly region?: number | undefined;
  /** The keys that are shown as accounts. */
  readonly pins?: readonly string[] | undefined;
  /** The selection and the subject of “Why?”, as `state/selection/subject-names.ts` names them. */
  readonly select?: string | undefined;
  readonly why?: string | undefined;
  /** The marked step of that answer, counted from 1. */
  readonly whyStep?: number | undefined;
  /** What was chosen inside the view, such as the key of a Seek. (state/view/view-focus.ts) */
  readonly focus?: string | undefined;
  /** In a lesson: the view and the kind of picture that replace the step's own. */
  readonly view?: ViewAddress | undefined;
  readonly shows?: 'figure' | 'cluster' | undefined;
  /** In a lesson: the handles that were dragged, each as `NAME:VALUE`. */
  readonly moves?: readonly string[] | undefined;
}

/** The screens that show the user's own cluster. `moment` is a link (`#m=`) to a recorded run that has not loaded yet. */
export type ClusterScreen =
  | { readonly screen: 'first'; readonly moment?: string | undefined }
  | {
      readonly screen: 'bench';
      readonly view?: ViewAddress | undefined;
      /** The replica shown in the `inside` view, such as `s4-r1`. */
      readonly replica?: string | undefined;
      /** If set, the workbench shows the Traffic cluster instead of the user's usual one. */
      readonly traffic?: true | undefined;
      readonly moment?: string | undefined;
      readonly linked?: LinkedView | undefined;
    }
  | { readonly screen: 'bank' };

type Screen =
  | ClusterScreen
  /** The course's road, or its optional activities if `deeper` names a kind of them or a chapter. */
  | { readonly screen: 'course'; readonly deeper?: string | undefined }
  | { readonly screen: 'operators' }
  /** The pages for teachers. `plan` is the id of the teaching plan that the `run-sheet` page shows. */
  | {
      readonly screen: 'teachers';
      readonly page?: TeachersPage | undefined;
      readonly plan?: string | undefined;
    }
  /** The slides for one class meeting, identified by its assignment's id. Without `present`, the screen shows their outline. */
  | {
      readonly screen: 'slides';
      readonly assignment: string;
      /** If set, only the assignment's review slides are presented. The assignment need not belong to a teaching plan. */
      readonly onlyReview?: true | undefined;
      /** The id of the current slide. If that slide is a lesson, `place` is the step or question within it. */
      readonly slide?: string | undefined;
      readonly place?: SceneAnchor | undefined;
    }
  | { readonly screen: 'editor' }
  /** A lesson or a challenge. `source` is the scene's name, the path of its file, or its `#s=` link. */
  | {
      readonly screen: 'scene';
      readonly source: string;
      readonly place?: SceneAnchor | undefined;
      readonly linked?: LinkedView | undefined;
    }
  /**
   * An exercise in which the student writes a rule. `link` is an `#x=` link that contains the exercise, and `answer` is
   * the text of a rule to offer in the editor.
   */
  | {
      readonly screen: 'rule';
      readonly name: string;
      readonly answer?: string | undefined;
      readonly link?: string | undefined;
    }
  /** `source` is an experiment's name, the path of its file, or its `#e=` link. */
  | { readonly screen: 'experiment'; readonly source: string }
  /**
   * An interleaving of transaction steps. `source` is an example's name, the schedule's text, or a `#t=` link, which
   * includes the mode. `step` counts the steps shown so far in a presentation. `crashes` shows the outcome of every crash
   * point; a number selects the transaction whose commit crashes. `crash` names the selected square among them.
   */
  | {
      readonly screen: 'schedule';
      readonly source: string;
      /** The undecoded `source`, if it has a `+` that only the schedule's notation can tell from a space. */
      readonly typed?: string | undefined;
      readonly mode?: string | undefined;
      readonly step?: number | undefined;
      readonly crashes?: true | number | undefined;
      readonly crash?: string | undefined;
    }
  /** `source` is a puzzle's name, the path of its file, or its `#p=` link. An empty string means the first puzzle. */
  | { readonly screen: 'puzzle'; readonly source: string }
  /**
   * Shows how likely an outcome of a run is. `link` is the `#m=` link that encodes the run. A run that is too long for
   * a link exists only in this tab's memory.
   */
  | {
      readonly screen: 'odds';
      readonly outcome?: string | undefined;
      readonly link?: string | undefined;
    }
  /** Shows one run from a chart in the workbench. `from` is the chart's route. The run exists only in memory. */
  | { readonly screen: 'watch'; readonly from: Route }
  /** An assignment. `body` is its encoded form, which follows `#a=` in the URL. */
  | { readonly screen: 'assignment'; readonly body: string }
  /** A short link to an unedited assignment from a teaching plan. `plan` names the class meeting and its revision. */
  | { readonly screen: 'join'; readonly plan: string }
  /** One task of an assignment. `task` is the task's key, such as `lesson:elect`. */
  | { readonly screen: 'task'; readonly body: string; readonly task: string }
  /**
   * A student's submission for a challenge (`hand-in`, `#m=`) or for an assignment (`work`, `#w=`). `query` holds the
   * submission's parameters exactly as they appear in the student's link.
   */
  | { readonly screen: 'hand-in' | 'work'; readonly query: string; readonly link: string }
  /** A student's submitted run, opened from a teacher's table, or from a file if `table` is unset. It exists only in memory. */
  | { readonly screen: 'run'; readonly table?: 'hand-ins' | 'gradebook' | undefined };

/** The overlays that can cover a screen. Each has its own entry in the browser's history, so that Back closes it. */
export interface Layers {
  /** A place in the manual, such as `views.md#keyboard`. An empty string lets Help choose where to open. */
  readonly help?: string | undefined;
  /** The number of the client operation that the “Why?” overlay explains. */
  readonly why?: number | undefined;
  /**
   * The change that the “What if” view explores: a command's 1-based number (0 if the run has no commands), or a rule to
   * disable at a time in microseconds.
   */
  readonly whatIf?: number | { readonly rule: string; readonly at: number } | undefined;
}

/** Options that change how a screen is displayed. */
export interface Modes {
  readonly present?: boolean | undefined;
  /** Whether the open lesson is shown inside the workbench. */
  readonly tools?: boolean | undefined;
  /** The selected step of the “Why?” explanation, counted from 1. It is ignored while that overlay is closed. */
  readonly whyStep?: number | undefined;
  /** The operation or transaction that the side panel explains and the `trace` view draws. Only the workbench uses it. */
  readonly trace?: TraceSubject | undefined;
}

export type Route = Screen & Layers & Modes;

export type RouteTo<Name extends Route['screen']> = Route & { readonly screen: Name };

/**
 * Says which cluster a route shows. A `cluster` route shows the user's cluster, a `scene` route has its own, and a `page`
 * has none. The editor acts as either a scene or a page.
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
  slides: 'page',
  join: 'page',
  rule: 'page',
  experiment: 'page',
  schedule: 'page',
  puzzle: 'page',
  assignment: 'page',
  work: 'page',
  odds: 'page',
};

export const isExercise = (route: Route): boolean =>
  route.screen === 'rule' || (route.screen === 'task' && route.task.startsWith('rule:'));

export const isExperimentTask = (route: Route): boolean =>
  route.screen === 'task' && route.task.startsWith('experiment:');

export const isPuzzleTask = (route: Route): boolean =>
  route.screen === 'task' && route.task.startsWith('puzzle:');

/** The id of a slide that presents a lesson is this prefix followed by the lesson's id. */
export const LESSON_SLIDE = 'lesson-';

/** Returns the `source` of the scene that a route opens, either by itself or on a slide. */
export function sourceIn(route: Route): string | undefined {
  if (route.screen === 'slides' && route.slide?.startsWith(LESSON_SLIDE))
    return route.slide.slice(LESSON_SLIDE.length);
  return route.screen === 'scene' ? route.source : undefined;
}

export function routeKindOf(route: Route): RouteKind {
  if (sourceIn(route) !== undefined) return 'scene';
  const isPage = isExercise(route) || isExperimentTask(route) || isPuzzleTask(route);
  return isPage ? 'page' : KINDS[route.screen];
}

export const isOnBench = ({ screen, tools }: Route): boolean =>
  screen === 'bench' || screen === 'bank' || screen === 'watch' || tools === true;

export const isInTraffic = (route: Route): boolean =>
  route.screen === 'bench' && route.traffic === true;

export const tracedIn = (route: Route): TraceSubject | undefined =>
  isOnBench(route) ? route.trace : undefined;
