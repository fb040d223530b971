// Derives the lists and types of view names from the view registry, and resolves a name to its view and options.

import { VIEWS } from './view-table.ts';
import type { ViewAlias, ViewRow } from './view-row.ts';

type Views = typeof VIEWS;
type KeysWith<Table, Shape> = Table extends unknown
  ? { [Key in keyof Table]: Table[Key] extends Shape ? Key : never }[keyof Table]
  : never;
type Field<Key extends keyof ViewRow> = Extract<Views[ViewName], Record<Key, unknown>>[Key];

export type ViewName = keyof Views;
export type FigureName = KeysWith<Views, { family: 'figure' }>;
export type ViewAddress = Field<'address'>;
/** The names that a lesson can use as its `picture`. */
export type Picture = KeysWith<Views | Field<'aliases'>, { namedIn: 'lessons' }>;
/** The names that a demo can pass to `view`. */
export type DemoView = KeysWith<Views | Field<'aliases'>, { namedIn: string }>;

export const VIEW_NAMES = Object.keys(VIEWS) as readonly ViewName[];

export const viewRowOf = (view: ViewName): ViewRow => VIEWS[view];

/** A view, together with the options that its name or alias implies. */
export interface ResolvedView extends ViewAlias {
  readonly view: ViewName;
}

const RESOLVED = Object.fromEntries(
  VIEW_NAMES.flatMap((view) =>
    Object.entries({ [view]: viewRowOf(view), ...viewRowOf(view).aliases }).map(
      ([name, options]) => [name, { ...options, view }],
    ),
  ),
) as Readonly<Record<ViewName | DemoView, ResolvedView>>;

/** Resolves a view name or alias. A lesson without a picture passes null, which resolves to `regions`. */
export const resolveView = (name: ViewName | DemoView | null): ResolvedView =>
  RESOLVED[name ?? 'regions'];

export const DEMO_VIEWS: readonly DemoView[] = (Object.keys(RESOLVED) as DemoView[]).filter(
  (name) => resolveView(name).namedIn !== undefined,
);

export const PICTURES: readonly Picture[] = DEMO_VIEWS.filter(
  (name): name is Picture => resolveView(name).namedIn === 'lessons',
);

export const familyOf = (name: ViewName | DemoView | null): ViewRow['family'] =>
  viewRowOf(resolveView(name).view).family;

export const isFigure = (name: ViewName | DemoView | null): name is FigureName =>
  name === resolveView(name).view && familyOf(name) === 'figure';

/** Returns the figure for this name, which may be an alias. */
export function figureOf(name: ViewName | DemoView | null): FigureName | null {
  const { view } = resolveView(name);
  return isFigure(view) ? view : null;
}

export const FIGURE_NAMES: readonly FigureName[] = VIEW_NAMES.filter(isFigure);

/** Whether lessons and the Present screen draw this view instead of the cluster diagram, as they do with figures. */
export const replacesCluster = (name: ViewName | DemoView | null): boolean =>
  viewRowOf(resolveView(name).view).namedIn === 'lessons';

/** Checks whether a picture is tall enough that the lesson text must make room for it on a phone. */
export function isTall(name: DemoView | null): boolean {
  const { hasSides, pins, topic = 'stores' } = resolveView(name);
  return hasSides === true || pins === 'given' || replacesCluster(name) || topic !== 'stores';
}

/** Checks whether a demo shows this view on the Present screen instead of on the workbench. */
export const isLarge = (name: DemoView): boolean =>
  resolveView(name).isLarge ?? replacesCluster(name);

export const addressOfView = (view: ViewName | null): ViewAddress | undefined =>
  view === null ? undefined : (viewRowOf(view).address as ViewAddress | undefined);

export const viewAt = (address: string | null = null): ViewName | null =>
  VIEW_NAMES.find((view) => addressOfView(view) === address) ?? null;

/** Returns the view whose tab and saved panel layout `view` shares. */
export const tabOf = (view: ViewName): ViewName => (familyOf(view) === 'keys' ? 'map' : view);
