// Invariants R5, R10, S8: what state machines do with the log.

import { called, judgeOf, type Judge } from './judge.ts';
import { onDisk } from './commits.ts';

/** The past counts: an entry that is applied again after a restart is compared as well. */
export const stateMachineSafety = (): Judge =>
  judgeOf({
    id: 'inv:R5',
    name: 'state-machine-safety',
    reads: ['raftstore/applied'],
    find({ event, id }, past) {
      const { region, index, term, digest } = event;
      const first = past.region(region)?.applied.at(index);
      if (first === undefined || (first.term === term && first.digest === digest)) return null;
      const other = called(first.by.node);
      return {
        text: `${called(id.node)} applied entry ${index} of term ${term}, but ${other} applied a different one of term ${first.term} there.`,
        facts: { region, index, node: id.node, term, first: first.by.node, firstTerm: first.term },
        witnesses: [first.by],
      };
    },
  });

/** A leader may apply what a majority has before its own disk has it, and may lose its power then. */
export const appliedBound = (): Judge =>
  judgeOf({
    id: 'inv:R10',
    name: 'applied-bound',
    reads: ['raftstore/applied', 'raftstore/peer-started'],
    find({ event, id }, past) {
      if (event.type === 'raftstore/peer-started') {
        const { region, applied, commit } = event;
        // By its id: a removed peer starts again if its tombstone never reached the disk.
        const before = past.region(region.id)?.byId.get(event.peer);
        if (applied <= Math.max(commit, before?.appliedFirst ?? 0)) return null;
        return {
          text: `${called(id.node)} started with entry ${applied} applied, but knows only entries up to ${commit} as committed.`,
          facts: { node: id.node, region: region.id, applied, committed: commit },
          witnesses: [],
        };
      }
      const { region, index, term, digest } = event;
      const peer = past.peer(region, id.node);
      if (peer === undefined) return null;
      const { committed } = peer;
      const facts = { node: id.node, region, index, committed, onDisk: peer.disk.last };
      if (index > committed)
        return {
          text: `${called(id.node)} applied entry ${index}, but knows only entries up to ${committed} as committed.`,
          facts,
          witnesses: [peer.log.at(index)?.by],
        };
      // What it took from its own log as the leader may be applied later: nobody can have replaced it.
      if (peer.ledTerm === term || onDisk(peer, { index, term, digest, by: id })) return null;
      return {
        text: `${called(id.node)} applied entry ${index} of term ${term}, which is not on its disk.`,
        facts,
        witnesses: [peer.log.at(index)?.by],
      };
    },
  });

export const replicaAgreement = (): Judge =>
  judgeOf({
    id: 'inv:S8',
    name: 'replica-agreement',
    reads: ['raftstore/applied', 'raftstore/snapshot-installed'],
    find({ event, id }, past) {
      const { region, index, state } = event;
      const first = past.region(region)?.applied.at(index);
      if (first === undefined || first.state === state) return null;
      return {
        text: `${called(id.node)} and ${called(first.by.node)} both applied entry ${index} of Region ${region}, but have different data.`,
        facts: { region, index, nodes: [id.node, first.by.node], states: [state, first.state] },
        witnesses: [first.by],
      };
    },
  });
