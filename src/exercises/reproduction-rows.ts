// Computes the diagram for one step of a rule exercise's failing run: a row of cells for each store's log or each key.

import { t } from '../language/translate.ts';
import { entryLabel } from '../projections/pictures/cluster/entry-label.ts';
import { STATE_LABELS } from '../projections/topics/pd/pd-group-words.ts';
import { entryState, lastIndexOf } from '../projections/topics/raft/entry-state.ts';
import { isAlive, isPaused, replicasOf } from '../projections/topics/cluster/selectors.ts';
import { canTalk } from '../projections/topics/cluster/reach.ts';
import { hasEntry } from '../projections/topics/raft/writes.ts';
import { capital, counted, listed, nodeName, shown } from '../projections/state/format.ts';
import { entryAt } from '../projections/state/log-window.ts';
import {
  isVersion,
  valueOf,
  type KeyVersions,
  type TrackedTxn,
} from '../projections/state/mvcc.ts';
import type { LogEntry, Replica } from '../projections/state/raft.ts';
import type { World } from '../projections/state/world.ts';
import { tsWord, txnName } from '../projections/topics/transactions/txn-words.ts';
import type { NodeId, RegionId } from '../tikv/ids.ts';
import { asSentence } from '../projections/topics/wording/line.ts';
import { txnStateWords } from '../projections/topics/transactions/progress-words.ts';

export interface ReproCell {
  /** The cell's position in the row, from 0. */
  readonly column: number;
  /** The log entry's index, if the cell shows one. */
  readonly index: number | null;
  /** Whether a log entry has reached the disk. The cell's color comes from `look`. */
  readonly state?: 'memory' | 'applied';
  /** The cell's main label. `when` is its secondary label, such as a term or timestamp. */
  readonly what: string;
  readonly when: string;
  /** The label used in the compact version of the diagram. */
  readonly short: string;
  /** `first` is a leader's empty entry, `open` is not committed, and `confirmed` has been acknowledged to its client. */
  readonly look: 'first' | 'open' | 'committed' | 'confirmed' | 'lock';
}

type StoreState = 'leader' | 'follower' | 'candidate' | 'paused' | 'down';

export interface ReproRow {
  readonly id: string;
  readonly name: string;
  /** Selects the CSS style of a store's row. */
  readonly state: StoreState | null;
  /** The label beside the name. */
  readonly role: string;
  /** Whether the link between this store and the one in the row above is cut. */
  readonly isCut: boolean;
  /** Set if the row shows what a client's transaction has done, rather than what is stored. */
  readonly isClient?: true;
  readonly cells: readonly ReproCell[];
  /** The heading of the row's summary, such as "Without ann". `note` is the sentence that goes with it. */
  readonly head: string;
  readonly note: string;
}

export const COLUMNS = 5;

const idOf = ({ index, term }: LogEntry): string => `${index}/${term}`;

interface Confirmed {
  readonly entry: LogEntry;
  readonly key: string;
  readonly client: NodeId;
}

/** Remembers which entries were ever committed or acknowledged to a client, even if a store later overwrites them. */
class EntryHistory {
  readonly committed = new Set<string>();
  readonly confirmed = new Map<string, Confirmed>();

  take(world: World, region: RegionId): void {
    const ended = Object.values(world.clients).flatMap((client) => client.ended);
    for (const replica of replicasOf(world, region))
      for (const entry of replica.log.entries) {
        if (hasEntry(world, replica, entry) === 'yes') this.committed.add(idOf(entry));
        const { content } = entry;
        if (content.type !== 'put' || !this.committed.has(idOf(entry))) continue;
        const write = ended.find(
          ({ request, outcome }) =>
            outcome?.status === 'ok' &&
            request.type === 'put' &&
            request.key === content.key &&
            request.value === content.value,
        );
        if (write !== undefined)
          this.confirmed.set(idOf(entry), { entry, key: shown(content.key), client: write.client });
      }
  }
}

function entryCell(
  world: World,
  replica: Replica,
  entry: LogEntry,
  past: EntryHistory,
): Omit<ReproCell, 'column'> {
  const { index, term, content } = entry;
  const what = entryLabel(content);
  const keyOrLabel = 'key' in content ? shown(content.key) : what;
  const isEmpty = content.type === 'empty';
  let look: ReproCell['look'] = isEmpty ? 'first' : 'committed';
  if (past.confirmed.has(idOf(entry))) look = 'confirmed';
  return {
    index,
    what,
    when: t('term {term}', { term }),
    short: isEmpty ? t('T{term}', { term }) : keyOrLabel,
    look: past.committed.has(idOf(entry)) ? look : 'open',
    state: entryState(world, replica, index) === 'memory' ? 'memory' : 'applied',
  };
}

function stateOf(world: World, { store, role }: Replica): StoreState {
  if (!isAlive(world, store)) return 'down';
  if (isPaused(world, store)) return 'paused';
  return role === 'pre-candidate' ? 'candidate' : role;
}

function logContains(world: World, replica: Replica, { index, term }: LogEntry): boolean {
  if (index < replica.log.firstIndex) return true;
  return index <= lastIndexOf(world, replica) && entryAt(replica.log, index)?.term === term;
}

/** Says where the log ends if none of its entries is shown, or else how many shown entries are not committed. */
function logNote(lastIndex: number, cells: readonly ReproCell[]): string {
  if (cells.length === 0) return t('Its log ends at {index}.', { index: lastIndex });
  const open = cells.filter(({ look }) => look === 'open').length;
  if (open === 0) return '';
  return capital(
    t('{number} {open, plural, one {entry is} other {entries are}} not committed.', {
      number: counted(open),
      open,
    }),
  );
}

/** Describes the confirmed writes that distinguish this log from the others. */
function logWords(world: World, replica: Replica, cells: readonly ReproCell[], past: EntryHistory) {
  const replicas = replicasOf(world, replica.region);
  const distinguishing = [...past.confirmed.values()]
    .filter(({ entry }) => replicas.some((each) => !logContains(world, each, entry)))
    .slice(-2);
  const lacked = distinguishing.filter(({ entry }) => !logContains(world, replica, entry));
  const keys = (writes: readonly Confirmed[]): string =>
    listed([...new Set(writes.map(({ key }) => key))]);
  const newest = distinguishing.at(-1);
  const note = logNote(lastIndexOf(world, replica), cells);
  if (lacked.length > 0) return { head: t('Without {keys}', { keys: keys(lacked) }), note };
  if (newest === undefined) return { head: '', note };
  return {
    head: t('With {keys}', { keys: keys(distinguishing) }),
    note: t('{client} heard that {key} is saved.', { client: newest.client, key: newest.key }),
  };
}

/** Builds the log rows for each cluster state in `worlds`, which must be in chronological order. Stores in `first` go on top. */
export function logRows(
  worlds: readonly World[],
  region: RegionId,
  first: readonly NodeId[],
): ReproRow[][] {
  const past = new EntryHistory();
  const rank = ({ store }: Replica): number =>
    first.includes(store) ? first.indexOf(store) : first.length;
  return worlds.map((world) => {
    past.take(world, region);
    const replicas = replicasOf(world, region).toSorted((a, b) => rank(a) - rank(b));
    const last = Math.max(...replicas.map((each) => lastIndexOf(world, each)));
    const from = Math.max(
      last - COLUMNS + 1,
      Math.min(...replicas.map(({ log }) => log.firstKept)),
    );
    return replicas.map((replica, i) => {
      const { store, log } = replica;
      const cells = log.entries
        .filter(({ index }) => index >= from && index <= lastIndexOf(world, replica))
        .map((entry) => ({
          ...entryCell(world, replica, entry, past),
          column: entry.index - from,
        }));
      const above = replicas[i - 1];
      const state = stateOf(world, replica);
      return {
        id: store,
        name: nodeName(store),
        state,
        role: STATE_LABELS[state](),
        cells,
        isCut: above !== undefined && !canTalk(world, above.store, store),
        ...logWords(world, replica, cells, past),
      };
    });
  });
}

function keyRow(world: World, versions: KeyVersions): ReproRow {
  const { key, lock, writes } = versions;
  const written = writes
    .toReversed()
    .filter((write) => isVersion(write) || write.writeType === 'Rollback')
    .map((write): UnplacedCell => {
      const name = txnName(world, write.startTs);
      if (!isVersion(write))
        return { what: name, when: t('rolled back'), short: t('undo'), look: 'first' };
      const value = valueOf(versions, write);
      const short = value === null ? t('deleted') : shown(value);
      const when = t('commit {ts}', { ts: tsWord(world, write.commitTs) });
      const what = t('{txn}: {value}', { txn: name, value: short });
      return { what, when, short, look: 'confirmed' };
    });
  if (lock !== null) {
    const what = t('lock of {txn}', { txn: txnName(world, lock.startTs) });
    const when = t('start {ts}', { ts: tsWord(world, lock.startTs) });
    written.push({ what, when, short: t('lock'), look: 'lock' });
  }
  const stored = { id: `key:${key}`, name: shown(key), state: null, role: t('key'), isCut: false };
  return { ...stored, cells: inColumns(written), head: '', note: '' };
}

type UnplacedCell = Omit<ReproCell, 'column' | 'index'>;

const inColumns = (cells: readonly UnplacedCell[]): ReproCell[] =>
  cells.slice(-COLUMNS).map((cell, column) => ({ ...cell, column, index: null }));

function transactionRow(world: World, txn: TrackedTxn): ReproRow {
  const { name, client, startTs, reads, buffer, commitTs, phase } = txn;
  const cell = (
    what: string,
    when: string,
    look: ReproCell['look'] = 'committed',
  ): UnplacedCell => ({ what, when, look, short: '' });
  const at = (ts: number): string => t('at {ts}', { ts: tsWord(world, ts) });
  const isCommitted = phase === 'committed';
  const cells = [
    cell(t('starts (context: a transaction)'), at(startTs)),
    ...reads.slice(-2).map(({ key, commitTs: found }) => {
      const when = found === null ? t('empty') : t('from {ts}', { ts: tsWord(world, found) });
      return cell(t('reads {key}', { key: shown(key) }), when);
    }),
    ...buffer.slice(-2).map(([key, value]) => {
      const when = value === null ? t('deleted') : shown(value);
      return cell(t('writes {key}', { key: shown(key) }), when, isCommitted ? 'confirmed' : 'open');
    }),
    ...(isCommitted && commitTs !== null ? [cell(t('commits'), at(commitTs))] : []),
  ];
  return {
    id: `txn:${startTs}`,
    name,
    state: null,
    role: t('on {client}', { client }),
    isCut: false,
    isClient: true,
    cells: inColumns(cells),
    head: '',
    note: capital(asSentence(txnStateWords(world, txn))),
  };
}

const TRANSACTIONS_SHOWN = 3;
const KEYS_SHOWN = 2;

/** Builds rows for the newest transactions and the most recently changed keys, as seen by the most up-to-date store. */
export function keyRows(world: World): ReproRow[] {
  const newest = new Map<string, { versions: KeyVersions; applied: number }>();
  for (const [store, all] of Object.entries(world.transactions.versions))
    for (const versions of all) {
      const applied = world.replicas[store]?.[versions.region]?.applied ?? 0;
      if (applied > (newest.get(versions.key)?.applied ?? -1))
        newest.set(versions.key, { versions, applied });
    }
  const keys = [...newest.values()]
    .map(({ versions }) => versions)
    .toSorted((a, b) => b.changedAt - a.changedAt)
    .slice(0, KEYS_SHOWN)
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .map((versions) => keyRow(world, versions));
  const transactions = world.transactions.list.slice(-TRANSACTIONS_SHOWN);
  return [...transactions.map((txn) => transactionRow(world, txn)), ...keys];
}
