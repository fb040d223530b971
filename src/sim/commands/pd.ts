// Commands for PD. PD itself decides whether to accept one, and its decision is journaled.

import { must } from '../../base/assert.ts';
import { storeNode } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import { tellNode } from '../ask-node.ts';
import { actorProblem, pdProblem } from './refusing.ts';
import type { CommandTable } from './table.ts';

export type AskPd =
  /** Sends a request to PD, as pd-ctl does. */
  { readonly type: 'pd'; readonly request: PdCommand };

export const pd: CommandTable<AskPd> = {
  pd: {
    nodes: () => [],
    lasts: false,
    fault: null,
    refusal: ({ request }, world) => {
      const running =
        request.type === 'remove-failed-stores'
          ? request.stores
              .map(storeNode)
              .find((node) => ['up', 'paused'].includes(world.statuses.get(node) ?? ''))
          : undefined;
      // A store that still runs would go on serving beside the recovered Region.
      if (running !== undefined) return { kind: 'store-still-runs', node: running };
      const heir = request.type === 'transfer-pd-leader' ? request.member : null;
      if (heir !== null && !world.statuses.has(heir)) return { kind: 'no-such-member', node: heir };
      return (
        pdProblem(world, 'answer') ??
        (heir === null ? null : actorProblem(heir, world, 'pd', 'take-over'))
      );
    },
    async carryOut(sim, command) {
      const { request } = command;
      const node = must(sim.pdLeader(), 'the leader of PD');
      await tellNode(sim, command, { node, input: { type: 'pd', request } });
      return null;
    },
  },
};
