// Collects all the user actions available in the cluster state being shown, for the menus, the command palette and
// keyboard shortcuts.

import { isAlive, storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { routeNow, useNavigation } from '../../navigation/navigate.ts';
import { routeKindOf } from '../../navigation/route.ts';
import { useMessagesView } from '../../state/selection/messages-store.ts';
import { usePanels } from '../../state/selection/panels.ts';
import { isSameEntity, entityId, entityOf, barEntity } from '../../state/selection/entities.ts';
import { useViewer, type Entity } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { hasCalls } from '../../state/cluster/program.ts';
import { nodesOf } from '../../state/cluster/world-queries.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { pinsNow, regionNow, viewNow } from '../../state/view/use-view.ts';
import { useRunUntil } from '../run-to-event.ts';
import { offersSchedules } from '../open-schedule.ts';
import type { Action, MenuName } from './action.ts';
import { transactionActions } from './client-actions.ts';
import { clusterActions } from './cluster-actions.ts';
import { untargetedActions } from './tool-actions.ts';
import { historyActions } from './history-actions.ts';
import { keyActions, staleReadActions } from './key-actions.ts';
import { linkActions, messageActions } from './network-actions.ts';
import { nodeActions } from './node-actions.ts';
import { courseAction, pageActions } from './page-actions.ts';
import { panelActions } from './panel-actions.ts';
import { pictureActions } from './picture-actions.ts';
import { regionActions } from './region-actions.ts';
import { ruleActions } from './rule-actions.ts';
import { evictionActions } from './cluster-changes.ts';
import { shareActions } from './share-actions.ts';
import { detailsAction } from './entity-action.ts';
import { entityName } from './entity-name.ts';
import { timeActions } from './time-actions.ts';
import { everyOrderAction } from './try-actions.ts';
import { figureActions, viewActions } from './view-actions.ts';
import { versionsNow } from '../../../projections/topics/transactions/key-lookup.ts';
import { zoneActions } from './zone-actions.ts';
import { MENU_ENTRIES_MAX } from './menu-level.ts';
import { challengeBan } from '../../state/lesson/referee-store.ts';

/** Pages such as the course show no cluster, so cluster actions are not available there. */
const showsCluster = (): boolean => routeKindOf(routeNow()) !== 'page';

/** Filters out the actions that the open challenge forbids. */
const allowed = ({ source }: Live, actions: readonly Action[]): Action[] =>
  actions.filter((action) => challengeBan(source.world, action) === null);

const everyGeneralAction = (live: Live): Action[] =>
  showsCluster() ? benchActions(live) : [courseAction(), ...pageActions()];

/** The actions that are not tied to an entity. */
export const generalActions = (live: Live): Action[] => allowed(live, everyGeneralAction(live));

function benchActions(live: Live): Action[] {
  return [
    ...shareActions(live),
    ...clusterActions(live),
    ...viewActions(viewNow(live), hasCalls(live)),
    ...pictureActions(live),
    courseAction(),
    ...panelActions(usePanels.getState()),
    ...figureActions(viewNow(live)),
    ...ruleActions(live.source.world.broken, isCaseOpen(useScene.getState())),
    ...evictionActions(live.source.world),
    ...zoneActions(live.source.world),
    ...timeActions(live),
    ...historyActions(live),
    ...(offersSchedules(live) ? [everyOrderAction()] : []),
    ...pageActions(),
    ...untargetedActions(live),
  ];
}

/** Calls `onChange` whenever an action may have changed. Returns a function that unsubscribes. */
export function watchActions({ session, source }: Live, onChange: () => void): () => void {
  const stores = [useViewer, usePanels, useMessagesView, useRunUntil, useScene, useNavigation];
  const stops = [source, session, ...stores].map((store) => store.subscribe(onChange));
  return () => stops.forEach((stop) => stop());
}

/** Returns an entity's actions: those on its action bar, then those under “More”. Empty if the entity no longer exists. */
export const actionsOn = (live: Live, entity: Entity): Action[] =>
  allowed(live, everyActionOn(live, entity));

function everyActionOn(live: Live, entity: Entity): Action[] {
  const { world } = live.source;
  switch (entity.type) {
    case 'node': {
      const regions = regionsOffered(world, entity.node, entity.region ?? regionNow(live));
      return nodeActions(world, entity.node, regions);
    }
    case 'link':
      return linkActions(world, entity);
    case 'message':
      return messageActions(world, entity.id);
    case 'region':
      return regionActions(world, entity.region);
    case 'key':
      return keyActions(world, entity);
    case 'transaction':
      return transactionActions(world, entity.startTs);
  }
}

/** A store's menu fits only a few Regions: the one in focus, then those with a replica on the store, then the rest. */
function regionsOffered(world: World, node: NodeId, focus: RegionId): RegionId[] {
  const all = mapRegions(world).map(({ id }) => id);
  const hosted = all.filter((id) => world.replicas[node]?.[id] !== undefined);
  return [...new Set([focus, ...hosted, ...all])].slice(0, MENU_ENTRIES_MAX - 1);
}

/** With more Regions than this, the palette lists only the one in focus and those named in the search text. */
const REGIONS_LISTED = 12;
const TRANSACTIONS_LISTED = 8;

function regionsListed(world: World, focus: RegionId, text: string): RegionId[] {
  const map = mapRegions(world);
  if (map.length <= REGIONS_LISTED) return map.map(({ id }) => id);
  return [focus, ...(text.match(/\d+/g) ?? []).slice(0, REGIONS_LISTED).map(Number)];
}

/** Messages come and go too quickly to list, so only a selected message is included. */
function entitiesListed(live: Live, text: string): Entity[] {
  const { world } = live.source;
  const stores = storesOf(world);
  const others = [...nodesOf(world, 'pd'), ...nodesOf(world, 'client')].map(({ id }) => id);
  const open = world.transactions.list.filter(({ endedAt }) => endedAt === null);
  const selected = entityOf(useViewer.getState().selection);
  const entities: Entity[] = [
    ...(selected === null ? [] : [selected]),
    ...[...stores, ...others].map((node) => ({ type: 'node', node }) as const),
    ...regionsListed(world, regionNow(live), text).map(
      (region) => ({ type: 'region', region }) as const,
    ),
    ...stores.flatMap((from, i) =>
      stores.slice(i + 1).map((to) => ({ type: 'link', from, to, both: true }) as const),
    ),
    ...open
      .slice(-TRANSACTIONS_LISTED)
      .map(({ startTs }) => ({ type: 'transaction', startTs }) as const),
    ...pinsNow().map((key) => ({ type: 'key', key }) as const),
  ];
  return [...new Map(entities.map((entity) => [entityId(entity), entity])).values()];
}

/** Everything that the palette lists, beginning with the selection's actions. `text` is the palette's input. */
export function allActions(live: Live, text = ''): Action[] {
  const entities = entitiesListed(live, text);
  const { world } = live.source;
  const selected = entityOf(useViewer.getState().selection);
  const named = (text.match(/\b\d+|(?<=\br)\d+/gi) ?? [])
    .map(Number)
    .filter((id) => id in world.regions);
  // Offer unsafe recovery on only one node, because the action is the same on all of them.
  const recoveryNode = entities.find((entity) => {
    const node = entity.type === 'node' ? world.nodes[entity.node] : undefined;
    return node !== undefined && node.kind !== 'client' && isAlive(world, node.id);
  });
  // Limit each store to a few Regions, because listing every combination would produce thousands of actions.
  const actionsListed = (entity: Entity): Action[] => {
    if (entity.type !== 'node') return everyActionOn(live, entity);
    const offered = regionsOffered(world, entity.node, regionNow(live));
    const hosted = offered.filter((id) => world.replicas[entity.node]?.[id] !== undefined);
    const usual = isSameEntity(entity, selected) ? offered : [hosted[0] ?? regionNow(live)];
    return nodeActions(world, entity.node, [...new Set([...usual, ...named])], {
      offersRecovery: entity === recoveryNode,
    });
  };
  return allowed(live, [
    ...entities.flatMap(actionsListed),
    ...entities.map((entity) => detailsAction(entity, entityName(world, entity))),
    ...benchActions(live),
    ...(entities.some(({ type }) => type === 'key') ? [] : anyStaleRead(world, text)),
  ]);
}

/** Offers stale reads when no key is selected or pinned, for the key named in the search text or else the first key. */
function anyStaleRead(world: World, text: string): Action[] {
  const keys = [...world.samples.raw, ...versionsNow(world).map(({ key }) => key)];
  const key = text.split(' ').find((word) => keys.includes(word)) ?? keys[0];
  return key === undefined ? [] : staleReadActions(world, { type: 'key', key });
}

const generalActionsWhere = (live: Live, matches: (action: Action) => boolean): Action[] =>
  allowed(live, everyGeneralAction(live).filter(matches));

export const menuActions = (live: Live, menu: MenuName): Action[] =>
  generalActionsWhere(live, ({ place }) => place === menu);

/** Finds a general action (one not tied to an entity) by id. */
export const actionById = (live: Live, id: string): Action | undefined =>
  generalActionsWhere(live, (action) => action.id === id)[0];

/** Looks up a shortcut on the entity whose action bar is showing, then among the general actions, then on the Region in focus. */
export function actionByShortcut(live: Live, shortcut: string): Action | undefined {
  const find = (actions: readonly Action[]) => actions.find((each) => each.shortcut === shortcut);
  if (!showsCluster()) return find(generalActions(live));
  const entity = barEntity();
  const action =
    find(entity === null ? [] : everyActionOn(live, entity)) ??
    find(everyGeneralAction(live)) ??
    find(everyActionOn(live, { type: 'region', region: regionNow(live) }));
  // Say why the challenge forbids the action, because a key that silently did nothing would leave the user guessing.
  const ban = action && challengeBan(live.source.world, action);
  return action && ban ? { ...action, unavailable: ban } : action;
}
