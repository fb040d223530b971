// Manages a cluster's generations, each of which holds one history with its disks. Only the current generation and the
// one before the last "start over" have databases. Older ones are added to the cluster's saved histories before their
// databases are deleted.
// Untranslated file: its descriptions of damaged data are stored, and are meant for bug reports.

import {
  newerEditionProblem,
  readRecording,
  refuse,
  writeRecording,
  type Read,
} from '../../lab/recording/recording-format.ts';
import {
  putRecording,
  type StoredHistory,
  type WithStorage,
} from '../../lab/histories/history-storage.ts';
import { inEnglish } from '../../language/translate.ts';
import type { Recording } from '../../sim/recording.ts';
import type { ClusterEntry, StoredCluster } from '../storage/cluster-list.ts';
import { savedHistoryRows, storedHistories } from './saved-histories.ts';
import {
  deleteSession,
  SessionDb,
  sessionName,
  type StoredSession,
} from '../storage/session-db.ts';
import { databasesUnder, dumpUnder } from '../storage/stored-rows.ts';
import { deleteDatabase } from '../protocol/database-requests.ts';
import { DamagedData, unlessDamaged } from '../protocol/open-database.ts';

/** Opens a cluster's session database. An unreadable one is saved as a dump and replaced with an empty one. */
export async function openSession(cluster: string): Promise<SessionDb> {
  const session = await unlessDamaged(SessionDb.open(cluster));
  if (session !== null) return session;
  const history = unreadableHistory(
    `session-${Date.now()}`,
    'The database of its recordings is damaged.',
  );
  await saveHistory(storedHistories(cluster), history, await dumpUnder(sessionName(cluster)));
  await deleteSession(cluster);
  return SessionDb.open(cluster);
}

export const recordingOf = ({ head, commands, clock }: StoredSession): Recording => ({
  ...head.recording,
  commands,
  end: clock,
});

/** Reads the stored recording and validates it like an imported one. Throws if a newer Loom wrote it. */
export async function readStored({
  entry,
  session,
}: StoredCluster): Promise<Read<{ readonly stored: StoredSession }>> {
  try {
    const stored = await session.read(entry.generation);
    if (stored === null) return refuse(`${session.name}: There is no recording.`, 'damaged-data');
    const newer = newerEditionProblem(recordingOf(stored));
    if (newer !== null) throw new DamagedData(session.name, newer, true);
    // Validate in English, because any error is stored with the history and must not depend on the UI language.
    const read = inEnglish(() => readRecording(recordingOf(stored)));
    return read.ok ? { ok: true, stored } : read;
  } catch (error) {
    if (!(error instanceof DamagedData) || error.later) throw error;
    return refuse(error.message, 'damaged-data');
  }
}

/** Builds a recording's entry in the list of saved histories. */
export const historySummary = (
  key: string,
  kind: 'earlier' | 'original',
  { commands, end }: Recording,
): StoredHistory => ({
  key,
  kind,
  kept: Date.now(),
  commands: commands.length,
  until: end?.at ?? 0,
});

export const saveHistory = (
  historyStore: WithStorage,
  history: StoredHistory,
  text: string,
): Promise<void> => historyStore('write', (open) => open.put(history, text));

const unreadableHistory = (key: string, problem: string): StoredHistory => ({
  key,
  kind: 'unreadable',
  kept: Date.now(),
  problem,
});

/** The database name prefixes for a generation. The one that ends in a dot matches replacements for destroyed disks. */
const prefixesOf = ({ id, generation }: StoredCluster['entry']): string[] => [
  `loom/${id}/${generation}/`,
  `loom/${id}/${generation}.`,
];

/** Deletes a generation's databases and its recording. */
export async function dropGeneration({ entry, session }: StoredCluster): Promise<void> {
  await clearGeneration(entry);
  await session.forget(entry.generation);
}

/** Deletes a generation's disks, log and checkpoints, except for the databases named in `kept`. */
export async function clearGeneration(
  entry: StoredCluster['entry'],
  kept: readonly string[] = [],
): Promise<void> {
  for (const name of await databasesUnder(...prefixesOf(entry)))
    if (!kept.includes(name)) await deleteDatabase(name);
}

/**
 * Archives and deletes all generations except the current one and the one kept for undo. Generation `last + 1` is deleted
 * without archiving. It can only be an incomplete leftover from a tab that closed.
 */
export async function retireGenerations(session: SessionDb, entry: ClusterEntry): Promise<void> {
  const { id, last, aside } = entry;
  for (let generation = 1; generation <= last + 1; generation++) {
    if (generation === entry.generation || generation === aside) continue;
    if (generation <= last) await archiveGeneration({ entry: { id, generation }, session });
    await dropGeneration({ entry: { id, generation }, session });
  }
}

async function archiveGeneration(databases: StoredCluster): Promise<void> {
  const { id, generation } = databases.entry;
  const key = `generation-${generation}`;
  const historyStore = storedHistories(id);
  const read = await readStored(databases).catch((error: unknown) => {
    if (!(error instanceof DamagedData)) throw error;
    return refuse(error.what, 'damaged-data');
  });
  if (read.ok) {
    const recording = recordingOf(read.stored);
    const row = (await savedHistoryRows(historyStore)).find(
      (each) => each.generation === generation,
    );
    if (row !== undefined && row.kind !== 'unreadable') {
      const isBehind = row.commands < recording.commands.length || row.until < read.stored.clock.at;
      if (isBehind) await historyStore('write', (open) => putRecording(open, row, recording, null));
      return;
    }
    // Do not archive a history with no commands and no initial disks, because starting over reproduces it.
    if (recording.commands.length === 0 && recording.base === undefined) return;
    return saveHistory(
      historyStore,
      historySummary(key, 'earlier', recording),
      writeRecording(recording),
    );
  }
  const prefixes = prefixesOf(databases.entry);
  const hasNoDatabases = (await databasesUnder(...prefixes)).length === 0;
  if (hasNoDatabases && !(await databases.session.has(generation))) return;
  const dump = await dumpUnder(databases.session.name, ...prefixes);
  return saveHistory(historyStore, unreadableHistory(key, read.reason), dump);
}
