// Starts a cluster from a file or a link. If the recording replays to a different history than its author's, it still
// opens: a notice says so, and the cluster keeps the original.

import { must } from '../../base/assert.ts';
import type { LabCore } from '../../lab/lab-core.ts';
import { divergenceOf, type Divergence } from '../../lab/recording/divergence.ts';
import { writeRecording, type RecordingFile } from '../../lab/recording/recording-format.ts';
import type { Fitted } from '../../sim/rebase.ts';
import { planOf } from '../../sim/recording.ts';
import type { Home } from '../storage/cluster-list.ts';
import { keep, summaryOf } from './generations.ts';
import type { WithShelf } from '../../lab/histories/shelf.ts';
import {
  startAtBeginning,
  startFromRecording,
  type LiveCluster,
  type Surroundings,
} from './live-cluster.ts';
import { Playback } from './playback.ts';
import { ORIGINAL, type Notice } from '../protocol/session-types.ts';

/** A recording from a file or a link. Only a link says which `build` made it. */
export type Opened = RecordingFile & { readonly build?: string };

interface Place {
  readonly cluster: {
    readonly running: { readonly lab: LabCore } | null;
    run(
      start: (around: Surroundings) => Promise<LiveCluster>,
      follow?: (live: LiveCluster) => Playback,
    ): Promise<void>;
    notice(facts: Omit<Extract<Notice, { divergence: Divergence }>, 'id'>): void;
  };
  readonly shelf: WithShelf;
  readonly id: string;
  /** Null if nothing is stored. */
  readonly home: Home | null;
}

/**
 * Runs the recording to its end, or starts it from the beginning for playback. Returns how its history differs. For a
 * playback, that is known only at the end, when a notice reports it.
 */
export async function startRecording(
  opened: Opened,
  from: 'end' | 'beginning',
  place: Place,
): Promise<Divergence | null> {
  const { recording } = opened;
  const { cluster, home } = place;
  if (from === 'beginning') {
    const onEnd = async (fitted: Fitted) => void (await compare(opened, fitted, place));
    await cluster.run(
      (around) => startAtBeginning(home, planOf(recording), around),
      (live) => new Playback(live.conductor, recording, onEnd),
    );
    return null;
  }
  let result: Fitted | undefined;
  const onRun = (fitted: Fitted) => void (result = fitted);
  await cluster.run((around) => startFromRecording(home, recording, around, onRun));
  return compare(opened, must(result, 'the result of the replay'), place);
}

async function compare(
  { recording, hash, build }: Opened,
  fitted: Fitted,
  { cluster, shelf, id }: Place,
): Promise<Divergence | null> {
  const divergence = divergenceOf(fitted, hash);
  if (divergence === null) return null;
  await keep(shelf, summaryOf(ORIGINAL, 'original', recording), writeRecording(recording, hash));
  cluster.notice({
    kind: build === undefined ? 'recording-differs' : 'link-differs',
    divergence,
    cluster: id,
  });
  return divergence;
}
