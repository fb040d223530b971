// Builds the actions for an entity (a node, link, key and so on), including the two common ones: “Why?” and “Details”.

import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import { entityId } from '../../state/selection/entities.ts';
import type { Entity, Tool } from '../../state/selection/viewer-store.ts';
import { askWhy } from '../open-why.ts';
import { costOf } from '../tool-cost.ts';
import { commandsOf, toolKind } from '../tool-commands.ts';
import { issueAll, selectEntity } from '../apply-tool.ts';
import type { Action } from './action.ts';

/** Describes an action. If `run` is omitted, the action issues its `commands`. */
export type ActionDef = Omit<Action, 'id' | 'entity' | 'run' | 'place' | 'section'> &
  Partial<Pick<Action, 'run'>>;

/** Action definitions by verb, in display order. Null marks one that does not currently apply. */
export type ActionDefs = Readonly<Record<string, ActionDef | null>>;

/** Builds an entity's actions for one section of its action bar or menu. */
export function section(
  entity: Entity,
  where: Pick<Action, 'place' | 'section' | 'heading' | 'under'>,
  entries: ActionDefs,
): Action[] {
  const id = entityId(entity);
  return Object.entries(entries).flatMap(([verb, entry]): Action[] => {
    if (entry === null) return [];
    const { commands = [], run = (live) => issueAll(live, commands) } = entry;
    return [{ ...where, ...entry, id: `${verb}:${id}`, entity, run }];
  });
}

export const ON_BAR = { place: 'bar', section: 'act' } as const;

/** The action that applies a tool to this entity. `overrides` must supply the title. */
export function byTool(
  world: World,
  tool: Tool,
  entity: Entity,
  overrides: Partial<ActionDef> & Pick<ActionDef, 'title'>,
): ActionDef {
  const { word, icon, key, means } = toolKind(tool);
  return {
    label: word,
    icon,
    shortcut: key,
    hint: means,
    tool,
    commands: commandsOf(world, tool, entity) ?? [],
    cost: () => costOf(world, tool, entity),
    ...overrides,
  };
}

/** Overrides for a tool action that removes the fault. */
export const REPAIR = { icon: 'heal', hint: undefined } as const;

/** The “Why?” action, which is the last button on the action bar. `name` is the entity's name or a noun phrase for it. */
export const whyActions = (entity: Entity, name: string): Action[] =>
  section(
    entity,
    { place: 'bar', section: 'ask' },
    {
      why: {
        label: t('Why?'),
        title: t('Ask why about {name}', { name }),
        icon: 'help',
        shortcut: 'Y',
        run: (live) => {
          selectEntity(live, entity);
          askWhy(live);
        },
      },
    },
  );

/** Selects an entity from the palette, as a click would. */
export const detailsAction = (entity: Entity, name: string): Action => ({
  id: `details:${entityId(entity)}`,
  label: t('Details of {name}', { name }),
  icon: 'list',
  place: 'own',
  section: 'details',
  entity,
  keywords: [t('Inspector')],
  run: (live) => selectEntity(live, entity),
});
