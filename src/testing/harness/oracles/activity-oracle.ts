// Checks the activity log (the Story panel) against the journal. Each line must be true at exactly the time that it
// shows.

import type { Command } from '../../../sim/command.ts';
import {
  matchesRequest,
  parseCount,
  node,
  nodes,
  plain,
  storesIn,
  verdict,
  type SentenceCheck,
  type Claims,
} from './sentence-oracle.ts';
import { isOfLoad, type JournalFacts, type SeenEvent } from './journal-facts.ts';
import type { LoomEvent } from '../../../sim/record.ts';

/**
 * Checks a line that summarizes a group of events. The group's last event must occur at `at`, and the group must satisfy
 * `pass`.
 */
function matchesGroup<T extends SeenEvent<unknown>>(
  events: readonly T[],
  at: number,
  pass: (all: T[]) => boolean,
): boolean {
  return events.some((last) => {
    if (last.at !== at) return false;
    const all = events.filter(({ chapter }) => chapter === last.chapter);
    return all.at(-1) === last && pass(all);
  });
}

const wasCommandGiven = (
  facts: JournalFacts,
  at: number,
  is: (command: Command) => boolean,
): boolean => facts.all('command/given').some((each) => each.at === at && is(each.event.command));

const hasEvent = (
  facts: JournalFacts,
  type: LoomEvent['type'],
  store: string,
  by: number,
): boolean => facts.all(type).some((each) => each.node === store && each.at <= by);

/** The command type for each verb in a line such as “You killed S1”. */
const VERBS: Readonly<Record<string, string>> = {
  killed: 'kill',
  paused: 'pause',
  resumed: 'resume',
  restarted: 'restart',
  added: 'join',
  cut: 'isolate',
  'healed the links of': 'heal',
};

const checkPdCommand =
  (type: string): SentenceCheck =>
  (facts, [who], at) =>
    wasCommandGiven(
      facts,
      at,
      (c) =>
        c.type === 'pd' &&
        c.request.type === type &&
        (!('store' in c.request) || `s${c.request.store}` === node(who)),
    );

const checkOutcome =
  (status: string): SentenceCheck =>
  (facts, [who, what = ''], at) =>
    facts.all('client/op-ended').some(({ event: { op, outcome }, ...each }) => {
      if (each.at !== at || each.node !== who || outcome.status !== status) return false;
      const result = outcome.status === 'ok' ? outcome.result : null;
      if (
        result?.type === 'get' &&
        !what.includes(result.value === null ? 'not found' : `= ${result.value}`)
      )
        return false;
      if (result?.type === 'gc' && !what.includes(` ${result.deleted} `)) return false;
      if (
        result?.type === 'move' &&
        !result.balances.every(([key, value]) => what.includes(`${key} = ${value}`))
      )
        return false;
      return matchesRequest(facts.requests.get(op), what);
    });

/** Returns the elections won up to `at`, within the chapter (see `SeenEvent`) of the one won at `at`. */
const winsUntil = (facts: JournalFacts, at: number) => {
  const all = facts.all('raft/became-leader');
  const chapter = all.findLast((each) => each.at === at)?.chapter;
  return all.filter((each) => each.chapter === chapter && each.at <= at);
};

/** Returns PD's finished operators that changed replicas or, if `replicas` is false, that only moved a leader. */
const movesOf = (facts: JournalFacts, replicas: boolean) =>
  facts.moves.filter(({ plan }) => {
    const copies = storesIn(plan, 'AddLearner').length + storesIn(plan, 'RemovePeer').length > 0;
    return replicas ? copies : !copies && storesIn(plan, 'TransferLeader').length > 0;
  });

const checkMove =
  (id = '', from = '', to = ''): SentenceCheck =>
  (facts, _, at) =>
    matchesGroup(
      movesOf(facts, true),
      at,
      ([only, more]) =>
        more === undefined &&
        only?.plan.regionId === parseCount(id) &&
        `${storesIn(only.plan, 'RemovePeer').join()} ${storesIn(only.plan, 'AddLearner').join()}` ===
          `${nodes(from).join()} ${nodes(to).join()}`,
    );

const checkStoreState =
  (state: string): SentenceCheck =>
  (facts, [who], at) =>
    facts
      .all('pd/store-changed')
      .some(
        ({ event: { store }, ...each }) =>
          each.at === at && store.node === node(who) && store.state === state,
      );

/** Pairs of a pattern and its check, which receives the pattern's capture groups. The first match decides. */
const LINE_CHECKS: Claims = [
  [
    /^You set (\S+) to (true|false)\.$/,
    (facts, [name, value], at) =>
      wasCommandGiven(
        facts,
        at,
        (c) => c.type === 'config-set' && c.name === name && `${c.value}` === value,
      ),
  ],
  [
    /^You (killed|paused|resumed|restarted|added|cut(?! the link between| .+ off from S)|healed the links of) (\w+)/,
    (facts, [verb = '', who], at) =>
      wasCommandGiven(
        facts,
        at,
        (c) => c.type === VERBS[verb] && 'node' in c && c.node === node(who),
      ),
  ],
  [
    /^You healed the network/,
    (facts, _, at) => wasCommandGiven(facts, at, (c) => c.type === 'heal' && c.node === null),
  ],
  [
    /^You (?:partitioned the network(?: into \d+ groups)?:|cut) (.+)/,
    (facts, [who], at) =>
      wasCommandGiven(
        facts,
        at,
        (c) => c.type === 'partition' && c.groups.flat().join() === nodes(who).join(),
      ),
  ],
  [
    /^You restored the link (.+)/,
    (facts, [who], at) =>
      wasCommandGiven(
        facts,
        at,
        (c) => c.type === 'mend' && `${c.from},${c.to}` === nodes(who).join(),
      ),
  ],
  [
    /^You started a load on (c\d)/,
    (facts, [who], at) => wasCommandGiven(facts, at, (c) => c.type === 'load' && c.client === who),
  ],
  [
    /^You stopped the load on (c\d)/,
    (facts, [who], at) =>
      wasCommandGiven(facts, at, (c) => c.type === 'load-stop' && c.client === who),
  ],
  [
    /^(PD\d) became PD’s leader\.$/,
    (facts, [who], at) =>
      facts.all('pd/became-leader').some((each) => each.at === at && each.node === node(who)),
  ],
  [/^You asked PD to retire (S\d+)/, checkPdCommand('delete-store')],
  [/^You asked PD to keep (S\d+)/, checkPdCommand('cancel-delete-store')],
  [/^You asked PD to move the replica /, checkPdCommand('transfer-peer')],
  [/^You asked PD to merge /, checkPdCommand('merge-region')],
  [/^You asked PD to split /, checkPdCommand('split-region')],
  [
    /^PD refused\. (.+)\.$/,
    (facts, [why = ''], at) =>
      facts
        .all('pd/command-refused')
        .some((each) => each.at === at && each.event.reason.startsWith(why)),
  ],
  [/^PD marked (S\d+) as down\.$/, checkStoreState('Down')],
  [/^(S\d+) has left the cluster for good\.$/, checkStoreState('Tombstone')],
  [
    /^(c\d) made ([\d,]+) requests?(?:, and ([\d,]+) did not succeed)?\.$/,
    (facts, [who, all, failed = '0'], at) =>
      matchesGroup(
        facts.all('client/op-ended').filter((each) => each.node === who && isOfLoad(each.event.op)),
        at,
        (ops) =>
          ops.length === parseCount(all) &&
          ops.filter(({ event }) => event.outcome.status !== 'ok').length === parseCount(failed),
      ),
  ],
  [/^(c\d) could not (.+)\.$/, checkOutcome('failed')],
  [/^Outcome unknown: (c\d) tried to (.+)\.$/, checkOutcome('undetermined')],
  [/^(c\d) ((?:wrote|read|moved|collected) .+?)\.(?: |$)/, checkOutcome('ok')],
  [
    /^(S\d+) was elected leader in term (\d+)\.$/,
    (facts, [who, term], at) =>
      winsUntil(facts, at).some(
        (won) => won.at === at && won.node === node(who) && won.event.term === parseCount(term),
      ),
  ],
  [
    /^Leaders came and went in ([\d,]+) elections\.$/,
    (facts, [count], at) => winsUntil(facts, at).length >= parseCount(count),
  ],
  [
    /^(.+) took over (?:Region (\d+) |\d+ Regions )?after /,
    (facts, [who, id], at) =>
      nodes(who).every((store) =>
        winsUntil(facts, at).some(
          (won) => won.node === store && (!id || won.event.region === parseCount(id)),
        ),
      ),
  ],
  [
    /^(.+) split the vote(?: in Region \d+)?\.$/,
    (facts, [who], at) =>
      nodes(who).every((store) => hasEvent(facts, 'raft/became-candidate', store, at)),
  ],
  [
    /^Candidates split the vote ([\d,]+) times\.$/,
    (facts, [count], at) => {
      const rounds = Map.groupBy(
        facts.all('raft/became-candidate').filter((each) => each.at <= at),
        ({ event }) => `${event.region} ${event.term}`,
      );
      return [...rounds.values()].filter(({ length }) => length > 1).length >= parseCount(count);
    },
  ],
  [
    /^(S\d+) refused S\d+ a (pre-vote|vote)\.$/,
    (facts, [who, kind], at) =>
      facts
        .all('raft/voted')
        .some(
          ({ event, ...each }) =>
            each.at === at &&
            each.node === node(who) &&
            !event.granted &&
            event.pre === (kind === 'pre-vote'),
        ),
  ],
  [
    /^(S\d+) rejected c\d’s prewrite of (\w+)/,
    (facts, [who, key], at) =>
      facts
        .all('txn/prewrite-rejected')
        .some((each) => each.at === at && each.node === node(who) && each.event.keys[0] === key),
  ],
  [
    /^(S\d+) caught up from the log/,
    (facts, [who], at) => hasEvent(facts, 'raft/appended', node(who), at),
  ],
  [
    /^(S\d+) caught up from .* snapshot/,
    (facts, [who], at) => hasEvent(facts, 'raft/snapshot-restored', node(who), at),
  ],
  [
    /^(S\d+) discarded /,
    (facts, [who], at) =>
      [...facts.all('raft/truncated'), ...facts.all('raft/snapshot-restored')].some(
        (each) => each.at === at && each.node === node(who),
      ),
  ],
  [
    /^\S+ locked (.+)\.$/,
    (facts, [keys = ''], at) =>
      facts
        .all('mvcc/lock-written')
        .some((each) => each.at === at && keys.includes(each.event.key)),
  ],
  [
    /^(S\d+) took over Region (\d+)\.$/,
    (facts, [who, id], at) =>
      winsUntil(facts, at).some(
        (won) => won.at === at && won.node === node(who) && won.event.region === parseCount(id),
      ),
  ],
  [
    /^(.+) took over (\d+) Regions\.$/,
    (facts, [who, many], at) => {
      const wins = winsUntil(facts, at).filter((won) => nodes(who).includes(won.node));
      return (
        new Set(wins.map((won) => won.node)).size === nodes(who).length &&
        new Set(wins.map(({ event }) => event.region)).size >= parseCount(many)
      );
    },
  ],
  [
    /^Region (\d+) split at /,
    (facts, [id], at) =>
      matchesGroup(
        facts.splits,
        at,
        (all) => all.length === 1 && all[0]?.region === parseCount(id),
      ),
  ],
  [
    /^(\d+) splits took the cluster from (\d+) to (\d+) Regions\.$/,
    (facts, [many, before, after], at) =>
      matchesGroup(
        facts.splits,
        at,
        (all) =>
          all.length === parseCount(many) &&
          all[0]?.before === parseCount(before) &&
          all.at(-1)?.after === parseCount(after),
      ),
  ],
  [
    /^(1) Region split into (\d+)\.$/,
    (facts, [before, after], at) =>
      matchesGroup(
        facts.splits,
        at,
        (all) => all[0]?.before === parseCount(before) && all.at(-1)?.after === parseCount(after),
      ),
  ],
  [
    /^(?:(\d+) merges left (\d+) Regions?|Region (\d+) merged into Region (\d+))\.$/,
    (facts, [many = '1', left, source, target], at) =>
      matchesGroup(facts.merges, at, (all) => {
        const newest = all.at(-1);
        const isLeft = left === undefined || newest?.after === parseCount(left);
        const isNamed =
          source === undefined ||
          (newest?.source === parseCount(source) && newest.region === parseCount(target));
        return all.length === parseCount(many) && isLeft && isNamed;
      }),
  ],
  [
    /^Region (\d+)’s merge was rolled back\.$/,
    (facts, [id], at) =>
      facts
        .all('raftstore/merge-rolled-back')
        .some((each) => each.at === at && each.event.region === parseCount(id)),
  ],
  [
    /^PD moved Region (\d+) from (.+) to (.+)\.$/,
    (facts, [id, from, to], at) => checkMove(id, from, to)(facts, [], at),
  ],
  [
    /^PD copied Region (\d+) to (.+)\.$/,
    (facts, [id, to], at) => checkMove(id, '', to)(facts, [], at),
  ],
  [
    /^PD removed Region (\d+) from (.+)\.$/,
    (facts, [id, from], at) => checkMove(id, from)(facts, [], at),
  ],
  [
    /^PD made (\d+) changes to replicas\.$/,
    (facts, [many], at) =>
      matchesGroup(movesOf(facts, true), at, (all) => all.length === parseCount(many)),
  ],
  [
    /^Each store now has (\d+) replicas?\.$/,
    (facts, [each], at) =>
      matchesGroup(
        movesOf(facts, true),
        at,
        (all) => all.at(-1)?.counts.every((held) => held === parseCount(each)) === true,
      ),
  ],
  [
    /^PD moved (\d+) leaders\.$/,
    (facts, [many], at) =>
      matchesGroup(movesOf(facts, false), at, (all) => all.length === parseCount(many)),
  ],
  [
    /^PD gave Region (\d+) a new leader\.$/,
    (facts, [id], at) =>
      matchesGroup(
        movesOf(facts, false),
        at,
        (all) => all.length === 1 && all[0]?.plan.regionId === parseCount(id),
      ),
  ],
];

/** Checks whether an activity log line was true at the time that it shows. */
export const isTrueLine = (facts: JournalFacts, text: string, at: number): boolean =>
  verdict(LINE_CHECKS, facts, plain(text).replace(/ \(\d+ times\)\.$/, '.'), at) === true;
