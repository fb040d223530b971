// Prints any command as a console line that parses back to the same command, whether it came from a button, a menu, a key
// or the console. Failures reported by a node's host cannot be typed, so they are printed as comments.

import type { Command } from '../../sim/command.ts';
import { COMMANDS } from './all.ts';

export const printCommand = (command: Command): string => COMMANDS.line(command, null);
