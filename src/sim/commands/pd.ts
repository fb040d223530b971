// Commands for PD. Whether PD agrees is its own decision, which is journaled.

import { PD_NODE } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import { tellNode } from '../ask-node.ts';
import { actorProblem } from './refusing.ts';
import type { CommandTable } from './table.ts';

export type AskPd =
  /** PD is asked for something, as pd-ctl asks it. */
  { readonly type: 'pd'; readonly request: PdCommand };

export const pd: CommandTable<AskPd> = {
  pd: {
    nodes: () => [],
    refusal: (_, world) => actorProblem(PD_NODE, world, 'pd', 'answer'),
    async carryOut(sim, command) {
      const { request } = command;
      await tellNode(sim, command, { node: PD_NODE, input: { type: 'pd', request } });
      return null;
    },
  },
};
