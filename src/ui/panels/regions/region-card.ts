// What the side panel says about Regions and PD, as plain data: which Regions need attention, the facts about one, and what PD
// is doing.

import { t } from '../../../language/translate.ts';
import { pdLeader } from '../../../projections/topics/cluster/pd-group.ts';
import { endsOf } from '../../../projections/pictures/cluster/rows.ts';
import { shortfallsOf } from '../../../projections/topics/status/availability.ts';
import { alarmsOf } from '../../../projections/topics/status/alarms.ts';
import { endsWords } from '../../../projections/topics/cluster/region.ts';
import { votersWho, votesOf } from '../../../projections/topics/raft/vote.ts';
import { journalWords } from '../../../projections/topics/journal/journal-sentences.ts';
import { operatorOn } from '../../../projections/state/pd.ts';
import {
  candidatesOf,
  commitOf,
  leadersOf,
  newestTerm,
  replicasOf,
} from '../../../projections/topics/cluster/questions.ts';
import type { Campaign, Replica } from '../../../projections/state/raft.ts';
import {
  mapped,
  reaches,
  type MappedRegion,
} from '../../../projections/topics/cluster/region-map.ts';
import { impairmentOf, regionStatus } from '../../../projections/topics/status/region-status.ts';
import { wordedAlarm, type WordedAlarm } from '../../../projections/topics/status/alarm-words.ts';
import {
  progressWords,
  reasonWords,
  rejectionWords,
} from '../../../projections/topics/pd/operator-words.ts';
import {
  capital,
  duration,
  nodeName,
  nodeNames,
  series,
} from '../../../projections/state/format.ts';
import { neededCount } from '../../../projections/topics/raft/quorum-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import type { RegionFlow } from '../../../tikv/pd/event.ts';
import { repairWords } from '../../../projections/topics/status/repair-words.ts';

/** A refusal of PD is news for so long, in virtual time. */
const REFUSAL_SHOWN: Micros = 10_000_000;

/** The most urgent; the rest is counted. */
const LISTED = 6;

export function attentionOf(world: World, now: Micros): { list: WordedAlarm[]; more: number } {
  const alarms = alarmsOf(world, now);
  return {
    list: alarms.slice(0, LISTED).map((alarm) => wordedAlarm(world, alarm)),
    more: Math.max(0, alarms.length - LISTED),
  };
}

type Row = readonly [name: string, value: string];

/** What is known of a Region; nothing where there is no such Region. */
export function regionRows(world: World, id: RegionId): Row[] {
  const state = world.regions[id];
  if (state === undefined) return [];
  const { region } = state;
  const last = Math.max(0, ...replicasOf(world, id).map((replica) => replica.log.lastIndex));
  const flow = world.pd.flow[id];
  const operator = operatorOn(world.pd, id);
  const log = t('last {last, number}, commit {commit, number}, term {term}', {
    last,
    commit: commitOf(world, id),
    term: newestTerm(world, id),
  });
  return [
    [t('Keys'), endsWords(endsOf(world, region))],
    [
      t('Epoch'),
      t('version {version}, members {confVer}', {
        version: region.epoch.version,
        confVer: region.epoch.confVer,
      }),
    ],
    ...leaderRows(world, mapped(region)),
    ...candidatesOf(world, id).map((candidate) => voteRow(world, candidate)),
    [t('Log'), log],
    ...(flow === undefined ? [] : flowRows(flow)),
    ...(operator === null
      ? []
      : [
          [
            t('Operator'),
            t('{name}: {progress}', {
              name: operator.plan.desc,
              progress: progressWords(operator),
            }),
          ] as const,
        ]),
  ];
}

/** The stores that hold the Region. If it has several leaders, each gets a row that says whether it can write. */
function leaderRows(world: World, { id, voters, stores }: MappedRegion): Row[] {
  const leaders = leadersOf(world, id);
  const [leader] = leaders;
  const status = regionStatus(world, id);
  const canWrite = (replica: Replica) =>
    status.kind === 'rivals' &&
    replica.term === status.leader.term &&
    impairmentOf(world, replica) === null;
  if (leaders.length > 1)
    return leaders.map((replica) => {
      const { store, term, log, commit } = replica;
      const reached = voters.filter((voter) => reaches(world, store, voter)).length;
      const facts = t(
        'term {term}: reaches {reached} of {voters} voters, {canWrite, select, true {can write} other {cannot write}}; log to {last, number}, commit {commit, number}',
        {
          term,
          reached,
          voters: voters.length,
          canWrite: canWrite(replica),
          last: log.lastIndex,
          commit,
        },
      );
      return [t('Leader {store}', { store: nodeName(store) }), facts];
    });
  const others = nodeNames(stores.filter((store) => store !== leader?.store));
  return leader === undefined
    ? [[t('Replicas'), t('{stores}; no leader', { stores: others })]]
    : [
        [
          t('Replicas'),
          t('{leader} (leader, term {term}), {others}', {
            leader: nodeName(leader.store),
            term: leader.term,
            others,
          }),
        ],
      ];
}

/** The votes of a candidate, and what is still on its way. */
function voteRow(world: World, candidate: Replica): Row {
  const votes = votesOf(world, candidate) ?? [];
  const { kind, term, majorities } = candidate.campaign as Campaign;
  const coming = votersWho(votes, 'coming');
  const refused = votersWho(votes, 'refused');
  const parts = [
    t('{store} has {has} of {voters}, needs {needed}', {
      store: nodeName(candidate.store),
      has: votersWho(votes, 'has').length,
      voters: votes.length,
      needed: neededCount(majorities),
    }),
    ...(coming.length === 0
      ? []
      : [t('{stores}’s yes is on its way', { stores: nodeNames(coming) })]),
    ...(refused.length === 0 ? [] : [t('{stores} refused', { stores: nodeNames(refused) })]),
  ];
  const tally = parts.reduce((before, next) => t('{before}; {next}', { before, next }));
  return [
    kind === 'vote' ? t('Votes') : t('Pre-votes'),
    t('{tally} (term {term})', { tally, term }),
  ];
}

/** What the heartbeats of its leader told PD. */
function flowRows(flow: RegionFlow): Row[] {
  const size = t('about {keys, plural, one {# key} other {# keys}}, {bytes, number} bytes', {
    keys: flow.approximateKeys,
    bytes: flow.approximateSize,
  });
  const heat = t(
    '{written, number} bytes written a second, {read, number} read{isHot, select, true {: hot} other {}}',
    { written: flow.writtenBytesRate, read: flow.readBytesRate, isHot: flow.hot },
  );
  return [
    [t('Size'), size],
    [t('Heat'), heat],
  ];
}

function pdAnswer(world: World, now: Micros): { answer: string; repair: string | null } {
  if (pdLeader(world) === null)
    return { answer: t('PD is not working, so nothing moves.'), repair: null };
  const { noSpare } = shortfallsOf(world);
  return {
    answer: t(
      '{count, plural, =0 {PD is not moving anything.} one {PD is making # change.} other {PD is making # changes.}}',
      { count: Object.keys(world.pd.operators).length },
    ),
    repair: noSpare.length === 0 ? null : repairWords(world, noSpare, now),
  };
}

export function pdCard(world: World, now: Micros) {
  const { pd } = world;
  const operators = Object.values(pd.operators);
  return {
    ...pdAnswer(world, now),
    operators: operators.slice(0, LISTED).map((operator) => ({
      id: operator.plan.id,
      region: operator.plan.regionId,
      desc: operator.plan.desc,
      why: t('{text}.', { text: capital(reasonWords(operator.plan.reason)) }),
      progress: progressWords(operator),
      rejected: rejectionWords(operator),
    })),
    moreOperators: Math.max(0, operators.length - LISTED),
    schedulers: pd.schedulers.map(({ name, pausedUntil, stores }) => {
      const what =
        stores.length === 0
          ? name
          : t('{scheduler} for {stores}', {
              scheduler: name,
              stores: series(stores.map((id) => `S${id}`)),
            });
      return pausedUntil === null || pausedUntil <= now
        ? what
        : t('{scheduler}, paused for {time}', {
            scheduler: what,
            time: duration(pausedUntil - now),
          });
    }),
    timestamps:
      world.settings['resolved-ts.enable'] || pd.minResolvedTs > 0
        ? t(
            'Besides the routine ones for stale reads, PD has issued {count, plural, =0 {no timestamps} one {# timestamp} other {# timestamps}}.',
            { count: pd.given },
          )
        : t(
            'PD has issued {count, plural, =0 {no timestamps yet} one {# timestamp} other {# timestamps}}.',
            { count: pd.given },
          ),
    refused:
      pd.refused === null || now - pd.refused.at > REFUSAL_SHOWN
        ? null
        : t('PD refused: {reason}', { reason: journalWords(pd.refused.reason) }),
  };
}
