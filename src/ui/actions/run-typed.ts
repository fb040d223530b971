// Runs a line that the visitor typed, in the palette or at an operator's console.

import { printCommand } from '../../lab/commands/print-command.ts';
import { readLine } from '../../lab/console/console.ts';
import { quotesNote } from '../../lab/syntax/curly-quotes.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { World } from '../../projections/state/world.ts';
import { storeNode } from '../../tikv/ids.ts';
import { showNotice } from '../platform/notices.ts';
import { closePalette } from '../viewer/palette-store.ts';
import { setViewer, type ViewerState } from '../viewer/viewer-store.ts';
import type { Live } from '../world/live.ts';
import { runLine } from './tools.ts';

export async function runTyped({ session, source }: Live, line: string): Promise<RunAnswer> {
  const recovery = recoveryIn(line, source.world);
  // Untranslated: This is a console line.
  const asked =
    recovery === null ? line : `${printCommand({ type: 'pd', request: recovery })} --dry-run`;
  const { answer } = await runLine(session, asked);
  if (recovery !== null) {
    setViewer({ recovery });
    closePalette();
  }
  const curly = answer.ok ? quotesNote(line) : null;
  if (curly !== null) showNotice({ topic: 'quotes', text: curly });
  return answer;
}

/** A typed recovery does not start at once: the page first shows what it will lose, and asks. */
function recoveryIn(line: string, world: World): ViewerState['recovery'] {
  const read = readLine(line, { nodes: Object.keys(world.nodes), regions: [] });
  const command = read.ok && read.action.type === 'command' ? read.action.command : null;
  if (command?.type !== 'pd' || command.request.type !== 'remove-failed-stores') return null;
  // The command's own refusal says best what is wrong with a store that still runs.
  const isRunning = (id: number): boolean =>
    ['up', 'paused'].includes(world.nodes[storeNode(id)]?.status ?? '');
  return command.request.stores.some(isRunning) ? null : command.request;
}
