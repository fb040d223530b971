// Builds the actions for an entity (a node, link, key and so on), including the two common ones: “Why?” and “Details”.

import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import { entityId } from '../../state/selection/entities.ts';
import type { Entity, Tool } from '../../state/selection/viewer-store.ts';
import { askWhy } from '../open-why.ts';
import { costOf } from '../tool-cost.ts';
import { commandsOf, toolKind } from '../tool-commands.ts';
import { selectEntity } from '../apply-tool.ts';
import { placed, type Action, type ActionDef, type ActionDefs } from './action.ts';

/** Builds an entity's actions for one section of its action bar or menu. The entries are keyed by verb. */
export function section(
  entity: Entity,
  where: Pick<Action, 'place' | 'section' | 'heading' | 'under'>,
  entries: ActionDefs,
): Action[] {
  const id = entityId(entity);
  const actions = placed(where.place, where.section, entries);
  return actions.map((action) => ({ ...where, ...action, id: `${action.id}:${id}`, entity }));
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
