// Runs a line that the user typed in the palette or at an operator's console.

import { printCommand } from '../../lab/commands/print-command.ts';
import { namesOf } from '../../lab/console/completions.ts';
import { readLine } from '../../lab/console/console.ts';
import { lookAlikeNote } from '../../lab/console/look-alikes.ts';
import { quotesNote } from '../../lab/syntax/curly-quotes.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { World } from '../../projections/state/world.ts';
import { storeNode } from '../../tikv/ids.ts';
import { closeNotice, showNotice } from '../platform/notices.ts';
import { closePalette } from '../state/selection/palette-store.ts';
import { setViewer, type ViewerState } from '../state/selection/viewer-store.ts';
import type { Live } from '../state/cluster/live.ts';
import { runLine, type LineOptions } from './tools.ts';
import { mayAdvise } from '../../projections/topics/wording/advice.ts';

/** A warning about a line has its own topic, so that the command's notice does not replace it. */
const WARNING = 'typed';

export async function runTyped(
  { session, source }: Live,
  line: string,
  options?: LineOptions,
): Promise<RunAnswer> {
  const recovery = mayAdvise('unsafe') ? recoveryIn(line, source.world) : null;
  // Untranslated: this is a console line.
  const lineToRun =
    recovery === null ? line : `${printCommand({ type: 'pd', request: recovery })} --dry-run`;
  const { answer } = await runLine(session, lineToRun, options);
  if (recovery !== null) {
    setViewer({ recovery });
    closePalette();
  }
  closeNotice(WARNING);
  const text = answer.ok ? (quotesNote(line) ?? lookAlikeNote(line, namesOf(source.world))) : null;
  if (text !== null) showNotice({ topic: WARNING, isPassing: true, text });
  return answer;
}

/** The unsafe recovery that a typed line requests, if any. The page shows the data loss and asks for confirmation. */
function recoveryIn(line: string, world: World): ViewerState['recovery'] {
  const read = readLine(line, { nodes: Object.keys(world.nodes), regions: [] });
  const command = read.ok && read.action.type === 'command' ? read.action.command : null;
  if (command?.type !== 'pd' || command.request.type !== 'remove-failed-stores') return null;
  // If a store is still running, let the command fail, because its own error explains the problem best.
  const isRunning = (id: number): boolean =>
    ['up', 'paused'].includes(world.nodes[storeNode(id)]?.status ?? '');
  return command.request.stores.some(isRunning) ? null : command.request;
}
