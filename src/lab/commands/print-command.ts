// The one printer of commands: the line that a button, a menu, a key and the console all leave behind. What it prints,
// the console reads back as the same command. What only hosts report is printed as a remark: nobody can type it.

import type { Command } from '../../sim/command.ts';
import { COMMANDS } from './all.ts';

/** A console line. */
export const printCommand = (command: Command): string => COMMANDS.line(command, null);
