// Searches actions for the command palette, and groups them when the query is empty. Actions change with the cluster, so
// they are not indexed.

import { t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { Action } from '../../actions/table/action.ts';
import { matchesWord, firstWordOf, formsIn, queryWords, stemOf, wordsOf } from '../search/words.ts';
import { actionRow, linesOfAction, type PaletteSection } from './row.ts';

export interface FoundAction {
  readonly action: Action;
  /**
   * Whether the query spells out the action's name, including its verb. The last word may be unfinished. Only such an
   * action can be the default that Enter runs.
   */
  readonly isNamed: boolean;
  /** Whether the query is the action's whole name, apart from case and punctuation. */
  readonly isExact: boolean;
}

/** The menus whose actions only change what is shown. */
const DISPLAY_MENUS: ReadonlySet<Action['place']> = new Set(['views', 'panels', 'page']);

/** Returns the action's menu. The cluster's zoom levels have no tabs, but count as views here. */
const menuOf = ({ place, section }: Action): Action['place'] =>
  section === 'views' ? 'views' : place;

/** Ranks available actions first, then by how well the title matches. Ties keep the order of the action table. */
export function searchActions(actions: readonly Action[], query: string): FoundAction[] {
  const words = queryWords(query);
  const last = words.at(-1);
  if (last === undefined) return [];
  const stems = words.slice(0, -1).map(stemOf);
  const hasLast = (forms: readonly string[]): boolean =>
    /^\p{L}$/u.test(last) ? forms.some((form) => form.startsWith(last)) : matchesWord(forms, last);
  const spellsOut = (forms: readonly string[]): boolean =>
    hasLast(forms) && stems.every((stem) => forms.includes(stem));
  const typed = wordsOf(query).join();
  return actions
    .flatMap((action) => {
      const { title, label, keywords = [], heading = '', under = [] } = action;
      const names = [title, label, ...keywords].join();
      const all = formsIn([names, heading, ...under, ...linesOfAction(action)].join());
      if (!hasLast(all) || !words.slice(0, -1).every((word) => matchesWord(all, word))) return [];
      const titleForms = formsIn(title ?? label);
      const verbs = formsIn([firstWordOf(title ?? label), firstWordOf(label), ...keywords].join());
      // Require a verb, so that typing “leader” and pressing Enter does not run “Kill the leader”.
      const hasVerb =
        DISPLAY_MENUS.has(menuOf(action)) || words.some((word) => matchesWord(verbs, word));
      const isExact = wordsOf(title ?? label).join() === typed;
      const isNamed = isExact || (hasVerb && spellsOut(formsIn(names)));
      // The ranking criteria, most important first. They become the bits of `rank`, and the lowest rank wins.
      const misses = [
        action.unavailable !== undefined,
        !isExact,
        !isNamed,
        !spellsOut(titleForms),
        !matchesWord(titleForms.slice(0, 1), words[0] ?? ''),
      ];
      return {
        action,
        isNamed,
        isExact,
        rank: misses.reduce((sum, miss) => 2 * sum + Number(miss), 0),
      };
    })
    .toSorted((a, b) => a.rank - b.rank);
}

function groupOf(action: Action): string {
  const { entity } = action;
  switch (entity?.type) {
    case 'node':
      return nodeName(entity.node);
    case 'region':
      return t('Region {region}', { region: entity.region });
    case 'link':
      return t('Links');
    case 'message':
      return t('Messages in flight');
    case 'key':
      return t('Keys');
    case 'transaction':
      return t('Transactions');
    case undefined:
      break;
  }
  switch (menuOf(action)) {
    case 'cluster':
    case 'share':
      return t('Cluster');
    case 'views':
      return t('Views');
    case 'panels':
      return t('Panels');
    case 'speed':
      return t('Time');
    case 'page':
      return t('This page');
    default:
      return t('Tools and keys');
  }
}

/** Groups the actions: first the selection's, then the general ones, then each entity's. */
export function actionGroups(
  actions: readonly Action[],
  selected: readonly Action[],
): PaletteSection[] {
  const taken = new Set(selected.map(({ id }) => id));
  const others = actions
    .filter(({ id }) => !taken.has(id))
    .toSorted((a, b) => Number(a.entity !== undefined) - Number(b.entity !== undefined));
  const groups = new Map<string, Action[]>([[t('For the selection'), [...selected]]]);
  for (const action of others) {
    const title = groupOf(action);
    groups.set(title, [...(groups.get(title) ?? []), action]);
  }
  return [...groups].map(([title, group]) => ({ id: title, title, rows: group.map(actionRow) }));
}
