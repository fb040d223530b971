#!/usr/bin/env node
// The `loom` command of the installed package.

import '../scripts/closed-pipe.mjs';
import { runLoom, SUBCOMMANDS } from './subcommands.ts';

await runLoom(SUBCOMMANDS);
