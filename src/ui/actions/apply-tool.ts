// Handles clicks on entities (nodes, links, messages and so on) by applying the active tool or selecting the entity. A
// tool is deactivated after one use, unless it is locked or Shift is held.

import type { Command } from '../../sim/command.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { isOnBench } from '../navigation/route.ts';
import { routeNow } from '../navigation/navigate.ts';
import { setPreview, usePreview } from '../state/selection/preview-store.ts';
import { closeSheet, closeSide, closeTune, usePanels } from '../state/selection/panels.ts';
import { isSameEntity, useFormRequest, type FormRequest } from '../state/selection/entities.ts';
import {
  select,
  setViewer,
  useViewer,
  type Entity,
  type Tool,
} from '../state/selection/viewer-store.ts';
import type { Live } from '../state/cluster/live.ts';
import { commandsOf, lossOf, toolTargets } from './tool-commands.ts';
import { actAll } from './tools.ts';

export const NO_TOOL = { tool: null, toolKept: false, toolEnd: null } as const;

/** Activates a tool, or deactivates it if it is already active. `end` presets one end of the target link. */
export function toggleTool(tool: Tool, end: NodeId | null = null): void {
  if (useViewer.getState().tool === tool && end === null) return setViewer(NO_TOOL);
  setViewer({ tool, toolKept: false, toolEnd: end });
  closeSheet();
}

/** Applies the active tool to the target. Returns false if there is no tool, or it does not apply to the target. */
export function applyTool(live: Live, target: Entity, keepsTool = false): boolean {
  const { tool, toolEnd, toolKept } = useViewer.getState();
  if (tool === null) return false;
  if (target.type === 'node' && needsLinkEnd(tool, toolEnd)) {
    if (toolEnd !== null && toolEnd !== target.node) {
      const link: Entity = { type: 'link', from: toolEnd, to: target.node, both: true };
      return applyTool(live, link, keepsTool);
    }
    setViewer({ toolEnd: target.node });
    return true;
  }
  const commands = commandsOf(live.source.world, tool, target);
  if (commands === null) return false;
  const hasCost = target.type === 'node' && lossOf(live.source.world, tool, target.node) !== null;
  const { aim, asksFirst } = usePreview.getState();
  if (asksFirst && !isSameEntity(aim?.entity, target) && hasCost) {
    setPreview({ entity: target, tool });
    return true;
  }
  issueAll(live, commands);
  setPreview(null);
  setViewer(toolKept || keepsTool ? { toolEnd: null } : NO_TOOL);
  return true;
}

/** Checks whether a clicked node should be taken as one end of a link, rather than as the tool's target. */
export function needsLinkEnd(tool: Tool, end: NodeId | null): boolean {
  const targets = toolTargets(tool);
  return targets.includes('link') && (end !== null || !targets.includes('store'));
}

/** Selects an entity. Selecting a message pauses the simulation, so that the message is not delivered meanwhile. */
export function selectEntity({ session, source }: Live, entity: Entity): void {
  if (entity.type === 'message') session.stop();
  // Only stores hold replicas, so selecting a client or PD does not change the focused Region.
  const isClientOrPd = entity.type === 'node' && source.world.nodes[entity.node]?.kind !== 'store';
  if (!isClientOrPd && 'region' in entity && entity.region !== undefined)
    setViewer({ region: entity.region });
  select(entity.type === 'node' ? { type: 'node', node: entity.node } : entity);
}

/** Handles a click on an entity by applying the active tool, or else selecting the entity. */
export function clickEntity(live: Live, entity: Entity, keepsTool = false): void {
  if (applyTool(live, entity, keepsTool)) return;
  // Deactivate the tool, which would otherwise hide the selection.
  if (isOnBench(routeNow())) setViewer(NO_TOOL);
  selectEntity(live, entity);
}

/** Kills a running store, or restarts one that is down. */
export function switchPower(live: Live, node: NodeId): void {
  const isDown = live.source.world.nodes[node]?.status === 'down';
  issueAll(live, [{ type: isDown ? 'restart' : 'kill', node }]);
}

/** Selects a client and opens its request form, optionally prefilled. */
export function openForm(
  client: NodeId,
  verb?: FormRequest['verb'],
  pair?: FormRequest['pair'],
): void {
  setViewer(NO_TOOL);
  select({ type: 'node', node: client });
  useFormRequest.setState({ isWanted: true, verb, pair });
}

/** Handles Esc: deactivates the tool, or else clears the selection, or else returns the side panel to “Now”. */
export function cancel(): void {
  const { tool, selection } = useViewer.getState();
  const { side, isTuneOpen } = usePanels.getState();
  if (tool === 'drop') closeSide('messages');
  if (tool !== null) setViewer(NO_TOOL);
  else if (selection !== null) select(null);
  else if (isTuneOpen && side === 'now') closeTune();
  else closeSide(side);
}

export function issueAll({ session }: Live, commands: readonly Command[]): void {
  void actAll(session, commands);
}
