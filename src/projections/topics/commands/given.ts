// Captures the few facts from the world that a command's line in the event list needs, so that it can be written later.

import { equalPlain } from '../../../base/plain.ts';
import type { Command } from '../../../sim/command.ts';
import { PD_NODE, type NodeId } from '../../../tikv/ids.ts';
import { pdNode } from '../cluster/pd-group.ts';
import { leaderOf } from '../cluster/questions.ts';
import { isLinkRepair } from '../network/link.ts';
import type { GivenCommand, Standing } from '../../state/acts.ts';
import { flightSentBy } from '../../state/flights.ts';
import { LONE_PD, type WithPds } from '../../state/format.ts';
import type { FaultMark, Timeline } from '../../state/timeline.ts';
import type { World } from '../../state/world.ts';
import { isUnseen, type Marked } from '../../../sim/mark.ts';
import { actorSubject, type Voice } from '../wording/voice.ts';
import { faultOf } from '../../../sim/commands/all.ts';
import { soleTargetOf } from '../../../sim/commands/fault.ts';

/** For callers that no longer have the world from when the command was issued. */
export const givenAlone = (command: Command, { settings }: WithPds = LONE_PD): GivenCommand => ({
  command,
  settings: { 'pd.members': settings['pd.members'] ?? 1 },
  pd: PD_NODE,
  standing: null,
  flight: null,
});

/** The parts of a world that `givenEarlier` reads. */
export type LaterWorld = WithPds & { readonly timeline: Pick<Timeline, 'faults'> };

/** For callers that have a later world, whose timeline records whether the command repaired links. */
export function givenEarlier(
  world: LaterWorld,
  { at, command }: Pick<FaultMark, 'at' | 'command'>,
): GivenCommand {
  const restoresLinks = world.timeline.faults.some(
    (mark) => mark.restoresLinks && mark.at === at && equalPlain(mark.command, command),
  );
  return { ...givenAlone(command, world), ...(restoresLinks && { restoresLinks }) };
}

/** Flags the command as issued by Loom if its mark says so. */
export const withMark = (given: GivenCommand, { mark }: Marked): GivenCommand =>
  isUnseen({ mark }) ? { ...given, isSetup: true } : given;

/** Names who issued the command, for the start of a sentence. */
// Untranslated: this is a name.
export const giverOf = (given: GivenCommand, { actor }: Voice): string =>
  given.isSetup ? 'Loom' : actorSubject(actor);

/** `world` is as it was before the command. */
export function givenIn(world: World, command: Command): GivenCommand {
  const fault = faultOf(command);
  const stops = fault?.does === 'break' && (fault.kind === 'power' || fault.kind === 'pause');
  const node = stops ? soleTargetOf(fault) : null;
  return {
    ...givenAlone(command, world),
    pd: pdNode(world),
    standing: node === null ? null : standingOf(world, node),
    flight: flightNamedBy(world, command),
    ...(isLinkRepair(world, command) && { restoresLinks: true }),
  };
}

function standingOf(world: World, node: NodeId): Standing | null {
  const replicas = Object.values(world.replicas[node] ?? {});
  const leader = replicas.find((replica) => leaderOf(world, replica.region) === replica);
  if (leader !== undefined) return { type: 'leader', term: leader.term };
  if (world.pd.group.leader === node) return { type: 'pd-leader' };
  if (world.nodes[node]?.status === 'paused') return { type: 'paused' };
  return replicas.some(({ campaign }) => campaign !== null) ? { type: 'candidate' } : null;
}

function flightNamedBy(world: World, command: Command): GivenCommand['flight'] {
  if (command.type === 'outside' || !('message' in command) || command.message === null)
    return null;
  const flight = flightSentBy(world, command.message);
  return flight === undefined
    ? null
    : { from: flight.from, to: flight.to, message: flight.message };
}
