// Commands for PD. PD itself decides whether to accept one, and its decision is journaled.

import { must } from '../../base/assert.ts';
import { storeNode } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import { commandNode } from '../ask-node.ts';
import { actorProblem, pdProblem } from './validation.ts';
import type { CommandTable } from './table.ts';

export type PdRequestCommand =
  /** Sends a request to PD, as pd-ctl does. */
  { readonly type: 'pd'; readonly request: PdCommand };

export const pdCommands: CommandTable<PdRequestCommand> = {
  pd: {
    nodes: () => [],
    lasts: false,
    fault: null,
    refusal: ({ request }, world) => {
      if (request.type === 'remove-failed-stores') {
        // Reject unsafe recovery while a "failed" store runs, since it would keep serving beside the recovered Region.
        const running = request.stores
          .map(storeNode)
          .find((node) => ['up', 'paused'].includes(world.statuses.get(node) ?? ''));
        if (running !== undefined) return { kind: 'store-still-runs', node: running };
      }
      if (request.type !== 'transfer-pd-leader' || request.member === null)
        return pdProblem(world, 'answer');
      const { member } = request;
      if (!world.statuses.has(member)) return { kind: 'no-such-member', node: member };
      return pdProblem(world, 'answer') ?? actorProblem(member, world, 'pd', 'take-over');
    },
    async carryOut(sim, command) {
      const { request } = command;
      const node = must(sim.pdLeader(), 'the leader of PD');
      return commandNode(sim, command, { node, input: { type: 'pd', request } });
    },
  },
};
