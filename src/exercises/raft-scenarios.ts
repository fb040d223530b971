// Scripted scenarios that expose wrong answers to the Raft exercises. The student's rule applies from the very first
// election, so each script relies only on routine decisions to set up its critical moment, and waits for the cluster to
// reach each state. In all of them, entry 6 is the first leader's empty entry and entry 7 is ann = 1.
// Untranslated file: scripts consist of console lines, and only their captions are translated.

import { t } from '../language/translate.ts';
import { counted, nodeName, nodeNames } from '../projections/state/format.ts';
import type { SettingChanges } from '../tikv/config.ts';
import { caption, type RuleScenario } from './exercise.ts';

/** Turn check-quorum off, so that an old leader never steps down by itself and a script can call an election at any time. */
const STAGED: SettingChanges = {
  'raftstore.check-quorum': false,
  'raftstore.raft-election-timeout-ticks': 20,
  'network.latency': 20,
  'network.jitter': 0,
};
const NO_PREVOTE: SettingChanges = { ...STAGED, 'raftstore.prevote': false };

const storeRange = (from: number, to: number): string[] =>
  Array.from({ length: to - from + 1 }, (_, i) => `s${from + i}`);

const waitUntil = (condition: string): string => `wait until {${condition}} within 3s`;
const waitForLeader = (store: string): string => waitUntil(`leader('r1') == '${store}'`);
const waitForEntry = (store: string, index: number): string =>
  waitUntil(`peer('${store}').persisted >= ${index}`);
const waitForOk = (client: string): string => waitUntil(`client('${client}').last.ok`);
const waitForFollower = (store: string): string => waitUntil(`peer('${store}').role == 'follower'`);
const restart = (store: string): string => `restart ${store}
${waitUntil(`count('raftstore/store-started', e => e.node == '${store}') == 2`)}`;

/** Opens every scenario. It waits first, because a store ignores vote requests for an election timeout after it starts. */
const start = (leader = 's1'): string => `
${caption(t('{store} is elected, and every store gets ann = 1.', { store: nodeName(leader) }))}
wait 2s
campaign ${leader}
${waitForLeader(leader)}
put ann 1
${waitUntil(`op(1).ok && stores().every(s => peer(s.id).applied == 7)`)}`;

const read = (client: string, key: string): string => `
${caption(t('{client} asks for {key}.', { client, key }))}
${client}: get ${key}
${waitUntil(`client('${client}').last.ended`)}`;

const KEYS = 'bob eve kim lee max ned pam ray sam tom una val'.split(' ');
const puts = (count: number): string[] =>
  KEYS.slice(0, count).map((key, i) => `put ${key} ${i + 2}`);

const cutOffWords = (writes: number): string =>
  writes === 0
    ? t('S1 is cut off, and takes no more writes.')
    : t('S1 is cut off, and takes {number} {writes, plural, one {write} other {writes}}.', {
        number: counted(writes),
        writes,
      });

const cutOff = (writes: number): string => `
${caption(cutOffWords(writes))}
partition s1,c1|s2,s3,c2,c3,pd
${puts(writes).join('\n')}
${waitForEntry('s1', 7 + writes)}`;

/** S3 acknowledges entries 8 and 9, but does not learn that they are committed. */
const joeOnS3 = (): string => `
${caption(t('c2 writes joe = 30, and gets OK.'))}
c2: put joe 30
${waitForEntry('s2', 9)}
mend s2 s3
${waitForEntry('s3', 9)}
cut s2 s3
${waitForOk('c2')}`;

const s2Wins = (): string => `
${caption(t('S2 wins the next term with {voter}’s vote.', { voter: 'S3' }))}
campaign s2
${waitForLeader('s2')}
cut s2 s3`;

const scenario = (title: string, script: string, stores = 3, settings = STAGED): RuleScenario => ({
  title,
  stores,
  settings,
  script,
});

/** Kills a minority of the stores. The real test is the progress check that runs after every scenario. */
export const storesFail = (title: string, stores: number): RuleScenario => {
  const killed = storeRange(1, (stores - 1) / 2);
  const failure = t('{stores} {count, plural, one {loses} other {lose}} power.', {
    stores: nodeNames(killed),
    count: killed.length,
  });
  const kills = killed.map((store) => `kill ${store}`).join('\n');
  return scenario(title, `${start()}\n${caption(failure)}\n${kills}`, stores);
};

export const missedWrite = (title: string): RuleScenario =>
  scenario(
    title,
    `${start()}
${caption(t('c1 writes joe = 30, and gets OK. S3 misses the write.'))}
cut s1 s3
put joe 30
${waitForEntry('s2', 8)}
cut s1 s2
${waitForOk('c1')}
${caption(t('S1 loses power, and S3 asks for votes.'))}
kill s1
campaign s3
wait 100ms
#
wait until {leader('r1') == 's3'} within 300ms
${read('c2', 'joe')}`,
  );

/** The old leader S1 campaigns with a log that ends in an older term than S3's. With two writes, the logs are the same length. */
export const oldLeaderRuns = (title: string, writes: number): RuleScenario =>
  scenario(
    title,
    `${start()}${cutOff(writes)}${s2Wins()}${joeOnS3()}
${caption(t('S2 loses power. S1 is reachable again, and runs for leader.'))}
kill s2
heal
${waitForFollower('s1')}
campaign s1
wait 100ms
#
wait until {leader('r1') == 's1'} within 300ms
${read('c2', 'joe')}`,
  );

/** The old leader campaigns in a term that S2 has already won. */
export function twoCandidates(title: string, old: string, isLonger: boolean): RuleScenario {
  const voter = old === 's1' ? 's3' : 's1';
  const store = nodeName(old);
  const restarts = isLonger
    ? t('{store} is cut off, takes one more write, and restarts.', { store })
    : t('{store} is cut off and restarts.', { store });
  return scenario(
    title,
    `${start(old)}
${caption(restarts)}
partition ${old}|s2,${voter}
${isLonger ? `put bob 2\n${waitForEntry(old, 8)}` : ''}
kill ${old}
${restart(old)}
${caption(t('S2 wins the next term with {voter}’s vote.', { voter: nodeName(voter) }))}
hold MsgAppend from s2
campaign s2
${waitForLeader('s2')}
${caption(t('{store} reaches {voter}, and asks for its vote in the same term.', { store, voter: nodeName(voter) }))}
mend ${old} ${voter}
mend ${voter} ${old}
campaign ${old}
wait 100ms`,
    3,
    NO_PREVOTE,
  );
}

export const lateLeader = (title: string, terms: number): RuleScenario =>
  scenario(
    title,
    `${start()}
${caption(t('S1 takes bob = 2. Its message to S3 is delayed, and it cannot reach S2.'))}
partition s1|s2,c2
hold MsgAppend from s1 to s3
put bob 2
${waitForEntry('s1', 8)}
${caption(t('S2 wins a later term with S3’s vote.'))}
${'campaign s2\n'.repeat(terms)}${waitForLeader('s2')}
cut s2 s3
${joeOnS3()}
${caption(t('S1’s old message reaches S3.'))}
release MsgAppend from s1 to s3
wait 100ms
${caption(t('S2 loses power, and S3 is elected.'))}
kill s2
heal
campaign s3
${waitForLeader('s3')}
${read('c2', 'joe')}`,
    3,
    NO_PREVOTE,
  );

/**
 * The old leader S1 rejoins. After one election, the first append that it gets matches its log. After two, S1 lacks the
 * append's previous entry.
 */
export const oldLeaderFollows = (title: string, writes: number, elections: 1 | 2): RuleScenario =>
  scenario(
    title,
    `${start()}${cutOff(writes)}
${caption(t('S2 wins the next term, and c2 writes joe = 30.'))}
campaign s2
${waitForLeader('s2')}
c2: put joe 30
${waitUntil(`client('c2').last.ok && peer('s3').applied == 9`)}
${elections === 1 ? '' : `${caption(t('S3 takes over from S2.'))}\ncampaign s3\n${waitForLeader('s3')}`}
${caption(t('S1 is reachable again, and the leader sends it entries.'))}
kill c1
heal
wait 500ms`,
  );

/** S1 regains leadership and sends an append to S2, whose entry at the append's previous index is from a newer term. */
export const newerEntry = (title: string, goesOn: boolean): RuleScenario =>
  scenario(
    title,
    `${start()}${cutOff(1)}
${caption(t('S2 wins the next term, but its entries reach nobody.'))}
hold MsgAppend from s2
campaign s2
${waitForLeader('s2')}
${goesOn ? 'c2: put joe 30' : ''}
${waitForEntry('s2', goesOn ? 9 : 8)}
${caption(t('S1 is reachable again, and wins with S3’s vote.'))}
heal
${waitForFollower('s1')}
campaign s1
${waitForLeader('s1')}
${caption(t('S1 sends its entries to S2.'))}
wait 300ms`,
  );

const resendWords = (hasMoreWrites: boolean): string =>
  hasMoreWrites
    ? t('S1 takes more writes and joe = 30, and sends everything again. S3 acknowledges it.')
    : t('S1 takes joe = 30, and sends everything again. S3 acknowledges it.');

/** A delayed append reaches S3 after its log has grown `writes` entries past the end of that message. */
export const lateAppend = (title: string, writes: number): RuleScenario =>
  scenario(
    title,
    `${start()}
${caption(t('S1 cannot reach S2. It takes bob = 2, and its message to S3 is delayed.'))}
cut s1 s2
put bob 2
${waitUntil(`messages().some(m => m.kind == 'append' && m.to == 's3' && m.entries > 0)`)}
hold {messages().find(m => m.kind == 'append' && m.to == 's3' && m.entries > 0).id}
${caption(resendWords(writes > 1))}
${puts(writes).slice(1).join('\n')}
put joe 30
${waitUntil(`peer('s3').lastIndex == ${8 + writes}`)}
hold MsgAppendResponse from s3
${waitForEntry('s3', 8 + writes)}
${caption(t('The delayed message reaches S3.'))}
release {messages().find(m => m.kind == 'append' && m.to == 's3').id}
wait 50ms
${caption(t('S3’s acknowledgment arrives, and c1 gets OK.'))}
cut s1 s3
release all
${waitForOk('c1')}
${caption(t('S1 loses power, and S3 is elected.'))}
kill s1
campaign s3
${waitForLeader('s3')}
${read('c2', 'joe')}`,
  );

function minorityPartition(stores: number, few: number): { script: string; last: string } {
  const minority = storeRange(1, few);
  const others = storeRange(few + 1, stores);
  const isolation = t(
    '{stores} {few, plural, one {is} other {are}} cut off from the other stores.',
    { stores: nodeNames(minority), few },
  );
  const script = `${start()}
${caption(isolation)}
partition ${minority.join(',')},c1|${others.join(',')},c2,c3,pd`;
  return { script, last: `s${stores}` };
}

export function minorityWrites(title: string, stores: number, few: number): RuleScenario {
  const { script, last } = minorityPartition(stores, few);
  return scenario(
    title,
    `${script}
${caption(t('c1 sends joe = 30 to S1.'))}
put joe 30
wait 200ms
${caption(t('The others elect {store}.', { store: nodeName(last) }))}
campaign ${last}
${waitForLeader(last)}
${read('c2', 'joe')}`,
    stores,
  );
}

export function minorityReads(title: string, stores: number, few: number): RuleScenario {
  const { script, last } = minorityPartition(stores, few);
  return scenario(
    title,
    `${script}
${caption(t('The others elect {store}. c2 writes ann = 2, and gets OK.', { store: nodeName(last) }))}
campaign ${last}
${waitForLeader(last)}
c2: put ann 2
${waitForOk('c2')}
${caption(t('c1 asks S1 for ann.'))}
get ann
wait until {client('c1').last.ended} within 300ms`,
    stores,
  );
}

/** Figure 8 of the Raft paper: an entry from an earlier term reaches `copies` stores, and then the last store overwrites it. */
export function figure8(title: string, stores: number, copies: number): RuleScenario {
  const rival = `s${stores}`;
  const holders = storeRange(2, copies);
  const store = nodeName(rival);
  const spared = storeRange(copies + 1, stores - 1).map(
    (each) => `hold MsgAppend from s1 to ${each}`,
  );
  return scenario(
    title,
    `${start()}
${caption(t('S1 takes bob = 2, and loses power before anyone else has it.'))}
partition s1|${storeRange(2, stores).join(',')}
put bob 2
${waitForEntry('s1', 8)}
kill c1
kill s1
${caption(t('{store} wins the next term, and loses power before its first entry reaches anyone.', { store }))}
hold MsgAppend from ${rival}
campaign ${rival}
${waitForLeader(rival)}
${waitForEntry(rival, 8)}
kill ${rival}
discard MsgAppend from ${rival}
${caption(t('S1 returns, wins, and copies bob to {stores}.', { stores: nodeNames(holders) }))}
heal
${restart('s1')}
${spared.join('\n')}
campaign s1
campaign s1
${waitUntil(holders.map((each) => `peer('${each}').lastIndex == 8`).join(' && '))}
hold MsgAppend from s1
wait 80ms
${caption(t('S1 loses power again. {store} returns and wins, because its log ends in a newer term.', { store }))}
kill s1
discard all from s1
release all
${restart(rival)}
campaign ${rival}
campaign ${rival}
${waitForLeader(rival)}
wait 200ms`,
    stores,
    { ...NO_PREVOTE, 'raftstore.raft-max-size-per-msg': 1 },
  );
}

export const newLeaderReads = (title: string, stores: number): RuleScenario => {
  const others = storeRange(2, stores);
  return scenario(
    title,
    `${start()}
${caption(t('c1 writes joe = 30, and gets OK. Only S1 knows that it is committed.'))}
put joe 30
${waitUntil(others.map((store) => `peer('${store}').lastIndex == 8`).join(' && '))}
${others.map((store) => `cut s1 ${store}`).join('\n')}
${waitForOk('c1')}
${caption(t('S2 is elected. Its heartbeats arrive, but its first entry is delayed.'))}
hold MsgAppend from s2
campaign s2
${waitForLeader('s2')}
${waitForFollower('s1')}
heal
${caption(t('c2 asks for joe.'))}
c2: get joe
wait until {client('c2').last.ended} within 800ms`,
    stores,
  );
};
