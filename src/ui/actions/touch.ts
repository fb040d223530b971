// Handles clicks on entities by applying the active tool or selecting the entity. A tool is deactivated after one use,
// unless it is locked or Shift is held.

import type { Command } from '../../sim/command.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { isOnBench } from '../navigation/route.ts';
import { routeNow } from '../navigation/navigate.ts';
import { aimAt, useAim } from '../state/selection/aim-store.ts';
import { closeSheet, closeSide, usePanels } from '../state/selection/panels.ts';
import { isSameThing, useFormWanted, type FormWanted } from '../state/selection/things.ts';
import {
  select,
  setViewer,
  useViewer,
  type Target,
  type Tool,
} from '../state/selection/viewer-store.ts';
import type { Live } from '../state/cluster/live.ts';
import { commandsOf, lossOf, toolTargets } from './tool-work.ts';
import { actAll } from './tools.ts';

export const EMPTY_HAND = { tool: null, toolKept: false, toolEnd: null } as const;

/** Activates a tool, or deactivates it if it is already active. `end` presets one end of the target link. */
export function takeTool(tool: Tool, end: NodeId | null = null): void {
  if (useViewer.getState().tool === tool && end === null) return setViewer(EMPTY_HAND);
  setViewer({ tool, toolKept: false, toolEnd: end });
  closeSheet();
}

/** Applies the active tool to the target. Returns false if there is no tool, or it does not apply to the target. */
export function touch(live: Live, target: Target, keep = false): boolean {
  const { tool, toolEnd, toolKept } = useViewer.getState();
  if (tool === null) return false;
  if (target.type === 'node' && wantsEnd(tool, toolEnd)) {
    if (toolEnd !== null && toolEnd !== target.node)
      return touch(live, { type: 'link', from: toolEnd, to: target.node, both: true }, keep);
    setViewer({ toolEnd: target.node });
    return true;
  }
  const commands = commandsOf(live.source.world, tool, target);
  if (commands === null) return false;
  const hasCost = target.type === 'node' && lossOf(live.source.world, tool, target.node) !== null;
  const { aim, asksFirst } = useAim.getState();
  if (asksFirst && !isSameThing(aim?.thing, target) && hasCost) {
    aimAt({ thing: target, tool });
    return true;
  }
  give(live, commands);
  aimAt(null);
  setViewer(toolKept || keep ? { toolEnd: null } : EMPTY_HAND);
  return true;
}

/** Whether a node counts as one end of a link, and not as the target itself. */
export function wantsEnd(tool: Tool, end: NodeId | null): boolean {
  const targets = toolTargets(tool);
  return targets.includes('link') && (end !== null || !targets.includes('store'));
}

/** Selects an entity. Selecting a message stops time, so that it does not arrive while selected. */
export function selectThing({ session, source }: Live, thing: Target): void {
  if (thing.type === 'message') session.stop();
  // Only stores hold replicas, so selecting a client or PD does not change the Region in focus.
  const isApart = thing.type === 'node' && source.world.nodes[thing.node]?.kind !== 'store';
  if (!isApart && 'region' in thing && thing.region !== undefined)
    setViewer({ region: thing.region });
  select(thing.type === 'node' ? { type: 'node', node: thing.node } : thing);
}

/** Handles a click on an entity by applying the active tool, or else selecting the entity. */
export function choose(live: Live, thing: Target, keep = false): void {
  if (touch(live, thing, keep)) return;
  // An active tool would hide the selection.
  if (isOnBench(routeNow())) setViewer(EMPTY_HAND);
  selectThing(live, thing);
}

export function openForm(
  client: NodeId,
  verb?: FormWanted['verb'],
  pair?: FormWanted['pair'],
): void {
  setViewer(EMPTY_HAND);
  select({ type: 'node', node: client });
  useFormWanted.setState({ isWanted: true, verb, pair });
}

/** Handles Esc: deactivates the tool, or else clears the selection, or else returns the side panel to Now. */
export function cancel(): void {
  const { tool, selection } = useViewer.getState();
  if (tool === 'drop') closeSide('messages');
  if (tool !== null) setViewer(EMPTY_HAND);
  else if (selection !== null) select(null);
  else closeSide(usePanels.getState().side);
}

/** Issues the commands in order. */
export function give({ session }: Live, commands: readonly Command[]): void {
  void actAll(session, commands);
}
