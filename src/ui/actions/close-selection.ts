// Clears the selection after a command, so that the side panel shows the command's result in the headline and story.

import type { Command } from '../../sim/command.ts';
import { isPhoneNow } from '../components/use-size.ts';
import { closeSheet } from '../state/selection/panels.ts';
import { select, useViewer, type Selection } from '../state/selection/viewer-store.ts';

/** A held or delayed message stays selected, so that it can be released or delivered. */
const staysSelected = ({ type, isInList }: Selection, command: Command): boolean =>
  isInList === true ||
  (type === 'message' && ['hold', 'hold-kind', 'delay'].includes(command.type));

function isStillSelected(before: Selection): boolean {
  const now = useViewer.getState().selection;
  // A sample key is selected again when the command's setup changes its kind.
  return now === before || (now?.type === 'key' && before.type === 'key' && now.key === before.key);
}

/** Returns a function to call once the command is accepted. It keeps anything that was selected in the meantime. */
export function selectionCloser(): (command: Command) => void {
  const { selection } = useViewer.getState();
  return (command) => {
    if (selection === null || !isStillSelected(selection)) return;
    if (staysSelected(selection, command)) return;
    select(null);
    if (isPhoneNow()) closeSheet();
  };
}
