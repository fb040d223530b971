// Builds the actions for an entity (a node, link, key and so on), including the two that all have: Why and Details.

import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import { thingId } from '../../state/selection/things.ts';
import type { Target, Tool } from '../../state/selection/viewer-store.ts';
import { askWhy } from '../open-why.ts';
import { costOf } from '../tool-cost.ts';
import { commandsOf, toolKind } from '../tool-work.ts';
import { give, selectThing } from '../touch.ts';
import type { Action } from './action.ts';

/** Without `run`, the action issues its `commands`. */
export type Entry = Omit<Action, 'id' | 'thing' | 'run' | 'place' | 'section'> &
  Partial<Pick<Action, 'run'>>;

/** Action specs by verb, in display order. A null spec does not currently apply. */
export type Entries = Readonly<Record<string, Entry | null>>;

export function section(
  thing: Target,
  where: Pick<Action, 'place' | 'section' | 'heading' | 'under'>,
  entries: Entries,
): Action[] {
  const id = thingId(thing);
  return Object.entries(entries).flatMap(([verb, entry]): Action[] => {
    if (entry === null) return [];
    const { commands = [], run = (live) => give(live, commands) } = entry;
    return [{ ...where, ...entry, id: `${verb}:${id}`, thing, run }];
  });
}

export const ON_BAR = { place: 'bar', section: 'act' } as const;

/** The action that applies a tool to this entity. `words` supplies the title and overrides the tool's defaults. */
export function byTool(
  world: World,
  tool: Tool,
  thing: Target,
  words: Partial<Entry> & Pick<Entry, 'title'>,
): Entry {
  const { word, icon, key, means } = toolKind(tool);
  return {
    label: word,
    icon,
    shortcut: key,
    hint: means,
    tool,
    commands: commandsOf(world, tool, thing) ?? [],
    cost: () => costOf(world, tool, thing),
    ...words,
  };
}

/** Overrides for a tool action that removes the fault. */
export const REPAIR = { icon: 'heal', hint: undefined } as const;

/** Why is the last button on the bar. `name` is a noun phrase, such as “the link between S1 and S2”. */
export const whyActions = (thing: Target, name: string): Action[] =>
  section(
    thing,
    { place: 'bar', section: 'ask' },
    {
      why: {
        label: t('Why?'),
        title: t('Ask why about {name}', { name }),
        icon: 'help',
        shortcut: 'Y',
        run: (live) => {
          selectThing(live, thing);
          askWhy(live);
        },
      },
    },
  );

/** Selects an entity from the palette, as a click would. */
export const detailsAction = (thing: Target, name: string): Action => ({
  id: `details:${thingId(thing)}`,
  label: t('Details of {name}', { name }),
  icon: 'list',
  place: 'own',
  section: 'details',
  thing,
  keywords: [t('Inspector')],
  run: (live) => selectThing(live, thing),
});
