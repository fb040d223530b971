// Computes one level of a menu: its groups, with one entry for each action or submenu.

import { t } from '../../../language/translate.ts';
import type { Action } from './action.ts';

export const MENU_ENTRIES_MAX = 8;

export interface MenuEntry {
  /** For a submenu, this is its first action. */
  readonly action: Action;
  readonly submenu: string | undefined;
}

/** `path` names the open submenus. The result is empty if their actions no longer exist. */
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

/** Arranges an entity's actions in a single menu. If there are too many, the “More” actions move to a submenu. */
export function inOneMenu(actions: readonly Action[]): readonly Action[] {
  if (menuLevel(actions).flat().length <= MENU_ENTRIES_MAX) return actions;
  return actions.map((action) =>
    action.place === 'more' ? { ...action, under: [t('More'), ...(action.under ?? [])] } : action,
  );
}
