// Starts a cluster from a recording in a file or link. If the replay differs from the author's run, the cluster still
// opens, but shows a notice and keeps the original recording.

import { must } from '../../base/assert.ts';
import type { LabCore } from '../../lab/core/lab-core.ts';
import { divergenceOf, type Divergence } from '../../lab/recording/divergence.ts';
import { writeRecording, type RecordingFile } from '../../lab/recording/recording-format.ts';
import type { RebaseCheck } from '../../sim/rebase.ts';
import { planOf } from '../../sim/recording.ts';
import type { StoredCluster } from '../storage/cluster-list.ts';
import { saveHistory, historySummary } from './generations.ts';
import type { WithStorage } from '../../lab/histories/history-storage.ts';
import {
  startAtBeginning,
  startFromRecording,
  type LiveCluster,
  type ClusterEnv,
} from './live-cluster.ts';
import { Playback } from './playback.ts';
import { ORIGINAL, type Notice } from '../protocol/session-types.ts';

/** A recording from a file or a link. `build`, the Loom build that made it, is known only for links. */
export type ImportedRecording = RecordingFile & { readonly build?: string };

interface ImportTarget {
  readonly cluster: {
    readonly running: { readonly lab: LabCore } | null;
    run(
      start: (environment: ClusterEnv) => Promise<LiveCluster>,
      follow?: (live: LiveCluster) => Playback,
    ): Promise<void>;
    notice(facts: Omit<Extract<Notice, { divergence: Divergence }>, 'id'>): void;
  };
  readonly historyStore: WithStorage;
  readonly id: string;
  /** Where the cluster is stored, or null if it exists only in memory. */
  readonly databases: StoredCluster | null;
}

/**
 * With `end`, replays the whole recording and returns any divergence from the original. With `beginning`, starts
 * playback, and reports any divergence in a notice when playback ends.
 */
export async function startRecording(
  opened: ImportedRecording,
  from: 'end' | 'beginning',
  target: ImportTarget,
): Promise<Divergence | null> {
  const { recording } = opened;
  const { cluster, databases } = target;
  if (from === 'beginning') {
    const onEnd = async (check: RebaseCheck) => {
      await compare(opened, check, target);
    };
    await cluster.run(
      (environment) => startAtBeginning(databases, planOf(recording), environment),
      (live) => new Playback(live.conductor, recording, onEnd),
    );
    return null;
  }
  let result: RebaseCheck | undefined;
  const onRun = (check: RebaseCheck) => void (result = check);
  await cluster.run((environment) => startFromRecording(databases, recording, environment, onRun));
  return compare(opened, must(result, 'the result of the replay'), target);
}

async function compare(
  { recording, hash, build }: ImportedRecording,
  check: RebaseCheck,
  { cluster, historyStore, id }: ImportTarget,
): Promise<Divergence | null> {
  const divergence = divergenceOf(check, hash);
  if (divergence === null) return null;
  await saveHistory(
    historyStore,
    historySummary(ORIGINAL, 'original', recording),
    writeRecording(recording, hash),
  );
  cluster.notice({
    kind: build === undefined ? 'recording-differs' : 'link-differs',
    divergence,
    cluster: id,
  });
  return divergence;
}
