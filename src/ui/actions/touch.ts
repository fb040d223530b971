// Selecting a thing, and using the tool in hand on it. A tool is put down after one use, unless it is kept or Shift is held.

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

/** Picks a tool up, or puts it down if it is in hand already. `end` is one end of the link that it is meant for. */
export function takeTool(tool: Tool, end: NodeId | null = null): void {
  if (useViewer.getState().tool === tool && end === null) return setViewer(EMPTY_HAND);
  setViewer({ tool, toolKept: false, toolEnd: end });
  closeSheet();
}

/** Uses the tool in hand on the target. It returns false if there is no tool, or the tool does not fit the target. */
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

/** Selects a thing. Time stops for a message, so that it does not arrive meanwhile. */
export function selectThing({ session, source }: Live, thing: Target): void {
  if (thing.type === 'message') session.stop();
  // Only a store has a part in a Region, so a client or PD leaves the focus where it is.
  const isApart = thing.type === 'node' && source.world.nodes[thing.node]?.kind !== 'store';
  if (!isApart && 'region' in thing && thing.region !== undefined)
    setViewer({ region: thing.region });
  select(thing.type === 'node' ? { type: 'node', node: thing.node } : thing);
}

/** What a click on a thing does: it uses the tool in hand, or else selects the thing. */
export function choose(live: Live, thing: Target, keep = false): void {
  if (touch(live, thing, keep)) return;
  // A tool that stayed in hand would hide the selection.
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

/** What Esc does: it puts the tool down, or else clears the selection, or else returns the side panel to Now. */
export function cancel(): void {
  const { tool, selection } = useViewer.getState();
  if (tool === 'drop') closeSide('messages');
  if (tool !== null) setViewer(EMPTY_HAND);
  else if (selection !== null) select(null);
  else closeSide(usePanels.getState().side);
}

/** Gives the commands in order. */
export function give({ session }: Live, commands: readonly Command[]): void {
  void actAll(session, commands);
}
