#!/usr/bin/env node
// The entry point of the installed package's `loom` command.

import '../scripts/closed-pipe.mjs';
import { runLoom, SUBCOMMANDS } from './subcommands.ts';

await runLoom(SUBCOMMANDS);
