// Follows the filters that hold back messages as soon as they are sent.

import type { Command } from '../../../sim/command.ts';
import { sameHold, type HoldFilter } from '../../../sim/network.ts';
import type { NodeId } from '../../../tikv/ids.ts';

/** Returns `holds` itself if the command is about something else. */
export function holdsAfter(holds: readonly HoldFilter[], command: Command): readonly HoldFilter[] {
  if (command.type === 'release' && command.message === null) return [];
  if (command.type !== 'hold-kind' && command.type !== 'release-kind') return holds;
  const { type, ...rule } = command;
  const others = holds.filter((each) => !sameHold(each, rule));
  return type === 'hold-kind' ? [...others, rule] : others;
}

/** Whether the filter holds back a candidate's request to a voter, or the voter's answer. */
export function holdsVote(hold: HoldFilter, candidate: NodeId, voter: NodeId): boolean {
  const holds = (kind: string, from: NodeId, to: NodeId): boolean =>
    (hold.kind ?? kind) === kind && (hold.from ?? from) === from && (hold.to ?? to) === to;
  return (
    holds('MsgRequestVote', candidate, voter) || holds('MsgRequestVoteResponse', voter, candidate)
  );
}
