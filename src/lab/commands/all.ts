// Combines the command families into the schema and console-line printer for all commands.

import { t } from '../../language/translate.ts';
import type { Command } from '../../sim/command.ts';
import { clients } from './clients.ts';
import { network } from './network.ts';
import { nodes } from './nodes.ts';
import { outside } from './outside.ts';
import { pd } from './pd.ts';
import { raft } from './raft.ts';
import { settings } from './settings.ts';
import { unionSpec } from './table.ts';

export const COMMANDS = unionSpec<Command>(
  { ...nodes, ...network, ...raft, ...pd, ...clients, ...outside, ...settings },
  () => t('is not a command that this version of Loom knows'),
);
