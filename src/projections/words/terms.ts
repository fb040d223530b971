// The terms that a newcomer may not know, in two lines each: what it is, and why there is such a thing. Every view that
// explains a word reads it here.

export interface Term {
  readonly is: string;
  readonly why: string;
}

const term = (is: string, why: string): Term => ({ is, why });

/** By the word, as it stands on the screen. */
export const TERMS: Readonly<Record<string, Term>> = {
  store: term(
    'A computer that keeps data: one TiKV server with its own disk.',
    'There are several, so that the data survives when one fails.',
  ),
  leader: term(
    'The one replica of a Region that handles writes, and by default reads too.',
    'If several did, they could accept two writes that contradict each other.',
  ),
  follower: term(
    'A replica that copies whatever the leader writes.',
    'It has the data ready, so it can take over when the leader fails.',
  ),
  candidate: term(
    'A store that asks the others to vote for it.',
    'It has not heard from a leader for a while, and without a leader nobody can write.',
  ),
  learner: term(
    'A replica that gets all data but has no vote yet.',
    'While it is still empty, its vote would only make decisions slower.',
  ),
  voter: term(
    'A replica that counts toward a majority, in elections and for commits.',
    'A new replica becomes one only after it has caught up, so it slows nothing down.',
  ),
  replica: term(
    'One store’s copy of a Region.',
    'With three copies, one store can fail and nothing is lost.',
  ),
  region: term(
    'A range of neighboring keys, with its own replicas and its own leader.',
    'Regions let many stores share the data and the work.',
  ),
  term: term(
    'The number of an election. Each new one is higher; TiKV starts counting at 5.',
    'It tells old leaders from new ones: the higher number wins.',
  ),
  vote: term(
    'A store’s support for a candidate. Each store has one vote per term.',
    'Only one candidate can get a majority, so a term never has two leaders.',
  ),
  'pre-vote': term(
    'A store asks whether it could win before it starts an election.',
    'A store with a bad link would otherwise disturb a leader that works well.',
  ),
  heartbeat: term(
    'A short message that tells the followers that the leader is still there.',
    'As long as heartbeats arrive, no other store asks for votes.',
  ),
  'region heartbeat': term(
    'A leader’s regular report to PD about its Region.',
    'PD learns of every change from these reports, and sends its orders back in reply.',
  ),
  'election timeout': term(
    'How long a store waits for its leader before it asks for votes.',
    'It is random, so two stores rarely ask at the same time.',
  ),
  majority: term(
    'More than half of the replicas: two of three, three of five.',
    'Any two majorities share a store, so a decision is never forgotten.',
  ),
  quorum: term(
    'The replicas that must agree on a decision: a majority.',
    'Any two quorums share a store, so a decision is never forgotten.',
  ),
  log: term(
    'The list of all writes, in the order in which the leader accepted them.',
    'Stores that apply the same log have the same data.',
  ),
  entry: term(
    'One line of the log: a write, or a change to the Region itself.',
    'Its index gives it the same position on every store.',
  ),
  'no-op': term(
    'An empty entry, the first one of each new leader.',
    'A leader may count copies only of its own entries. This one commits the older ones with it.',
  ),
  committed: term(
    'Final. An entry is committed once its leader knows that a majority has it, and a transaction once its primary is committed.',
    'No failure can undo it, so the client can be told that it is done.',
  ),
  'commit index': term(
    'The number of the newest entry that is final.',
    'Stores may apply entries up to that point, and no further.',
  ),
  applied: term(
    'Executed: the entry’s write is now in the store’s data.',
    'Before that, it is only in the log, and a read would miss it.',
  ),
  snapshot: term(
    'A complete copy of a Region’s data.',
    'A store that was away for a long time needs entries that the others have already deleted.',
  ),
  'snapshot isolation': term(
    'A transaction reads all data as it was at its start timestamp.',
    'What it reads always fits together, even while others write.',
  ),
  lease: term(
    'A short time in which a leader may answer reads alone.',
    'It ends before the followers’ election timeouts do. A late leadership transfer or a clock jump can still make such a read stale.',
  ),
  'read index': term(
    'The leader’s commit index when a read arrives. The leader gives it out once it is sure that it still leads.',
    'A store that has applied its log that far cannot return stale data.',
  ),
  match: term(
    'The newest entry that this follower has in common with the leader.',
    'From these numbers the leader sees what a majority has.',
  ),
  next: term(
    'The entry that the leader sends to this follower next.',
    'Each follower can be at a different place in the log.',
  ),
  probe: term(
    'The leader looks for the last entry that a follower has in common with it.',
    'It sends little until it knows where their logs agree.',
  ),
  replicate: term(
    'The leader sends entries as they come, without waiting for each answer.',
    'It knows where this follower’s log agrees with its own.',
  ),
  'outcome unknown': term(
    'The client cannot know whether its write happened: the answer was lost.',
    'Reporting a failure would be a guess, because the write may still take effect.',
  ),
  gc: term(
    'Garbage collection removes old versions that no read can see anymore.',
    'Every write adds a version, so they would otherwise fill the disks.',
  ),
  trim: term(
    'Log compaction: dropping old log entries that are already applied.',
    'It keeps the log short. Keys and their versions stay as they are.',
  ),
  seek: term(
    'Jumps to the first key at or after the one you name.',
    'The keys are sorted, so it need not look at the others.',
  ),
  scan: term(
    'Reads all keys in a range, in order.',
    'Databases use it to read a table or an index.',
  ),
  hash: term(
    'A number computed from a key. Similar keys get unrelated numbers.',
    'It spreads keys evenly, but loses their order.',
  ),
  epoch: term(
    'Two numbers of a Region: its version counts splits and merges, and its conf_ver counts membership changes.',
    'They let a store notice that a client’s information is out of date.',
  ),
  'joint consensus': term(
    'During a membership change, both the old and the new members must agree.',
    'Otherwise both groups could elect a leader of their own.',
  ),
  conf: term(
    'An entry that changes which stores have a replica.',
    'It is in the log, so that all stores agree on who may vote.',
  ),
  split: term(
    'One Region becomes two, at a key inside its range.',
    'Small Regions are easy to move to other stores. The split itself copies no data.',
  ),
  merge: term(
    'Two neighboring Regions become one.',
    'Every Region costs heartbeats, however small it is. The merge itself copies no data.',
  ),
  pd: term(
    'The placement driver. It knows where each Region is and gives out timestamps.',
    'Each store sees only its own part. PD sees the whole cluster.',
  ),
  operator: term(
    'An order from PD: move a replica, change the leader, split a Region.',
    'Operators spread load and data evenly, and replace lost replicas.',
  ),
  client: term(
    'A program that reads and writes data.',
    'It caches which store leads each Region, so it seldom has to ask PD.',
  ),
  transaction: term(
    'Several writes that either all happen or all fail.',
    'Money that leaves one account must arrive in the other.',
  ),
  timestamp: term(
    'A number from PD. Each one is higher than all before it.',
    'It puts all transactions in one order, without comparing the clocks of computers.',
  ),
  'start timestamp': term(
    'The moment that a transaction reads at.',
    'It sees the data as it was then, however long it runs.',
  ),
  'commit timestamp': term(
    'The moment when the transaction’s writes become visible.',
    'It is fixed only when all keys are locked, so that no read can miss it.',
  ),
  version: term(
    'One value of a key, with the timestamp at which it takes effect.',
    'Old ones are kept, so readers need not wait for writers.',
  ),
  mvcc: term(
    'Multi-version concurrency control: each key keeps several versions.',
    'Readers get a consistent view of all data while others write.',
  ),
  lock: term(
    'A mark on a key: a transaction is about to change it, or needs it to stay as it is.',
    'It keeps others from changing the key until the transaction is decided.',
  ),
  prewrite: term(
    'The first phase of a commit: all keys are locked, with their new values beside them.',
    'With every key locked, the commit cannot fail halfway.',
  ),
  commit: term(
    'The decision that makes a write or a transaction final.',
    'From here on it can no longer be lost or undone.',
  ),
  push: term(
    'A reader marks a running transaction’s primary: it can commit only after this read.',
    'So the reader can take the old value, and does not have to wait.',
  ),
  primary: term(
    'The one key whose commit decides the whole transaction. In an async commit, its lock lists the other keys instead.',
    'If the client dies, everybody asks this key and gets the same answer.',
  ),
  rollback: term(
    'The transaction is aborted: its locks are removed, and no value changes.',
    'A rollback record stays behind, so that a late message cannot revive it.',
  ),
  'write conflict': term(
    'Another transaction has changed the key since this one began.',
    'Committing would overwrite a change that it never saw, so it has to start over.',
  ),
  deadlock: term(
    'Two transactions wait for each other’s locks.',
    'Neither can proceed, so one is aborted.',
  ),
  'safe point': term(
    'A timestamp. Versions that were replaced before it may be deleted.',
    'It stays behind the oldest reader, so nobody misses a version.',
  ),
  min_commit_ts: term(
    'The earliest commit timestamp that a lock allows.',
    'It is later than the reads that did not see the lock, so the commit cannot change their answers.',
  ),
  'async commit': term(
    'A commit that is final as soon as all keys are locked.',
    'It saves the client one round trip.',
  ),
};

/** Other forms of a term. */
const ALSO: Readonly<Record<string, string>> = {
  'placement driver': 'pd',
  joint: 'joint consensus',
  unknown: 'outcome unknown',
  follow: 'follower',
  repl: 'replicate',
  'pre-candidate': 'pre-vote',
  'pre-cand.': 'pre-vote',
  'election timer': 'election timeout',
  safepoint: 'safe point',
  'garbage collection': 'gc',
  majorities: 'majority',
  entries: 'entry',
  commits: 'commit',
  lag: 'follower',
  lags: 'follower',
  undo: 'rollback',
  unlock: 'lock',
  start_ts: 'start timestamp',
  commit_ts: 'commit timestamp',
};

/** In a sentence these are everyday words. */
const EVERYDAY: readonly string[] = [
  'next',
  'match',
  'undo',
  'lag',
  'lags',
  'probe',
  'conf',
  'replicate',
  'joint',
  'unknown',
  'follow',
  'push',
  'trim',
];

/** The longest first: `commit index` before `commit`. */
function finder(words: readonly string[]): RegExp {
  const longest = words.toSorted((a, b) => b.length - a.length);
  const any = longest.map((word) => word.replaceAll('.', '\\.')).join('|');
  return new RegExp(`(?<![\\w-])(${any})(?:s|es)?(?![\\w-])`, 'gi');
}

const WORDS = [...Object.keys(TERMS), ...Object.keys(ALSO)];
const IN_LABELS = finder(WORDS);
const IN_PROSE = finder(WORDS.filter((word) => !EVERYDAY.includes(word)));

export interface Piece {
  readonly text: string;
  /** The key in `TERMS`; null: plain words. */
  readonly term: string | null;
}

/**
 * Words with a second meaning. Each pattern is tried on the word's sentence, in which the word is replaced by `§`. Null is
 * the everyday meaning, which gets no link.
 */
const OTHER_SENSES: Readonly<Record<string, readonly [RegExp, string | null]>> = {
  version: [/epoch|conf_ver|§ of (?:its|the|a) Region|Region[^§]*§ \d|Region’s §/i, 'epoch'],
  heartbeat: [/\bPD\b|§ of Region/, 'region heartbeat'],
  snapshot: [/transaction|timestamp/i, 'snapshot isolation'],
  split: [/(?:network|cluster|votes?) (?:is |are )?§|§ (?:votes?|brain)/i, null],
  store: [
    /(?:\b(?:to|can|must|we|they|it|TiKV)) § (?:the|an?|its|their|them|it|each|every|all)\b/i,
    null,
  ],
  term: [/in § of|(?:long|short) §/i, null],
};

function termAt(text: string, { 0: word, 1: stem = '', index }: RegExpExecArray): string | null {
  const small = stem.toLowerCase();
  const name = ALSO[small] ?? small;
  const [pattern, other = null] = OTHER_SENSES[name] ?? [];
  const marked = `${text.slice(0, index)}§${text.slice(index + word.length)}`;
  const sentence = marked.split(/[.?!]\s/).find((each) => each.includes('§')) ?? marked;
  return pattern?.test(sentence) === true ? other : name;
}

/** A sentence in pieces, with each term marked where it comes first. */
export function termsIn(text: string): Piece[] {
  const pieces: Piece[] = [];
  const seen = new Set<string>();
  let end = 0;
  for (const found of text.matchAll(IN_PROSE)) {
    const term = termAt(text, found);
    if (term === null || seen.has(term)) continue;
    seen.add(term);
    if (found.index > end) pieces.push({ text: text.slice(end, found.index), term: null });
    pieces.push({ text: found[0], term });
    end = found.index + found[0].length;
  }
  if (end < text.length) pieces.push({ text: text.slice(end), term: null });
  return pieces;
}

/** The terms of a label in a picture. */
export const termsOf = (label: string): string[] =>
  [...label.matchAll(IN_LABELS)].flatMap((found) => termAt(label, found) ?? []);
