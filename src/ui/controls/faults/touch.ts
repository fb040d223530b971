// Picking a tool up, pointing it at something, putting it down. It stays in hand while it is kept there, or while Shift is
// held at the touch.

import type { Command } from '../../../sim/command.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Live } from '../../world/live.ts';
import { actAll } from '../../actions/tools.ts';
import { select, setViewer, useViewer, type Target, type Tool } from '../../viewer/viewer-store.ts';
import { useAim } from './aim.ts';
import { commandsOf, cutCommands, lossOf } from './tool-work.ts';
import { closeSheet } from '../../viewer/panels.ts';

export const EMPTY_HAND = { tool: null, toolKept: false, toolEnd: null } as const;

/** A tool key or button: acts on the chosen thing at once, else picks the tool up, or puts it down again. */
export function takeTool({ session, source }: Live, tool: Tool): void {
  const { selection, tool: inHand } = useViewer.getState();
  if (inHand === tool) return setViewer(EMPTY_HAND);
  const chosen: Target | null =
    selection?.type === 'node' || selection?.type === 'message' ? selection : null;
  const commands = chosen === null ? null : commandsOf(source.world, tool, chosen);
  if (commands !== null) {
    void actAll(session, commands);
    return setViewer(EMPTY_HAND);
  }
  setViewer({ ...EMPTY_HAND, tool });
  closeSheet();
}

/** Points the tool in hand at the target; false: there is none, or it cannot be pointed there. */
export function touch(live: Live, target: Target, keep = false): boolean {
  const { tool } = useViewer.getState();
  const asks = useAim.getState().asksFirst && tool !== null && target.type === 'node';
  if (!asks || lossOf(live.source.world, tool, target.node) === null)
    return applyTool(live, target, keep);
  useAim.setState({ store: target.node });
  return true;
}

/** The same without asking first. */
export function applyTool({ session, source }: Live, target: Target, keep = false): boolean {
  const { tool, toolKept } = useViewer.getState();
  if (tool === null) return false;
  const commands = commandsOf(source.world, tool, target);
  if (commands === null) return false;
  void actAll(session, commands);
  useAim.setState({ store: null });
  setViewer(toolKept || keep ? { toolEnd: null } : EMPTY_HAND);
  return true;
}

/** A store by its number: chosen, or pointed at. A tool for links wants two of them. */
export function pointAtNumber(live: Live, node: NodeId): void {
  const { tool, toolEnd } = useViewer.getState();
  if (tool === null || tool === 'drop') return select({ type: 'node', node });
  if (touch(live, { type: 'node', node })) return;
  if (toolEnd === null || toolEnd === node) return setViewer({ toolEnd: node });
  touch(live, { type: 'link', from: toolEnd, to: node, both: true });
}

/** Chooses a message; time stands still, so that it does not arrive meanwhile. */
export function chooseMessage({ session }: Live, id: string): void {
  session.stop();
  setViewer({ selection: { type: 'message', id }, panelOpen: true });
}

/** A touch of one direction of a link: the work of the tool in hand, else it is cut, or mended. With Shift both ways. */
export function touchLink(
  live: Live,
  { from, to }: { readonly from: NodeId; readonly to: NodeId },
  both: boolean,
): void {
  const target = { type: 'link', from, to, both } as const;
  if (!touch(live, target, both)) give(live, cutCommands(live.source.world, target));
}

/** Gives the commands in order. */
export function give({ session }: Live, commands: readonly Command[]): void {
  void actAll(session, commands);
}
