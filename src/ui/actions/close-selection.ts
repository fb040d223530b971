// After a command, the selection gives the side panel back, so that the headline and the story show what came of it.

import type { Command } from '../../sim/command.ts';
import { isPhoneNow } from '../components/use-size.ts';
import { closeSheet } from '../state/selection/panels.ts';
import { select, useViewer, type Selection } from '../state/selection/viewer-store.ts';

/** A message that is held or delayed is still there to release or deliver. */
const goesOn = ({ type, isInList }: Selection, command: Command): boolean =>
  isInList === true ||
  (type === 'message' && ['hold', 'hold-kind', 'delay'].includes(command.type));

function isStillSelected(before: Selection): boolean {
  const now = useViewer.getState().selection;
  // A sample key is selected again when the command's setup changes its kind.
  return now === before || (now?.type === 'key' && before.type === 'key' && now.key === before.key);
}

/** Call the result once the command is accepted. Whatever was selected meanwhile stays. */
export function selectionCloser(): (command: Command) => void {
  const { selection } = useViewer.getState();
  return (command) => {
    if (selection === null || !isStillSelected(selection)) return;
    if (goesOn(selection, command)) return;
    select(null);
    if (isPhoneNow()) closeSheet();
  };
}
