// Builds the prompt that asks the user to choose a target for the active tool, such as “Kill”.

import { t } from '../../../language/translate.ts';
import { nameIn } from '../../../projections/state/format.ts';
import { toolKind, toolTargets } from '../../actions/tool-commands.ts';
import { useViewer, type Tool } from '../../state/selection/viewer-store.ts';
import { useModel } from '../../state/cluster/live.ts';

function promptWords(tool: Tool, end: string | null): string {
  const { word } = toolKind(tool);
  const targets = toolTargets(tool);
  if (end !== null) return t('{word}: choose the other end of the link from {end}.', { word, end });
  if (targets.includes('message')) return t('{word}: choose a message.', { word });
  if (tool === 'cut')
    return t('{word}: choose a node or a link, or cancel and open a store’s Links.', { word });
  if (targets.includes('link')) return t('{word}: choose a link, or its two ends.', { word });
  if (tool === 'campaign' || tool === 'retire') return t('{word}: choose a store.', { word });
  return t('{word}: choose a store, a client or PD.', { word });
}

/** Returns null while no tool is active. */
export function useToolPrompt(): string | null {
  const tool = useViewer((viewer) => viewer.tool);
  const node = useViewer((viewer) => viewer.toolEnd);
  const end = useModel((world) => (node === null ? null : nameIn(world, node)), [node]);
  return tool === null ? null : promptWords(tool, end);
}
