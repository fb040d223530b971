// What the families of things share: how an action is made for a thing, and the two actions that every thing has.

import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import { thingId } from '../../state/selection/things.ts';
import type { Target, Tool } from '../../state/selection/viewer-store.ts';
import { askWhy } from '../open-why.ts';
import { costOf } from '../tool-cost.ts';
import { commandsOf, toolKind } from '../tool-work.ts';
import { give, selectThing } from '../touch.ts';
import type { Action } from './action.ts';

/** Without `run`, the action gives its commands. */
export type Entry = Omit<Action, 'id' | 'thing' | 'run' | 'place' | 'section'> &
  Partial<Pick<Action, 'run'>>;

/** Entries by their verbs, in order. A null entry does not apply now. */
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

/** What a tool does to this thing. `words` has the label, and whatever else differs from the tool. */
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

/** For a tool's entry that takes the fault away again. */
export const REPAIR = { icon: 'heal', hint: undefined } as const;

/** Why ends the bar. `name` is a noun phrase, such as “the link between S1 and S2”. */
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

/** The palette's way to select a thing, in place of a click. */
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
