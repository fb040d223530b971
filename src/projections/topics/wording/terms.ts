// The glossary of terms that a newcomer may not know. Each has two lines: what it is, and why it exists.

import { perLanguage, t } from '../../../language/translate.ts';

interface Term {
  /** The words that link to this term, separated by `|`. Matching is case-insensitive. */
  readonly forms?: string;
  /** Extra forms that link to this term only in diagram labels, because in prose they are everyday words. */
  readonly labelForms?: string;
  readonly is: string;
  readonly why: string;
}

// Untranslated: the keys are ids, which the manual's glossary uses as its headings.
export const TERMS: Readonly<Record<string, () => Term>> = {
  store: () => ({
    forms: t('store|stores'),
    is: t('A computer that keeps data: one TiKV server with its own disk.'),
    why: t('There are several, so that the data survives when one fails.'),
  }),
  leader: () => ({
    forms: t('leader|leaders'),
    is: t('The one replica of a Region that handles writes, and by default reads too.'),
    why: t('If several did, they could accept two writes that contradict each other.'),
  }),
  follower: () => ({
    forms: t('follower|followers'),
    labelForms: t('follow|follows|lag|lags'),
    is: t('A replica that copies whatever the leader writes.'),
    why: t('It has the data ready, so it can take over when the leader fails.'),
  }),
  candidate: () => ({
    forms: t('candidate|candidates'),
    is: t('A store that asks the others to vote for it.'),
    why: t('It has not heard from a leader for a while, and without a leader nobody can write.'),
  }),
  'safety check': () => ({
    forms: t('safety check|safety checks'),
    is: t('A test that Loom runs after every event, such as “one leader per term”.'),
    why: t('It shows what a rule is for: switch the rule off, and a check can fail.'),
  }),
  learner: () => ({
    forms: t('learner|learners'),
    is: t('A replica that gets all data but has no vote yet.'),
    why: t('While it is still empty, its vote would only make decisions slower.'),
  }),
  voter: () => ({
    forms: t('voter|voters'),
    is: t('A replica that counts toward a majority, in elections and for commits.'),
    why: t('A new replica becomes one only after it has caught up, so it slows nothing down.'),
  }),
  replica: () => ({
    forms: t('replica|replicas'),
    is: t('One store’s copy of a Region.'),
    why: t('With three copies, one store can fail and nothing is lost.'),
  }),
  region: () => ({
    forms: t('region|regions'),
    is: t('A range of neighboring keys, with its own replicas and its own leader.'),
    why: t('Regions let many stores share the data and the work.'),
  }),
  term: () => ({
    forms: t('term|terms'),
    is: t('The number of an election. Each new one is higher; TiKV starts counting at 5.'),
    why: t('It tells old leaders from new ones: the higher number wins.'),
  }),
  vote: () => ({
    forms: t('vote|votes'),
    is: t('A store’s support for a candidate. Each store has one vote per term.'),
    why: t('Only one candidate can get a majority, so a term never has two leaders.'),
  }),
  'pre-vote': () => ({
    forms: t('pre-vote|pre-votes|pre-candidate|pre-candidates|pre-cand.'),
    is: t('A store asks whether it could win before it starts an election.'),
    why: t('A store with a bad link would otherwise disturb a leader that works well.'),
  }),
  heartbeat: () => ({
    forms: t('heartbeat|heartbeats'),
    is: t('A short message that tells the followers that the leader is still there.'),
    why: t('As long as heartbeats arrive, no other store asks for votes.'),
  }),
  'region heartbeat': () => ({
    forms: t('region heartbeat|region heartbeats'),
    is: t('A leader’s regular report to PD about its Region.'),
    why: t('PD learns of every change from these reports, and sends its orders back in reply.'),
  }),
  'election timeout': () => ({
    forms: t('election timeout|election timeouts|election timer|election timers'),
    is: t('How long a store waits for its leader before it asks for votes.'),
    why: t('It is random, so two stores rarely ask at the same time.'),
  }),
  majority: () => ({
    forms: t('majority|majorities'),
    is: t('More than half of the replicas: two of three, three of five.'),
    why: t('Any two majorities share a store, so a decision is never forgotten.'),
  }),
  quorum: () => ({
    forms: t('quorum|quorums'),
    is: t('The replicas that must agree on a decision: a majority.'),
    why: t('Any two quorums share a store, so a decision is never forgotten.'),
  }),
  log: () => ({
    forms: t('log|logs'),
    is: t('The list of all writes, in the order in which the leader accepted them.'),
    why: t('Stores that apply the same log have the same data.'),
  }),
  entry: () => ({
    forms: t('entry|entries'),
    is: t('One line of the log: a write, or a change to the Region itself.'),
    why: t('Its number, or index, is the same on every store. TiKV’s first is 6.'),
  }),
  'no-op': () => ({
    forms: t('no-op|no-ops'),
    is: t('An empty entry, the first one of each new leader.'),
    why: t(
      'A leader may count copies only of its own entries. This one commits the older ones with it.',
    ),
  }),
  committed: () => ({
    forms: t('committed'),
    is: t(
      'Final. An entry is committed once its leader knows that a majority has it, and a transaction once its primary is committed.',
    ),
    why: t('No failure can undo it, so the client can be told that it is done.'),
  }),
  'commit index': () => ({
    forms: t('commit index|commit indexes'),
    is: t('The number of the newest entry that is final.'),
    why: t('Stores may apply entries up to that point, and no further.'),
  }),
  applied: () => ({
    forms: t('applied'),
    is: t('Executed: the entry’s write is now in the store’s data.'),
    why: t('Before that, it is only in the log, and a read would miss it.'),
  }),
  snapshot: () => ({
    forms: t('snapshot|snapshots'),
    is: t('A complete copy of a Region’s data.'),
    why: t(
      'A store that was away for a long time needs entries that the others have already deleted.',
    ),
  }),
  'snapshot isolation': () => ({
    forms: t('snapshot isolation'),
    is: t(
      'A transaction’s plain reads see the data as it was at its start timestamp, plus its own writes.',
    ),
    why: t(
      'These reads fit together, even while others write. But write skew is possible, so it is not serializable.',
    ),
  }),
  lease: () => ({
    forms: t('lease|leases'),
    is: t('A short time in which a leader may answer reads alone.'),
    why: t(
      'It ends before the followers’ election timeouts do. A late leadership transfer or a clock jump can still make such a read stale.',
    ),
  }),
  'read index': () => ({
    forms: t('read index|read indexes'),
    is: t(
      'The leader’s commit index when a read arrives. The leader gives it out once it is sure that it still leads.',
    ),
    why: t('A store that has applied its log that far cannot return stale data.'),
  }),
  match: () => ({
    labelForms: t('match|matches'),
    is: t('The newest entry that this follower has in common with the leader.'),
    why: t('From these numbers the leader sees what a majority has.'),
  }),
  next: () => ({
    labelForms: t('next'),
    is: t('The entry that the leader sends to this follower next.'),
    why: t('Each follower can be at a different place in the log.'),
  }),
  probe: () => ({
    labelForms: t('probe|probes'),
    is: t('The leader looks for the last entry that a follower has in common with it.'),
    why: t('It sends little until it knows where their logs agree.'),
  }),
  replicate: () => ({
    forms: t('repl'),
    labelForms: t('replicate|replicates'),
    is: t('The leader sends entries as they come, without waiting for each answer.'),
    why: t('It knows where this follower’s log agrees with its own.'),
  }),
  'outcome unknown': () => ({
    forms: t('outcome unknown'),
    labelForms: t('unknown|unknowns'),
    is: t('The client cannot know whether its write happened: the answer was lost.'),
    why: t('Reporting a failure would be a guess, because the write may still take effect.'),
  }),
  gc: () => ({
    forms: t('gc|garbage collection|garbage collections'),
    is: t('Garbage collection removes old versions that no read can see anymore.'),
    why: t('Every write adds a version, so they would otherwise fill the disks.'),
  }),
  trim: () => ({
    labelForms: t('trim|trims'),
    is: t('Log compaction: dropping old log entries that are already applied.'),
    why: t('It keeps the log short. Keys and their versions stay as they are.'),
  }),
  seek: () => ({
    forms: t('seek|seeks'),
    is: t('Jumps to the first key at or after the one you name.'),
    why: t('The keys are sorted, so it need not look at the others.'),
  }),
  scan: () => ({
    forms: t('scan|scans'),
    is: t('Reads all keys in a range, in order.'),
    why: t('Databases use it to read a table or an index.'),
  }),
  hash: () => ({
    forms: t('hash|hashes'),
    is: t('A number computed from a key. Similar keys get unrelated numbers.'),
    why: t('It spreads keys evenly, but loses their order.'),
  }),
  epoch: () => ({
    forms: t('epoch|epochs'),
    is: t(
      'Two numbers of a Region: its version counts splits and merges, and its conf_ver counts membership changes.',
    ),
    why: t('They let a store notice that a client’s information is out of date.'),
  }),
  'joint consensus': () => ({
    forms: t('joint consensus'),
    labelForms: t('joint'),
    is: t('During a membership change, both the old and the new members must agree.'),
    why: t('Otherwise both groups could elect a leader of their own.'),
  }),
  conf: () => ({
    labelForms: t('conf|confs'),
    is: t('An entry that changes which stores have a replica.'),
    why: t('It is in the log, so that all stores agree on who may vote.'),
  }),
  split: () => ({
    forms: t('split|splits'),
    is: t('One Region becomes two, at a key inside its range.'),
    why: t('Small Regions are easy to move to other stores. The split itself copies no data.'),
  }),
  merge: () => ({
    forms: t('merge|merges'),
    is: t('Two neighboring Regions become one.'),
    why: t('Every Region costs heartbeats, however small it is. The merge itself copies no data.'),
  }),
  pd: () => ({
    forms: t('pd|pds|placement driver|placement drivers'),
    is: t('The placement driver. It knows where each Region is and gives out timestamps.'),
    why: t('Each store sees only its own part. PD sees the whole cluster.'),
  }),
  operator: () => ({
    forms: t('operator|operators'),
    is: t('An order from PD: move a replica, change the leader, split a Region.'),
    why: t('Operators spread load and data evenly, and replace lost replicas.'),
  }),
  client: () => ({
    forms: t('client|clients'),
    is: t('A program that reads and writes data.'),
    why: t('It remembers which store leads, so most requests go straight there.'),
  }),
  transaction: () => ({
    forms: t('transaction|transactions'),
    is: t('Several writes that either all happen or all fail.'),
    why: t('Money that leaves one account must arrive in the other.'),
  }),
  'raw key': () => ({
    forms: t('raw key|raw keys'),
    is: t(
      'A key that is written without a transaction. It has one value, and no versions or locks.',
    ),
    why: t('It is cheaper to write. Transactions do not see it, and keep their own keys apart.'),
  }),
  timestamp: () => ({
    forms: t('timestamp|timestamps'),
    is: t('A number from PD. Each one is higher than all before it.'),
    why: t('It puts all transactions in one order, without comparing the clocks of computers.'),
  }),
  'start timestamp': () => ({
    forms: t('start timestamp|start timestamps|start_ts'),
    is: t('The moment that a transaction’s plain reads see, unless it uses read committed.'),
    why: t('It sees the data as it was then, however long it runs.'),
  }),
  'commit timestamp': () => ({
    forms: t('commit timestamp|commit timestamps|commit_ts'),
    is: t('The moment when the transaction’s writes become visible.'),
    why: t('It is fixed only when all keys are locked, so that no read can miss it.'),
  }),
  version: () => ({
    forms: t('version|versions'),
    is: t('One value of a key, with the timestamp at which it takes effect.'),
    why: t('Old ones are kept, so readers need not wait for writers.'),
  }),
  mvcc: () => ({
    forms: t('mvcc'),
    is: t('Multi-version concurrency control: each key keeps several versions.'),
    why: t('Readers get a consistent view of all data while others write.'),
  }),
  lock: () => ({
    forms: t('lock|locks|unlock|unlocks'),
    is: t('A mark on a key: a transaction is about to change it, or needs it to stay as it is.'),
    why: t('It keeps others from changing the key until the transaction is decided.'),
  }),
  latch: () => ({
    forms: t('latch|latches'),
    is: t('A mark in a store’s memory: a request is writing this key right now.'),
    why: t('Other writes wait for it, so the key cannot change between a check and the write.'),
  }),
  'two-phase commit': () => ({
    forms: t('two-phase commit|2PC'),
    is: t('A transaction first locks every key that it writes, and then commits them.'),
    why: t('Each Region has its own log, so no single entry can change keys in two Regions.'),
  }),
  'lost update': () => ({
    forms: t('lost update|lost updates'),
    is: t('A transaction overwrites a change that it never saw.'),
    why: t(
      'TiKV prevents it in optimistic transactions. A pessimistic one must lock the key as it reads, because a plain read is not checked.',
    ),
  }),
  'dirty read': () => ({
    forms: t('dirty read|dirty reads'),
    is: t('A transaction sees a value that another has not committed, and may still roll back.'),
    why: t('TiKV prevents it: others see a new value only once its transaction has committed.'),
  }),
  'read skew': () => ({
    forms: t('read skew'),
    is: t(
      'A transaction reads one key before another’s commit and a second key after it, so the values do not fit together.',
    ),
    why: t('Reading both keys at one timestamp prevents it. Read committed allows it.'),
  }),
  'write skew': () => ({
    forms: t('write skew'),
    is: t(
      'Each of two transactions changes a key that the other only read, and neither sees the other’s change.',
    ),
    why: t(
      'Snapshot isolation allows it, because they write different keys. Locking keys as they are read prevents it.',
    ),
  }),
  phantom: () => ({
    forms: t('phantom|phantoms|phantom read|phantom reads'),
    is: t('A key that another transaction inserts into a range that this one has scanned.'),
    why: t(
      'A second scan of a snapshot does not see it. But TiKV cannot lock a range, so a locking scan can, and write skew remains.',
    ),
  }),
  'read committed': () => ({
    forms: t('read committed'),
    is: t(
      'An isolation level in which each read gets a fresh timestamp, and sees everything committed by then.',
    ),
    why: t('Reads are more recent, but two reads in one transaction can disagree.'),
  }),
  serializable: () => ({
    forms: t('serializable|serializability'),
    is: t(
      'Transactions read and leave the same values as if they had run one at a time, in some order.',
    ),
    why: t(
      'Then transactions that are correct alone are also correct together. TiKV does not promise this.',
    ),
  }),
  prewrite: () => ({
    forms: t('prewrite|prewrites'),
    is: t('The first phase of a commit: all keys are locked, with their new values beside them.'),
    why: t('With every key locked, the commit cannot fail halfway.'),
  }),
  commit: () => ({
    forms: t('commit|commits'),
    is: t('The decision that makes a write or a transaction final.'),
    why: t('From here on it can no longer be lost or undone.'),
  }),
  push: () => ({
    labelForms: t('push|pushes'),
    is: t('A reader marks a running transaction’s primary: it can commit only after this read.'),
    why: t('So the reader can take the old value, and does not have to wait.'),
  }),
  primary: () => ({
    forms: t('primary|primaries'),
    is: t(
      'The one key whose commit decides the whole transaction. In an async commit, its lock lists the other keys instead.',
    ),
    why: t('If the client dies, everybody asks this key and gets the same answer.'),
  }),
  rollback: () => ({
    forms: t('rollback|rollbacks'),
    labelForms: t('undo|undoes'),
    is: t('The transaction is aborted: its locks are removed, and no value changes.'),
    why: t('A rollback record stays behind, so that a late message cannot revive it.'),
  }),
  'write conflict': () => ({
    forms: t('write conflict|write conflicts'),
    is: t('Another transaction has written or locked the key since this one began.'),
    why: t('Committing could overwrite a change that it never saw, so it has to start over.'),
  }),
  optimistic: () => ({
    forms: t('optimistic'),
    is: t('A transaction that takes its locks and checks for conflicts only when it commits.'),
    why: t('It is the faster way if conflicts are rare. After a conflict, it must start over.'),
  }),
  pessimistic: () => ({
    forms: t('pessimistic'),
    is: t(
      'A transaction that can lock a key before its commit, and waits if the lock is taken. A plain read locks nothing.',
    ),
    why: t(
      'Nobody else can change a key once it is locked, so that key causes no conflict at the commit.',
    ),
  }),
  deadlock: () => ({
    forms: t('deadlock|deadlocks'),
    is: t('Two transactions wait for each other’s locks.'),
    why: t('Neither can proceed, so one has to roll back.'),
  }),
  'safe point': () => ({
    forms: t('safe point|safe points|safepoint|safepoints'),
    is: t('A timestamp. Versions that were replaced before it may be deleted.'),
    why: t('It stays behind the oldest reader, so nobody misses a version.'),
  }),
  'stale read': () => ({
    forms: t('stale read|stale reads'),
    is: t('A read that asks for a moment in the past, so that a nearby replica can answer alone.'),
    why: t(
      'It trades freshness for speed. Old data is a bug only if the reader asked for the newest.',
    ),
  }),
  'safe timestamp': () => ({
    forms: t('safe timestamp|safe timestamps|safe-ts'),
    is: t(
      'The timestamp up to which a replica has every commit of its Region. TiKV calls it safe-ts.',
    ),
    why: t('Nothing can change up to there, so the replica answers without asking the leader.'),
  }),
  'resolved-ts': () => ({
    forms: t('resolved-ts|resolved timestamp'),
    is: t('A leader’s promise that nothing more will commit at or before this timestamp.'),
    why: t(
      'It becomes a replica’s safe timestamp once that replica has applied enough of the log.',
    ),
  }),
  min_commit_ts: () => ({
    forms: t('min_commit_ts'),
    is: t('The earliest commit timestamp that a lock allows.'),
    why: t(
      'It is later than the reads that did not see the lock, so the commit cannot change their answers.',
    ),
  }),
  'async commit': () => ({
    forms: t('async commit|async commits'),
    is: t('A commit that is final as soon as all keys are locked.'),
    why: t('The client need not wait for the commit records to reach the leader and a majority.'),
  }),
};

/** A regular expression that matches every glossary term in one language, and a map from each match to its term. */
interface Finder {
  readonly pattern: RegExp;
  readonly termByForm: ReadonlyMap<string, string>;
}

/** Only Latin-script forms need word boundaries, because Chinese has no spaces between words. */
function patternOf(form: string): string {
  const before = /^\w/.test(form) ? '(?<![\\w-])' : '';
  const after = /[\w.]$/.test(form) ? '(?![\\w-])' : '';
  return before + form.replaceAll(/[\\^$.*+?()[\]{}]/g, '\\$&') + after;
}

function finderOf(isLabel: boolean): Finder {
  const termByForm = new Map<string, string>();
  for (const [term, entry] of Object.entries(TERMS)) {
    const { forms, labelForms } = entry();
    const all = [forms, isLabel ? labelForms : undefined].flatMap((each) => each?.split('|') ?? []);
    for (const form of all) termByForm.set(form.toLowerCase(), term);
  }
  // The longest form wins, so `commit index` is not read as `commit`.
  const longestFirst = [...termByForm.keys()].toSorted((a, b) => b.length - a.length);
  return { pattern: new RegExp(longestFirst.map(patternOf).join('|'), 'gi'), termByForm };
}

const finders = perLanguage(() => ({ inProse: finderOf(false), inLabels: finderOf(true) }));

export interface TermPiece {
  readonly text: string;
  /** The key in `TERMS`, or null for ordinary text. */
  readonly term: string | null;
}

/**
 * Patterns that detect when a glossary word has another meaning. Each is matched against the sentence with the word
 * replaced by `§`, and paired with the term to link to instead, or null for no link.
 */
// Untranslated: these are the ids of terms.
const OTHER_SENSES: Readonly<Record<string, readonly [RegExp, string | null]>> = {
  version: [
    /epoch|conf_ver|§ of (?:its|the|a) Region|Region[^§]*§ \d|Region’s §|Region 的§/i,
    'epoch',
  ],
  heartbeat: [/\bPD\b|§ of Region|Region (?:\d+ )?的§/, 'region heartbeat'],
  snapshot: [
    /transaction|timestamp|事务|时间戳|\b(?:c\d|[a-z])(?:’s | 的)§/i,
    'snapshot isolation',
  ],
  split: [/(?:network|cluster|votes?) (?:is |are )?§|§ (?:votes?|brain)/i, null],
  store: [
    /(?:\b(?:to|can|must|we|they|it|TiKV)) § (?:the|an?|its|their|them|it|each|every|all)\b/i,
    null,
  ],
  term: [/in § of|(?:long|short) §/i, null],
};

function termAt(finder: Finder, text: string, { 0: word, index }: RegExpExecArray): string | null {
  const name = finder.termByForm.get(word.toLowerCase());
  if (name === undefined) return null;
  const [pattern, other = null] = OTHER_SENSES[name] ?? [];
  const marked = `${text.slice(0, index)}§${text.slice(index + word.length)}`;
  const sentence = marked.split(/[.?!]\s|[。？！]/).find((each) => each.includes('§')) ?? marked;
  return pattern?.test(sentence) === true ? other : name;
}

/** Splits text into pieces, marking the first occurrence of each term. */
export function termsIn(text: string): TermPiece[] {
  const pieces: TermPiece[] = [];
  const seen = new Set<string>();
  const { inProse } = finders();
  let end = 0;
  for (const found of text.matchAll(inProse.pattern)) {
    const term = termAt(inProse, text, found);
    if (term === null || seen.has(term)) continue;
    seen.add(term);
    if (found.index > end) pieces.push({ text: text.slice(end, found.index), term: null });
    pieces.push({ text: found[0], term });
    end = found.index + found[0].length;
  }
  if (end < text.length) pieces.push({ text: text.slice(end), term: null });
  return pieces;
}

/** Returns the glossary terms that appear in a diagram label. */
export function termsOf(label: string): string[] {
  const { inLabels } = finders();
  return [...label.matchAll(inLabels.pattern)].flatMap(
    (found) => termAt(inLabels, label, found) ?? [],
  );
}
