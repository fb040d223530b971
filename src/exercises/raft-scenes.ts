// Scenes that trip wrong rules of Raft. The learner's rule decides from the first election on, so each scene reaches its
// trap by the most ordinary decisions, and waits for states. Entry 6 is the first leader's own, and 7 is ann = 1.

import type { SettingChanges } from '../tikv/config.ts';
import type { RuleScene } from './exercise.ts';

/** Without check-quorum, an old leader does not step down by itself, and an election can be called at any time. */
const STAGED: SettingChanges = {
  'raftstore.check-quorum': false,
  'raftstore.raft-election-timeout-ticks': 20,
  'network.latency': 20,
  'network.jitter': 0,
};
const NO_PREVOTE: SettingChanges = { ...STAGED, 'raftstore.prevote': false };

const range = (from: number, to: number): string[] =>
  Array.from({ length: to - from + 1 }, (_, i) => `s${from + i}`);
const named = (stores: readonly string[]): string =>
  stores
    .join(', ')
    .toUpperCase()
    .replace(/, (\w+)$/, ' and $1');

const until = (condition: string): string => `wait until {${condition}} within 3s`;
const leads = (store: string): string => until(`leader('r1') == '${store}'`);
const has = (store: string, index: number): string =>
  until(`peer('${store}').persisted >= ${index}`);
const confirmed = (client: string): string => until(`client('${client}').last.ok`);
const follows = (store: string): string => until(`peer('${store}').role == 'follower'`);
const restart = (store: string): string => `restart ${store}
${until(`count('raftstore/store-started', e => e.node == '${store}') == 2`)}`;

/** A store ignores votes for one election timeout after it starts. */
const start = (leader = 's1'): string => `
# ${named([leader])} is elected, and every store gets ann = 1.
wait 2s
campaign ${leader}
${leads(leader)}
put ann 1
${until(`op(1).ok && stores().every(s => peer(s.id).applied == 7)`)}`;

const read = (client: string, key: string): string => `
# ${client} asks for ${key}.
${client}: get ${key}
${until(`client('${client}').last.ended`)}`;

const KEYS = 'bob eve kim lee max ned pam ray sam tom una val'.split(' ');
const puts = (count: number): string[] =>
  KEYS.slice(0, count).map((key, i) => `put ${key} ${i + 2}`);
const writesWords = (count: number): string =>
  ['no more writes', 'one write', 'two writes', 'three writes'][count] ?? `${count} writes`;

const cutOff = (writes: number): string => `
# S1 is cut off, and takes ${writesWords(writes)}.
partition s1,c1|s2,s3,c2,c3,pd
${puts(writes).join('\n')}
${has('s1', 7 + writes)}`;

/** S3 acknowledges entries 8 and 9, but does not hear that they are committed. */
const JOE_ON_S3 = `
# c2 writes joe = 30, and gets OK.
c2: put joe 30
${has('s2', 9)}
mend s2 s3
${has('s3', 9)}
cut s2 s3
${confirmed('c2')}`;

const S2_WINS = `
# S2 wins the next term with S3’s vote.
campaign s2
${leads('s2')}
cut s2 s3`;

const scene = (title: string, script: string, stores = 3, settings = STAGED): RuleScene => ({
  title,
  stores,
  settings,
  script,
});

/** The referee's own check of progress follows every scene, and here it is all that matters. */
export const storesFail = (title: string, stores: number): RuleScene => {
  const gone = range(1, (stores - 1) / 2);
  const lose = gone.length === 1 ? 'loses' : 'lose';
  const kills = gone.map((store) => `kill ${store}`).join('\n');
  return scene(title, `${start()}\n# ${named(gone)} ${lose} power.\n${kills}`, stores);
};

export const missedWrite = (title: string): RuleScene =>
  scene(
    title,
    `${start()}
# c1 writes joe = 30, and gets OK. S3 misses the write.
cut s1 s3
put joe 30
${has('s2', 8)}
cut s1 s2
${confirmed('c1')}
# S1 loses power, and S3 asks for votes.
kill s1
campaign s3
wait 100ms
#
wait until {leader('r1') == 's3'} within 300ms
${read('c2', 'joe')}`,
  );

/** S1's log ends in an older term than S3's. With two writes it is just as long. */
export const oldLeaderRuns = (title: string, writes: number): RuleScene =>
  scene(
    title,
    `${start()}${cutOff(writes)}${S2_WINS}${JOE_ON_S3}
# S2 loses power. S1 is reachable again, and runs for leader.
kill s2
heal
${follows('s1')}
campaign s1
wait 100ms
#
wait until {leader('r1') == 's1'} within 300ms
${read('c2', 'joe')}`,
  );

/** The old leader runs in a term that S2 has already won. */
export function twoCandidates(title: string, old: string, isLonger: boolean): RuleScene {
  const voter = old === 's1' ? 's3' : 's1';
  const OLD = named([old]);
  const VOTER = named([voter]);
  return scene(
    title,
    `${start(old)}
# ${OLD} is cut off${isLonger ? ', takes one more write,' : ''} and restarts.
partition ${old}|s2,${voter}
${isLonger ? `put bob 2\n${has(old, 8)}` : ''}
kill ${old}
${restart(old)}
# S2 wins the next term with ${VOTER}’s vote.
hold MsgAppend from s2
campaign s2
${leads('s2')}
# ${OLD} reaches ${VOTER}, and asks for its vote in the same term.
mend ${old} ${voter}
mend ${voter} ${old}
campaign ${old}
wait 100ms`,
    3,
    NO_PREVOTE,
  );
}

export const lateLeader = (title: string, terms: number): RuleScene =>
  scene(
    title,
    `${start()}
# S1 takes bob = 2. Its message to S3 is delayed, and it cannot reach S2.
partition s1|s2,c2
hold MsgAppend from s1 to s3
put bob 2
${has('s1', 8)}
# S2 wins a later term with S3’s vote.
${'campaign s2\n'.repeat(terms)}${leads('s2')}
cut s2 s3
${JOE_ON_S3}
# S1’s old message reaches S3.
release MsgAppend from s1 to s3
wait 100ms
# S2 loses power, and S3 is elected.
kill s2
heal
campaign s3
${leads('s3')}
${read('c2', 'joe')}`,
    3,
    NO_PREVOTE,
  );

/** After one election, the leader's first message to S1 fits. After two, it names an entry that S1 lacks. */
export const oldLeaderFollows = (title: string, writes: number, elections: 1 | 2): RuleScene =>
  scene(
    title,
    `${start()}${cutOff(writes)}
# S2 wins the next term, and c2 writes joe = 30.
campaign s2
${leads('s2')}
c2: put joe 30
${until(`client('c2').last.ok && peer('s3').applied == 9`)}
${elections === 1 ? '' : `# S3 takes over from S2.\ncampaign s3\n${leads('s3')}`}
# S1 is reachable again, and the leader sends it entries.
kill c1
heal
wait 500ms`,
  );

/** S1 leads again, and names an entry at whose index S2 has one of a newer term. */
export const newerEntry = (title: string, goesOn: boolean): RuleScene =>
  scene(
    title,
    `${start()}${cutOff(1)}
# S2 wins the next term, but its entries reach nobody.
hold MsgAppend from s2
campaign s2
${leads('s2')}
${goesOn ? 'c2: put joe 30' : ''}
${has('s2', goesOn ? 9 : 8)}
# S1 is reachable again, and wins with S3’s vote.
heal
${follows('s1')}
campaign s1
${leads('s1')}
# S1 sends its entries to S2.
wait 300ms`,
  );

/** The late message ends `writes` entries before S3's log does. */
export const lateAppend = (title: string, writes: number): RuleScene =>
  scene(
    title,
    `${start()}
# S1 cannot reach S2. It takes bob = 2, and its message to S3 is delayed.
cut s1 s2
put bob 2
${until(`messages().some(m => m.kind == 'append' && m.to == 's3' && m.entries > 0)`)}
hold {messages().find(m => m.kind == 'append' && m.to == 's3' && m.entries > 0).id}
# S1 takes ${writes === 1 ? '' : 'more writes and '}joe = 30, and sends everything again. S3 acknowledges it.
${puts(writes).slice(1).join('\n')}
put joe 30
${until(`peer('s3').lastIndex == ${8 + writes}`)}
hold MsgAppendResponse from s3
${has('s3', 8 + writes)}
# The delayed message reaches S3.
release {messages().find(m => m.kind == 'append' && m.to == 's3').id}
wait 50ms
# S3’s acknowledgment arrives, and c1 gets OK.
cut s1 s3
release all
${confirmed('c1')}
# S1 loses power, and S3 is elected.
kill s1
campaign s3
${leads('s3')}
${read('c2', 'joe')}`,
  );

function split(stores: number, few: number): { script: string; last: string } {
  const these = range(1, few);
  const others = range(few + 1, stores);
  const script = `${start()}
# ${named(these)} ${few === 1 ? 'is' : 'are'} cut off from the other stores.
partition ${these.join(',')},c1|${others.join(',')},c2,c3,pd`;
  return { script, last: `s${stores}` };
}

export function minorityWrites(title: string, stores: number, few: number): RuleScene {
  const { script, last } = split(stores, few);
  return scene(
    title,
    `${script}
# c1 sends joe = 30 to S1.
put joe 30
wait 200ms
# The others elect ${named([last])}.
campaign ${last}
${leads(last)}
${read('c2', 'joe')}`,
    stores,
  );
}

export function minorityReads(title: string, stores: number, few: number): RuleScene {
  const { script, last } = split(stores, few);
  return scene(
    title,
    `${script}
# The others elect ${named([last])}. c2 writes ann = 2, and gets OK.
campaign ${last}
${leads(last)}
c2: put ann 2
${confirmed('c2')}
# c1 asks S1 for ann.
get ann
wait until {client('c1').last.ended} within 300ms`,
    stores,
  );
}

/** Figure 8 of the Raft paper: `copies` stores get an entry of an earlier term, and the last store overwrites it. */
export function figure8(title: string, stores: number, copies: number): RuleScene {
  const rival = `s${stores}`;
  const holders = range(2, copies);
  const RIVAL = named([rival]);
  const spared = range(copies + 1, stores - 1).map((store) => `hold MsgAppend from s1 to ${store}`);
  return scene(
    title,
    `${start()}
# S1 takes bob = 2, and loses power before anyone else has it.
partition s1|${range(2, stores).join(',')}
put bob 2
${has('s1', 8)}
kill c1
kill s1
# ${RIVAL} wins the next term, and loses power before its first entry reaches anyone.
hold MsgAppend from ${rival}
campaign ${rival}
${leads(rival)}
${has(rival, 8)}
kill ${rival}
discard MsgAppend from ${rival}
# S1 returns, wins, and copies bob to ${named(holders)}.
heal
${restart('s1')}
${spared.join('\n')}
campaign s1
campaign s1
${until(holders.map((store) => `peer('${store}').lastIndex == 8`).join(' && '))}
hold MsgAppend from s1
wait 80ms
# S1 loses power again. ${RIVAL} returns and wins, because its log ends in a newer term.
kill s1
discard all from s1
release all
${restart(rival)}
campaign ${rival}
campaign ${rival}
${leads(rival)}
wait 200ms`,
    stores,
    { ...NO_PREVOTE, 'raftstore.raft-max-size-per-msg': 1 },
  );
}

export const newLeaderReads = (title: string, stores: number): RuleScene => {
  const others = range(2, stores);
  return scene(
    title,
    `${start()}
# c1 writes joe = 30, and gets OK. Only S1 knows that it is committed.
put joe 30
${until(others.map((store) => `peer('${store}').lastIndex == 8`).join(' && '))}
${others.map((store) => `cut s1 ${store}`).join('\n')}
${confirmed('c1')}
# S2 is elected. Its heartbeats arrive, but its first entry is delayed.
hold MsgAppend from s2
campaign s2
${leads('s2')}
${follows('s1')}
heal
# c2 asks for joe.
c2: get joe
wait until {client('c2').last.ended} within 800ms`,
    stores,
  );
};
