// Clears the selection after a command, so that the side panel goes back to narrating what the command caused.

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
  // Compare keys by name, because converting a sample key between raw and transactional replaces the selection object.
  return now === before || (now?.type === 'key' && before.type === 'key' && now.key === before.key);
}

/** Returns a function that clears the selection once a command is accepted, unless the user has selected something else. */
export function selectionCloser(): (command: Command) => void {
  const { selection } = useViewer.getState();
  return (command) => {
    if (selection === null || !isStillSelected(selection)) return;
    if (staysSelected(selection, command)) return;
    select(null);
    if (isPhoneNow()) closeSheet();
  };
}
