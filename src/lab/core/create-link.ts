// Creates shareable links that reopen a cluster's run at the current or an earlier point in time.

import { t } from '../../language/translate.ts';
import { clock } from '../../projections/state/format.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replayTo, type Cut } from '../../sim/replay.ts';
import type { LabCore } from './lab-core.ts';
import { writeLink, type LinkMade } from '../recording/moment-link.ts';
import { withProgress } from './replay-progress.ts';

/** Returns a URL fragment that opens the current moment. */
export function linkToNow(lab: LabCore): LinkMade {
  const recording = lab.conductor.recording();
  return writeLink({ recording, hash: lab.hash(), build: lab.version.build });
}

/** Returns a URL fragment for a past moment. Its hash is computed by replaying the recording up to there in memory. */
export async function linkToPast(lab: LabCore, cut: Cut): Promise<LinkMade> {
  const recording = lab.conductor.recording();
  if (cut.at > lab.conductor.now) {
    const reason = t('The cluster is at {time} s. A link can only lead to a moment up to now.', {
      time: clock(lab.conductor.now),
    });
    return { ok: false, kind: 'no-such-moment', reason, recording: null };
  }
  const hosts = memoryHosts({ images: recording.base ?? [] });
  const past = await withProgress(lab.watcher(), (report) =>
    replayTo(recording, cut, {
      hosts,
      onProgress: ({ at }) => report({ done: Math.min(at, cut.at), of: cut.at }),
    }),
  );
  if (past === null) {
    const reason = t('You stopped waiting for the link.');
    return { ok: false, kind: 'canceled', reason, recording: null };
  }
  return writeLink({ recording: past.recording(), hash: past.hash(), build: lab.version.build });
}
