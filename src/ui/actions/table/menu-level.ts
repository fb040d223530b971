// What one level of a menu lists: its groups, with one entry for each action or submenu.

import { t } from '../../../language/translate.ts';
import type { Action } from './action.ts';

export const MENU_ENTRIES_MAX = 8;

export interface MenuEntry {
  /** For a submenu, it is the first action in it. */
  readonly action: Action;
  readonly submenu: string | undefined;
}

/** `path` names the submenus that are open. There are no groups if their actions are gone. */
export function menuLevel(actions: readonly Action[], path: readonly string[] = []): MenuEntry[][] {
  const groups = new Map<string, MenuEntry[]>();
  const listed = new Set<string>();
  for (const action of actions) {
    const { under = [], section, id } = action;
    const submenu = under[path.length];
    if (path.some((name, i) => under[i] !== name) || listed.has(submenu ?? id)) continue;
    listed.add(submenu ?? id);
    groups.set(section, [...(groups.get(section) ?? []), { action, submenu }]);
  }
  return [...groups.values()];
}

/** A thing's actions for a single menu. If they are too many, More becomes a submenu. */
export function inOneMenu(actions: readonly Action[]): readonly Action[] {
  if (menuLevel(actions).flat().length <= MENU_ENTRIES_MAX) return actions;
  return actions.map((action) =>
    action.place === 'more' ? { ...action, under: [t('More'), ...(action.under ?? [])] } : action,
  );
}
