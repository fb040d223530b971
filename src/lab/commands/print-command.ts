// Prints a command as a console line, whether it came from a button, a menu, a key or the console. The console reads
// that line back as the same command. A host's report is printed as a comment, because it cannot be typed.

import type { Command } from '../../sim/command.ts';
import { COMMANDS } from './all.ts';

/** A console line. */
export const printCommand = (command: Command): string => COMMANDS.line(command, null);
