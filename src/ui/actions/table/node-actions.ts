// Defines the actions on a node: a store, a client, PD or one of its members.

import { t } from '../../../language/translate.ts';
import { isPdGroup, pdLeader } from '../../../projections/topics/cluster/pd-group.ts';
import { leaderOf } from '../../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import type { NodeState } from '../../../projections/state/cluster.ts';
import { duration, nameIn } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { costWords, retireProblem } from '../../../projections/topics/status/cost-words.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Entity, Tool } from '../../state/selection/viewer-store.ts';
import { isIsolated } from '../../state/cluster/world-queries.ts';
import { openWhatIf } from '../open-what-if.ts';
import { lossOf, SKEW, toolKind, toolVerb } from '../tool-commands.ts';
import { toggleTool } from '../apply-tool.ts';
import { inMore, type Action, type ActionDefs, type ActionDef } from './action.ts';
import { clientEntries } from './client-actions.ts';
import { lookInside } from '../open-inside.ts';
import { moveEntries, recoveryEntries, replicaEntries } from './replica-actions.ts';
import { byTool, ON_BAR, REPAIR, section, whyActions } from './entity-action.ts';
import { zoneEntries } from './zone-actions.ts';

type NodeEntity = Extract<Entity, { type: 'node' }>;

/** The inputs from which a node's menu entries are built. */
interface NodeContext {
  readonly world: World;
  readonly entity: NodeEntity;
  readonly state: NodeState;
  readonly name: string;
  /** Why actions that need a running node are unavailable, or undefined if they are available. */
  readonly ifDown: string | undefined;
  /** Why actions that need a disk are unavailable, or undefined if they are available. */
  readonly ifGone: string | undefined;
}

/** Returns a node's actions. A store gets actions for each of `regions`, with shortcuts for the first Region it hosts. */
export function nodeActions(
  world: World,
  node: NodeId,
  regions: readonly RegionId[],
  { offersRecovery = true } = {},
): Action[] {
  const state = world.nodes[node];
  if (state === undefined) return [];
  const name = nameIn(world, node);
  const ifGone = state.status === 'destroyed' ? t('{name} lost its disk.', { name }) : undefined;
  const ifDown = state.status === 'down' ? t('{name} is down.', { name }) : ifGone;
  const entity = { type: 'node', node } as const;
  const context: NodeContext = { world, entity, state, name, ifDown, ifGone };
  const isUp = ifDown === undefined;
  const isStore = state.kind === 'store';
  const hostedRegions = regions.filter((region) => world.replicas[node]?.[region] !== undefined);
  const fault = (part: string, entries: ActionDefs): Action[] =>
    section(entity, inMore(t('Faults'), part), entries);
  const retire = isStore ? retireEntry(context) : null;
  const bar = [
    ...section(entity, ON_BAR, {
      ...(isUp
        ? { ...stopEntries(context), cut: cutEntry(context) }
        : { restart: restartEntry(context), retire }),
      inside: isStore ? insideEntry(context, hostedRegions[0] ?? regions[0] ?? 1) : null,
    }),
    ...whyActions(entity, name),
  ];
  const common = [
    ...section(entity, inMore(t('Faults')), { 'what-if': isUp ? null : whatIfEntry(context) }),
    ...fault(t('Links'), { cut: isUp ? null : cutEntry(context), ...linkEntries(context) }),
    ...section(entity, inMore(t('Cluster'), t('Zone')), zoneEntries(world, node)),
  ];
  // A client stores nothing and gets its timestamps from PD, so disk and clock faults would have no effect.
  if (state.kind === 'client')
    return [
      ...bar,
      ...section(entity, inMore(t('Transactions')), isUp ? clientEntries(world, node) : {}),
      ...common,
    ];
  return [
    ...bar,
    ...(isStore
      ? raftActions(context, regions, isUp ? hostedRegions : [])
      : section(entity, inMore(RAFT), { lead: isPdGroup(world) ? leadPdEntry(context) : null })),
    ...common,
    ...fault(t('Disk'), diskEntries(context)),
    ...fault(t('Clock'), clockEntries(context)),
    ...section(entity, isUp && isStore ? inMore(t('Cluster'), t('Remove')) : inMore(t('Cluster')), {
      retire: isUp ? retire : null,
      destroy: destroyEntry(context),
    }),
    ...section(entity, inMore(t('Cluster')), isUp && offersRecovery ? recoveryEntries(world) : {}),
  ];
}

// Untranslated: Raft is a proper name.
const RAFT = 'Raft';

/** A store's Raft actions, each labeled with its Region. `running` lists the Regions where its replica is running. */
function raftActions(
  { world, entity: { node }, name, ifDown }: NodeContext,
  regions: readonly RegionId[],
  running: readonly RegionId[],
): Action[] {
  const isOnlyRegion = mapRegions(world).length === 1;
  const inRegion = (region: RegionId, under: string[], entries: ActionDefs): Action[] =>
    section({ type: 'node', node, region }, inMore(RAFT, ...under), entries).map((action) => ({
      ...action,
      id: `${action.id}:r${region}`,
    }));
  const elections = running.flatMap((region, i) => {
    const replica = { type: 'node', node, region } as const;
    const campaign = byTool(world, 'campaign', replica, {
      title: t('Make {name} start an election in Region {region}', { name, region }),
      ...(!isOnlyRegion && { label: t('Region {region}', { region }) }),
      ...(i > 0 && { shortcut: undefined }),
    });
    return inRegion(region, isOnlyRegion ? [] : [t('Start an election')], { campaign });
  });
  const parts = regions.flatMap((region) => {
    const part = t('Its part in Region {region}', { region });
    const under = regions.length > 1 ? [t('Replicas'), part] : [part];
    return [
      ...inRegion(region, under, ifDown === undefined ? replicaEntries(world, region, node) : {}),
      ...inRegion(region, [...under, t('Move its replica')], moveEntries(world, region, node)),
    ];
  });
  return [...elections, ...parts.map((action): Action => ({ ...action, underIcon: 'stage' }))];
}

function stopEntries({ world, entity, state, name }: NodeContext): ActionDefs {
  const isLeader =
    state.kind === 'pd'
      ? isPdGroup(world) && pdLeader(world) === entity.node
      : mapRegions(world).every(({ id }) => leaderOf(world, id)?.store === entity.node);
  return {
    kill: byTool(world, 'kill', entity, {
      title: isLeader ? t('Kill {name}, the leader', { name }) : t('Kill {name}', { name }),
    }),
    pause: byTool(
      world,
      'pause',
      entity,
      state.status === 'paused'
        ? { label: t('Resume'), title: t('Resume {name}', { name }), icon: 'play', hint: undefined }
        : { title: t('Pause {name}', { name }), keywords: ['freeze'] },
    ),
  };
}

const insideEntry = ({ entity, name, ifGone }: NodeContext, region: RegionId): ActionDef => ({
  label: t('Look inside'),
  title: t('Look inside {name}', { name }),
  icon: 'disk',
  hint: t('Shows its memory, its log and its rows.'),
  unavailable: ifGone,
  run: () => lookInside({ store: entity.node, region }),
});

const restartEntry = ({ world, entity, name, ifGone }: NodeContext): ActionDef =>
  byTool(world, 'restart', entity, {
    title: t('Restart {name}', { name }),
    shortcut: 'R',
    unavailable: ifGone,
  });

const cutEntry = ({ world, entity, name }: NodeContext): ActionDef =>
  byTool(
    world,
    'cut',
    entity,
    isIsolated(world, entity.node)
      ? { ...REPAIR, label: t('Reconnect'), title: t('Reconnect {name}', { name }) }
      : {
          label: t('Cut off'),
          title: t('Cut off {name}', { name }),
          hint: t('Cuts all of its links, in both directions.'),
          keywords: ['partition'],
        },
  );

function retireEntry({ world, entity, name }: NodeContext): ActionDef {
  if (lossOf(world, 'retire', entity.node) === null)
    return byTool(world, 'retire', entity, {
      ...REPAIR,
      label: t('Keep it after all'),
      title: t('Keep {name} after all', { name }),
    });
  return byTool(world, 'retire', entity, {
    title: t('Retire {name}', { name }),
    unavailable: retireProblem(world) ?? undefined,
  });
}

function leadPdEntry({ world, entity, name, ifDown }: NodeContext): ActionDef {
  const leader = pdLeader(world);
  const member = leader === entity.node ? null : entity.node;
  return {
    label: member === null ? t('Resign as PD’s leader') : t('Make it PD’s leader'),
    title:
      member === null
        ? t('Make {name} resign as PD’s leader', { name })
        : t('Make {name} PD’s leader', { name }),
    icon: 'flag',
    commands: [{ type: 'pd', request: { type: 'transfer-pd-leader', member } }],
    unavailable: ifDown ?? (leader === null ? t('PD has no leader.') : undefined),
  };
}

/** Opens “What if” for the command that took the node down. */
function whatIfEntry({ world, entity, name }: NodeContext): ActionDef | null {
  const fault = world.timeline.faults.findLast(
    ({ command }) =>
      (command.type === 'kill' || command.type === 'destroy') && command.node === entity.node,
  );
  if (fault === undefined) return null;
  return {
    label: t('What if it had stayed up?'),
    title: t('What if {name} had stayed up?', { name }),
    icon: 'branch',
    run: ({ session }) => openWhatIf(session, fault),
  };
}

const skewEntry = ({ world, entity, state: { clock }, name }: NodeContext): ActionDef =>
  byTool(
    world,
    'skew',
    entity,
    clock.offset === 0 && clock.ppm === 0
      ? { label: t('Skew its clock'), title: t('Skew {name}’s clock', { name }) }
      : { ...REPAIR, label: t('Correct its clock'), title: t('Correct {name}’s clock', { name }) },
  );

/** Returns the disk fault actions. The entry for the currently active fault repairs it instead. */
function diskEntries({ world, entity, state, name, ifGone }: NodeContext): ActionDefs {
  const disk = (
    fault: 'slow' | 'full' | 'stuck' | 'lying',
    label: string,
    title: string,
  ): ActionDef =>
    byTool(world, `disk-${fault}`, entity, {
      label,
      title,
      unavailable: ifGone,
      ...(state.diskFault.type === fault && repairDisk(name)),
    });
  const isStore = state.kind === 'store';
  const isAlmostFull = state.diskFault.type === 'almost-full';
  const almostFull: ActionDef = {
    label: t('Almost full'),
    title: t('Give {name} an almost full disk', { name }),
    icon: 'disk',
    commands: [
      { type: 'disk', node: entity.node, fault: { type: isAlmostFull ? 'none' : 'almost-full' } },
    ],
    unavailable: ifGone,
    ...(isAlmostFull && repairDisk(name)),
  };
  return {
    'disk-slow': disk('slow', t('Slow (context: verb)'), t('Give {name} a slow disk', { name })),
    'disk-almost-full': isStore ? almostFull : null,
    'disk-full': isStore ? disk('full', t('Full'), t('Give {name} a full disk', { name })) : null,
    'disk-stuck': disk('stuck', t('Stuck'), t('Give {name} a stuck disk', { name })),
    'disk-lying': disk('lying', t('Lying'), t('Give {name} a lying disk', { name })),
  };
}

const repairDisk = (name: string) => ({
  ...REPAIR,
  label: t('Repair the disk'),
  title: t('Repair {name}’s disk', { name }),
});

/** Each entry activates a tool, which then asks for the other end of the link. */
function linkEntries({ entity, name }: NodeContext): ActionDefs {
  const toOther = (tool: Tool, label: string, title: string): ActionDef => {
    const { icon, key } = toolKind(tool);
    // Omit the cut tool's shortcut here, because pressing it on a node cuts all of the node's links rather than one.
    const shortcut = tool === 'cut' ? undefined : key;
    const run = () => toggleTool(tool, entity.node);
    return { label, title, icon, shortcut, verbs: [toolVerb(tool)], run };
  };
  return {
    'cut-to': toOther('cut', t('Cut a link to…'), t('Cut a link from {name} to…', { name })),
    'slow-to': toOther('slow', t('Slow a link to…'), t('Slow a link from {name} to…', { name })),
    'lossy-to': toOther(
      'lossy',
      t('Lose messages to…'),
      t('Lose messages from {name} to…', { name }),
    ),
  };
}

function clockEntries(context: NodeContext): ActionDefs {
  const { entity, state, name } = context;
  const { node } = entity;
  const behind = duration(SKEW);
  const gain = duration(10_000);
  return {
    skew: skewEntry(context),
    'clock-behind': {
      label: t('Clock {behind} behind', { behind }),
      title: t('Set {name}’s clock {behind} behind', { name, behind }),
      icon: 'clock',
      commands: [{ type: 'skew', node, offset: -SKEW, ppm: 0 }],
    },
    'clock-drifts': {
      label: t('Clock gains {gain} a second', { gain }),
      title: t('Make {name}’s clock gain {gain} a second', { name, gain }),
      icon: 'clock',
      commands: [{ type: 'skew', node, offset: state.clock.offset, ppm: 10_000 }],
    },
  };
}

const destroyEntry = ({ world, entity: { node }, name, ifGone }: NodeContext): ActionDef => ({
  label: t('Destroy it and its disk'),
  title: t('Destroy {name} and its disk', { name }),
  icon: 'trash',
  commands: [{ type: 'destroy', node }],
  unavailable: ifGone,
  cost: () => costWords(world, 'destroy', node),
});
