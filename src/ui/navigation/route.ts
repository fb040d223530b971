// The route: which screen the page shows, and what lies over it. `address.ts` reads and writes it as an address.

import type { TraceSubject } from '../../projections/explanations/why/traced.ts';
import type { ViewAddress } from '../../projections/pictures/views/names.ts';

/** `hand-ins` is the gradebook with single challenges chosen. */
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
  /** A sentence from the teacher, which is shown there. */
  readonly say?: string;
}

export const SAY_MAX = 200;

/** The screens of the visitor's own cluster. `moment` is an `#m=` link that has not been followed yet. */
export type ClusterScreen =
  | { readonly screen: 'first'; readonly moment?: string | undefined }
  | {
      readonly screen: 'bench';
      readonly view?: ViewAddress | undefined;
      /** The view `inside` looks into this replica, such as `s4-r1`. */
      readonly replica?: string | undefined;
      /** It shows Traffic's cluster instead. */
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
  /** `link` is the run's `#m=` link. A run that is too long for one is only in this tab's memory. */
  | {
      readonly screen: 'odds';
      readonly outcome?: string | undefined;
      readonly link?: string | undefined;
    }
  /** The workbench shows one run of the chart at `from`. Only this tab's memory has it. */
  | { readonly screen: 'watch'; readonly from: Route }
  /** `body` is the encoded assignment, which follows `#a=`. */
  | { readonly screen: 'assignment'; readonly body: string }
  /** `task` is the task's key, such as `lesson:elect`. */
  | { readonly screen: 'task'; readonly body: string; readonly task: string }
  /** A challenge's hand-in (`#m=`), or the work for an assignment (`#w=`). `query` is kept as the student's link has it. */
  | { readonly screen: 'hand-in' | 'work'; readonly query: string; readonly link: string }
  /** A hand-in from one of the teacher's tables, or else from a file. Only this tab's memory has it. */
  | { readonly screen: 'run'; readonly table?: 'hand-ins' | 'gradebook' | undefined };

/** What covers a screen and has an entry of its own in the browser's history, so that Back closes it. */
export interface Layers {
  /** A place in the manual, such as `views.md#keyboard`. Empty: where Help was closed. */
  readonly help?: string | undefined;
  /** The number of an operation. */
  readonly why?: number | undefined;
  /** The number of a command, from 1, or a rule to switch off at a time in microseconds. It is 0 for a run without commands. */
  readonly whatIf?: number | { readonly rule: string; readonly at: number } | undefined;
}

/** Other ways to draw the same screen. */
export interface Modes {
  readonly present?: boolean | undefined;
  /** The scene is shown in the workbench. */
  readonly tools?: boolean | undefined;
  /** The step of Why that was chosen, from 1. It means nothing while Why is closed. */
  readonly whyStep?: number | undefined;
  /** The side panel explains this, and the view `trace` draws it. It means nothing outside the workbench. */
  readonly trace?: TraceSubject | undefined;
}

export type Route = Screen & Layers & Modes;

export type RouteTo<Name extends Route['screen']> = Route & { readonly screen: Name };

/** `cluster` draws the visitor's cluster, `scene` a cluster of its own, and `page` none. The editor draws either. */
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
