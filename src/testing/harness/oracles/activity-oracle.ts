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
  (f, [who], at) =>
    wasCommandGiven(
      f,
      at,
      (c) =>
        c.type === 'pd' &&
        c.request.type === type &&
        (!('store' in c.request) || `s${c.request.store}` === node(who)),
    );

const checkOutcome =
  (status: string): SentenceCheck =>
  (f, [who, what = ''], at) =>
    f.all('client/op-ended').some(({ event: { op, outcome }, ...each }) => {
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
      return matchesRequest(f.requests.get(op), what);
    });

const winsUntil = (facts: JournalFacts, at: number) => {
  const all = facts.all('raft/became-leader');
  const chapter = all.findLast((each) => each.at === at)?.chapter;
  return all.filter((each) => each.chapter === chapter && each.at <= at);
};

const movesOf = (facts: JournalFacts, replicas: boolean) =>
  facts.moves.filter(({ plan }) => {
    const copies = storesIn(plan, 'AddLearner').length + storesIn(plan, 'RemovePeer').length > 0;
    return replicas ? copies : !copies && storesIn(plan, 'TransferLeader').length > 0;
  });

const checkMove =
  (id = '', from = '', to = ''): SentenceCheck =>
  (f, _, at) =>
    matchesGroup(
      movesOf(f, true),
      at,
      ([only, more]) =>
        more === undefined &&
        only?.plan.regionId === parseCount(id) &&
        `${storesIn(only.plan, 'RemovePeer').join()} ${storesIn(only.plan, 'AddLearner').join()}` ===
          `${nodes(from).join()} ${nodes(to).join()}`,
    );

const checkStoreState =
  (state: string): SentenceCheck =>
  (f, [who], at) =>
    f
      .all('pd/store-changed')
      .some(
        ({ event: { store }, ...each }) =>
          each.at === at && store.node === node(who) && store.state === state,
      );

const LINE_CHECKS: Claims = [
  [
    /^You set (\S+) to (true|false)\.$/,
    (f, [name, value], at) =>
      wasCommandGiven(
        f,
        at,
        (c) => c.type === 'config-set' && c.name === name && `${c.value}` === value,
      ),
  ],
  [
    /^You (killed|paused|resumed|restarted|added|cut(?! the link between| .+ off from S)|healed the links of) (\w+)/,
    (f, [verb = '', who], at) =>
      wasCommandGiven(f, at, (c) => c.type === VERBS[verb] && 'node' in c && c.node === node(who)),
  ],
  [
    /^You healed the network/,
    (f, _, at) => wasCommandGiven(f, at, (c) => c.type === 'heal' && c.node === null),
  ],
  [
    /^You (?:partitioned the network:|cut) (.+)/,
    (f, [who], at) =>
      wasCommandGiven(
        f,
        at,
        (c) => c.type === 'partition' && c.groups.flat().join() === nodes(who).join(),
      ),
  ],
  [
    /^You restored the link (.+)/,
    (f, [who], at) =>
      wasCommandGiven(f, at, (c) => c.type === 'mend' && `${c.from},${c.to}` === nodes(who).join()),
  ],
  [
    /^You started a load on (c\d)/,
    (f, [who], at) => wasCommandGiven(f, at, (c) => c.type === 'load' && c.client === who),
  ],
  [
    /^You stopped the load on (c\d)/,
    (f, [who], at) => wasCommandGiven(f, at, (c) => c.type === 'load-stop' && c.client === who),
  ],
  [
    /^(PD\d) became PD’s leader\.$/,
    (f, [who], at) =>
      f.all('pd/became-leader').some((each) => each.at === at && each.node === node(who)),
  ],
  [/^You asked PD to retire (S\d+)/, checkPdCommand('delete-store')],
  [/^You asked PD to keep (S\d+)/, checkPdCommand('cancel-delete-store')],
  [/^You asked PD to move the replica /, checkPdCommand('transfer-peer')],
  [/^You asked PD to merge /, checkPdCommand('merge-region')],
  [/^You asked PD to split /, checkPdCommand('split-region')],
  [
    /^PD refused\. (.+)\.$/,
    (f, [why = ''], at) =>
      f
        .all('pd/command-refused')
        .some((each) => each.at === at && each.event.reason.startsWith(why)),
  ],
  [/^PD marked (S\d+) as down\.$/, checkStoreState('Down')],
  [/^(S\d+) has left the cluster for good\.$/, checkStoreState('Tombstone')],
  [
    /^(c\d) made ([\d,]+) requests?(?:, and ([\d,]+) did not succeed)?\.$/,
    (f, [who, all, failed = '0'], at) =>
      matchesGroup(
        f.all('client/op-ended').filter((each) => each.node === who && isOfLoad(each.event.op)),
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
    (f, [who, term], at) =>
      winsUntil(f, at).some(
        (won) => won.at === at && won.node === node(who) && won.event.term === parseCount(term),
      ),
  ],
  [
    /^(.+) took over after /,
    (f, [who], at) =>
      nodes(who).every((store) => winsUntil(f, at).some((won) => won.node === store)),
  ],
  [
    /^(.+) split the vote\.$/,
    (f, [who], at) => nodes(who).every((store) => hasEvent(f, 'raft/became-candidate', store, at)),
  ],
  [
    /^(S\d+) refused S\d+ a (pre-vote|vote)\.$/,
    (f, [who, kind], at) =>
      f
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
    (f, [who, key], at) =>
      f
        .all('txn/prewrite-rejected')
        .some((each) => each.at === at && each.node === node(who) && each.event.keys[0] === key),
  ],
  [/^(S\d+) caught up from the log/, (f, [who], at) => hasEvent(f, 'raft/appended', node(who), at)],
  [
    /^(S\d+) caught up from .* snapshot/,
    (f, [who], at) => hasEvent(f, 'raft/snapshot-restored', node(who), at),
  ],
  [
    /^(S\d+) discarded /,
    (f, [who], at) =>
      [...f.all('raft/truncated'), ...f.all('raft/snapshot-restored')].some(
        (each) => each.at === at && each.node === node(who),
      ),
  ],
  [
    /^\S+ locked (.+)\.$/,
    (f, [keys = ''], at) =>
      f.all('mvcc/lock-written').some((each) => each.at === at && keys.includes(each.event.key)),
  ],
  [
    /^(S\d+) took over Region (\d+)\.$/,
    (f, [who, id], at) =>
      winsUntil(f, at).some(
        (won) => won.at === at && won.node === node(who) && won.event.region === parseCount(id),
      ),
  ],
  [
    /^(.+) took over (\d+) Regions\.$/,
    (f, [who, many], at) => {
      const wins = winsUntil(f, at).filter((won) => nodes(who).includes(won.node));
      return (
        new Set(wins.map((won) => won.node)).size === nodes(who).length &&
        new Set(wins.map(({ event }) => event.region)).size >= parseCount(many)
      );
    },
  ],
  [
    /^Region (\d+) split at /,
    (f, [id], at) =>
      matchesGroup(f.splits, at, (all) => all.length === 1 && all[0]?.region === parseCount(id)),
  ],
  [
    /^(\d+) Regions? split into (\d+)\.$/,
    (f, [before, after], at) =>
      matchesGroup(
        f.splits,
        at,
        (all) => all[0]?.before === parseCount(before) && all.at(-1)?.after === parseCount(after),
      ),
  ],
  [
    /^(?:(\d+) merges left (\d+) Regions?|Region (\d+) merged into Region (\d+))\.$/,
    (f, [many = '1', left, source, target], at) =>
      matchesGroup(f.merges, at, (all) => {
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
    (f, [id], at) =>
      f
        .all('raftstore/merge-rolled-back')
        .some((each) => each.at === at && each.event.region === parseCount(id)),
  ],
  [
    /^PD moved Region (\d+) from (.+) to (.+)\.$/,
    (f, [id, from, to], at) => checkMove(id, from, to)(f, [], at),
  ],
  [/^PD copied Region (\d+) to (.+)\.$/, (f, [id, to], at) => checkMove(id, '', to)(f, [], at)],
  [/^PD removed Region (\d+) from (.+)\.$/, (f, [id, from], at) => checkMove(id, from)(f, [], at)],
  [
    /^PD made (\d+) changes to replicas\.$/,
    (f, [many], at) => matchesGroup(movesOf(f, true), at, (all) => all.length === parseCount(many)),
  ],
  [
    /^Each store now has (\d+) replicas?\.$/,
    (f, [each], at) =>
      matchesGroup(
        movesOf(f, true),
        at,
        (all) => all.at(-1)?.counts.every((held) => held === parseCount(each)) === true,
      ),
  ],
  [
    /^PD moved (\d+) leaders\.$/,
    (f, [many], at) =>
      matchesGroup(movesOf(f, false), at, (all) => all.length === parseCount(many)),
  ],
  [
    /^PD gave Region (\d+) a new leader\.$/,
    (f, [id], at) =>
      matchesGroup(
        movesOf(f, false),
        at,
        (all) => all.length === 1 && all[0]?.plan.regionId === parseCount(id),
      ),
  ],
];

/** Checks whether an activity log line was true at the time that it shows. */
export const isTrueLine = (facts: JournalFacts, text: string, at: number): boolean =>
  verdict(LINE_CHECKS, facts, plain(text).replace(/ \(\d+ times\)\.$/, '.'), at) === true;
