// Checks that a recording replays to the same hash.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { Recording } from '../../sim/recording.ts';
import { replay } from '../../sim/replay.ts';
import { readRecording, writeRecording } from '../../lab/recording/recording-format.ts';

/** Returns null if the recording, saved as a file and read back, reproduces `hash`. Otherwise describes the problem. */
export async function replayProblem(recording: Recording, hash: string): Promise<string | null> {
  const read = readRecording(writeRecording(recording));
  if (!read.ok) return `the recording cannot be read back: ${read.reason}`;
  const again = (await replay(read.recording, { hosts: memoryHosts() })).hash();
  return again === hash ? null : `the same recording gives ${again} in place of ${hash}`;
}
