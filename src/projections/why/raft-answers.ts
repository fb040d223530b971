// Why a store is leader or follower, why it voted as it did, and why an entry is committed or not.

import type { JournalRecord } from '../../sim/record.ts';
import { storeNode, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { peerName } from '../facts/region.ts';
import { votersFor } from '../facts/vote.ts';
import { entryAt } from '../state/log-window.ts';
import { isAlive, leaderOf, membersIn, replicasOf } from '../facts/questions.ts';
import { majoritiesOf, membersOf } from '../state/membership.ts';
import type { Replica } from '../state/raft.ts';
import { linkKey } from '../state/world.ts';
import { commitMoment } from '../words/commit-step-words.ts';
import { clock, duration, nodeName, nodeNames, plural } from '../state/format.ts';
import { neededWords } from '../words/quorum-words.ts';
import { isDecision } from './entries.ts';
import { regionAt } from './majority.ts';
import { forceOrder } from './recovery.ts';
import { decisive, newest, plainly, reason, type Asked, type Reason } from './reason.ts';

export function whyStore(
  asked: Asked,
  { store, region }: { readonly store: NodeId; readonly region: RegionId },
): Reason[] {
  const { world } = asked;
  const node = world.nodes[store];
  const me = nodeName(store);
  if (node === undefined) return [plainly(`There is no store ${me}.`)];
  if (node.status !== 'up') return [notUp(asked, store)];
  const replica = world.replicas[store]?.[region];
  if (replica === undefined) return [plainly(`${me} has no replica of Region ${region}.`)];
  return [roleOf(asked, replica), ...refusals(asked, replica)];
}

/** Of any node. */
export function notUp(asked: Asked, store: NodeId): Reason {
  const me = nodeName(store);
  const status = asked.world.nodes[store]?.status ?? 'down';
  if (status === 'paused') {
    const [paused] = newest(asked, 'node/paused', { store });
    return paused === undefined
      ? plainly(`${me} is paused.`)
      : reason(
          `${me} was paused at ${clock(paused.at)}, and handles nothing until you resume it`,
          paused,
        );
  }
  const [gone] = newest(asked, status === 'destroyed' ? 'node/destroyed' : 'node/killed', {
    store,
  });
  const how =
    status === 'destroyed'
      ? 'lost its power and its disk'
      : gone?.event.type === 'node/killed' && gone.event.why !== 'command'
        ? 'lost its power when this cluster was closed'
        : `was killed${stepOf(asked, store, gone)}`;
  return gone === undefined
    ? plainly(`${me} is down.`)
    : reason(`${me} ${how} at ${clock(gone.at)}`, gone);
}

/** `, with every key locked, …`: where a client was killed at a step of its commit. */
function stepOf(asked: Asked, node: NodeId, death: JournalRecord | undefined): string {
  const [met] = newest(asked, 'client/trap-met', { store: node });
  return met === undefined || death?.cause?.n !== met.id.n
    ? ''
    : ` ${commitMoment(met.event.step)},`;
}

function roleOf(asked: Asked, replica: Replica): Reason {
  const { store, region, role, term } = replica;
  const me = nodeName(store);
  if (role === 'leader') return leads(asked, replica);
  if (role !== 'follower') return campaigns(asked, replica);
  const leader = leaderOf(asked.world, region);
  if (replica.leader !== null && replica.leader === leader?.store) {
    const heard =
      replica.heardAt === null
        ? ''
        : ` It last heard from it ${duration(asked.world.at - replica.heardAt)} ago.`;
    const sleeps = replica.sleep.asleep ? ' The Region is idle, so it hibernates.' : '';
    return plainly(
      `${me} is a follower of ${nodeName(leader.store)}, the leader of term ${term}.${heard}${sleeps}`,
    );
  }
  if (
    replica.described?.peers.some(({ id, role: its }) => id === replica.peer && its === 'Learner')
  )
    return plainly(
      `${me} is a learner that hears from no leader, and a learner cannot start an election.`,
    );
  const [refused] = newest(asked, 'raft/campaign-refused', { store, region });
  if (refused !== undefined && refused.event.term === term)
    return reason(`${me} cannot start an election`, refused, refused.event.verdict);
  const left =
    replica.timer === null || replica.sleep.asleep ? null : replica.timer.endsAt - asked.world.at;
  const wait = left === null || left < 0 ? '' : ` It will ask for votes in ${duration(left)}.`;
  return plainly(`${me} has heard from no leader in term ${term}.${wait}`);
}

function leads(asked: Asked, replica: Replica): Reason {
  const { store, region, term } = replica;
  const me = nodeName(store);
  const won = newest(asked, 'raft/became-leader', { store, region }).find(
    ({ event }) => event.term === term,
  );
  const votes = newest(asked, 'raft/vote-received', { store, region }).filter(
    ({ n, event }) =>
      event.term === term &&
      !event.pre &&
      event.granted &&
      event.from !== replica.peer &&
      n < (won?.n ?? 0),
  );
  const newer = leaderOf(asked.world, region);
  const old =
    newer !== null && newer.store !== store
      ? ` ${nodeName(newer.store)} is already the leader of term ${newer.term}, but ${me} does not know it yet.`
      : '';
  const yes = votes.length + 1;
  if (won === undefined) return plainly(`${me} is the leader of term ${term}.${old}`);
  // The members may have changed since the election.
  const then = regionAt(asked, replica, won.at);
  const needed = neededWords(majoritiesOf(then === undefined ? replica.members : membersOf(then)));
  const how =
    replica.forcedTerm === term
      ? 'an unsafe recovery made it lead without a majority, and it serves no requests until that is over'
      : `it got ${yes === 1 ? '1 vote, its own' : `${yes} votes, its own included`}, and needed ${needed}`;
  const { sentence, ...from } = reason(
    `${me} has been the leader of term ${term} since ${clock(won.at)}: ${how}`,
    won,
  );
  return { ...from, sentence: `${sentence}${old}` };
}

function campaigns(asked: Asked, { store, region, campaign, term }: Replica): Reason {
  const me = nodeName(store);
  if (campaign === null) return plainly(`${me} is asking for votes in term ${term}.`);
  const of = (answer: string) =>
    campaign.votes.filter((vote) => vote.answer === answer).map((vote) => vote.store);
  const yes = votersFor(campaign).length;
  const order =
    campaign.kind === 'vote' ? forceOrder(asked, { store, region }, asked.world.at) : null;
  const failed = order?.event.failed.map(storeNode) ?? [];
  const silent = of('coming')
    .filter((other) => !failed.includes(other))
    .map((other) => `${nodeName(other)} ${silence(asked, store, other)}`);
  const no = newest(asked, 'raft/voted', { region }).find(
    ({ id, event }) =>
      !event.granted && of('refused').includes(id.node) && event.term === campaign.term,
  );
  const what = campaign.kind === 'pre-vote' ? 'pre-vote' : 'vote';
  const needs =
    order === null
      ? neededWords(campaign.majorities)
      : 'that of every surviving voter, because an unsafe recovery told it to lead';
  const head = `${me} is asking for ${what}s for term ${campaign.term}. It has ${plural(yes, what)} and needs ${needs}`;
  if (no !== undefined)
    return reason(
      `${head}; ${nodeName(no.id.node)} refused`,
      no,
      decisive(no.event.verdicts, false),
    );
  return plainly(`${head}${silent.length === 0 ? '' : `; ${silent.join(', ')}`}.`);
}

function silence({ world }: Asked, from: NodeId, to: NodeId): string {
  if (!isAlive(world, to)) return 'is down';
  if (world.nodes[to]?.status === 'paused') return 'is paused';
  if (world.links[linkKey(from, to)]?.cut === true) return 'is behind a cut link';
  if (world.links[linkKey(to, from)]?.cut === true) return 'cannot answer, because its link is cut';
  return world.nodes[to]?.diskFault.type === 'stuck' ? 'has a hung disk' : 'has not answered yet';
}

/** What rules refused to this store lately, the newest of each kind. */
function refusals(asked: Asked, { store, region, term }: Replica): Reason[] {
  const me = nodeName(store);
  const where = { store, region };
  const found: (Reason | false | undefined)[] = [];
  const [held] = newest(asked, 'raft/commit-held', where);
  found.push(
    held && reason(`${me} could not commit entry ${held.event.index}`, held, held.event.verdict),
  );
  const [append] = newest(asked, 'raft/append-rejected', where);
  found.push(
    append &&
      reason(`${me} rejected entries after ${append.event.index}`, append, append.event.verdict),
  );
  const [vote] = newest(asked, 'raft/voted', where);
  if (vote?.event.granted === false) {
    const who = peerName(asked.world, region, vote.event.candidate);
    const what = `${me} refused to vote for ${who} in term ${vote.event.term}`;
    found.push(reason(what, vote, decisive(vote.event.verdicts, false)));
  }
  const [conf] = newest(asked, 'raft/conf-change-refused', where);
  found.push(
    conf !== undefined &&
      conf.event.index >= 0 &&
      reason(`${me} rejected a membership change`, conf, conf.event.verdict),
  );
  const [stale] = newest(asked, 'raft/stale-ignored', where);
  if (stale?.event.term === term) {
    const { message, messageTerm } = stale.event;
    const what = `${me} ignored a ${message} from term ${messageTerm}`;
    found.push(reason(`${what}, because the term is now ${term}`, stale));
  }
  return found
    .filter((each) => each !== undefined && each !== false)
    .toSorted((a, b) => (b.record?.n ?? 0) - (a.record?.n ?? 0))
    .slice(0, 2);
}

/** The last time that this store was asked for its vote. */
export function whyVote(
  asked: Asked,
  { store, region }: { readonly store: NodeId; readonly region: RegionId },
): Reason[] {
  const me = nodeName(store);
  const [voted] = newest(asked, 'raft/voted', { store, region });
  const [ignored] = newest(asked, 'raft/vote-ignored', { store, region });
  if (ignored !== undefined && ignored.n > (voted?.n ?? -1)) {
    const { candidate, term, verdict } = ignored.event;
    return [
      reason(
        `${me} ignored ${peerName(asked.world, region, candidate)}’s vote request for term ${term}`,
        ignored,
        verdict,
      ),
    ];
  }
  if (voted === undefined)
    return [plainly(`No store has asked ${me} for its vote in Region ${region}.`)];
  const { candidate, term, pre, granted, verdicts } = voted.event;
  const what = pre ? 'granted a pre-vote to' : 'voted for';
  const who = peerName(asked.world, region, candidate);
  return [
    granted
      ? reason(`${me} ${what} ${who} in term ${term}`, voted, decisive(verdicts, true))
      : reason(
          `${me} refused ${pre ? `${who} a pre-vote` : `to vote for ${who}`} in term ${term}`,
          voted,
          decisive(verdicts, false),
        ),
  ];
}

export function whyEntry(
  asked: Asked,
  { index, region }: { readonly index: number; readonly region: RegionId },
): Reason[] {
  const { world } = asked;
  const leader = leaderOf(world, region);
  const best = leader ?? replicasOf(world, region).toSorted((a, b) => b.commit - a.commit)[0];
  if (best === undefined) return [plainly(`No store has a replica of Region ${region}.`)];
  const { log } = best;
  const cut = newest(asked, 'raft/truncated', { region }).find(({ event }) => event.from <= index);
  if (index > log.lastIndex) {
    const gone = `${cut === undefined ? 'A store' : nodeName(cut.id.node)} deleted entry ${index}: it was not committed, and it conflicted with the leader’s log`;
    return cut === undefined
      ? [
          plainly(
            `There is no entry ${index}: ${nodeName(best.store)}’s log ends at ${log.lastIndex}.`,
          ),
        ]
      : [reason(gone, cut)];
  }
  if (index < log.firstIndex)
    return [
      plainly(
        `Entry ${index} is committed and applied. ${nodeName(best.store)} has compacted its log up to entry ${log.firstIndex - 1}.`,
      ),
    ];
  const committed = Math.max(0, ...replicasOf(world, region).map(({ commit }) => commit)) >= index;
  return committed ? [isCommitted(asked, region, index)] : [notCommitted(asked, best, index)];
}

function isCommitted(asked: Asked, region: RegionId, index: number): Reason {
  const moved = newest(asked, 'raft/committed', { region })
    .toReversed()
    .find(({ event }) => isDecision(event) && event.index >= index);
  if (moved === undefined)
    return plainly(`Entry ${index} is committed. Its records are too old to be kept.`);
  const { event, id } = moved;
  const along = event.index === index ? '' : `, along with everything up to entry ${event.index}`;
  return reason(
    `${nodeName(id.node)} committed entry ${index} at ${clock(moved.at)} in term ${event.term}${event.by === 'force' ? ' by force, for an unsafe recovery' : ''}${along}`,
    moved,
    event.verdicts.find(({ rule }) => rule === 'raft/commit-quorum') ??
      decisive(event.verdicts, true),
  );
}

function notCommitted(asked: Asked, best: Replica, index: number): Reason {
  const { world } = asked;
  const { region, store } = best;
  const term = entryAt(best.log, index)?.term ?? 0;
  const held = newest(asked, 'raft/commit-held', { store, region }).find(
    ({ event }) => event.index >= index,
  );
  if (held !== undefined && best.role === 'leader')
    return reason(
      `Entry ${index} is not committed, although a majority has it`,
      held,
      held.event.verdict,
    );
  const holders = replicasOf(world, region).filter(
    (replica) => replica.persistedIndex >= index && entryAt(replica.log, index)?.term === term,
  );
  const needed = neededWords(majoritiesOf(membersIn(world, region)));
  const where =
    holders.length === 0
      ? 'on no disk'
      : `on the disk of ${nodeNames(holders.map((each) => each.store))}`;
  const lacking =
    best.role === 'leader'
      ? ''
      : ` Region ${region} has no leader now, and only a leader can commit.`;
  const others = replicasOf(world, region)
    .filter((replica) => replica.store !== store && !holders.includes(replica))
    .map((replica) => `${nodeName(replica.store)} ${silence(asked, store, replica.store)}`);
  return {
    sentence: `Entry ${index} of term ${term} is not committed: it is ${where}, and needs ${needed}.${lacking}${others.length === 0 || lacking !== '' ? '' : ` ${others.join(', ')}.`}`,
    rule: 'raft/commit-quorum',
    record: null,
    at: null,
  };
}
