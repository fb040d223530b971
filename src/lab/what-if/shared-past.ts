// Replays the part of a run that both histories of a “What if” comparison share, so that each can continue from there.

import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import {
  rebase,
  rebaseOn,
  type RebaseOptions,
  type RebaseResult,
  type RecordingEdit,
} from '../../sim/rebase.ts';
import { planOf, type Recording } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';

export type RunListeners = Pick<RebaseOptions, 'onRecords' | 'onProgress'>;

/** Like `rebase`, but it skips the shared part, which the recording and the edit must leave as it is. */
type Continue = (
  recording: Recording,
  edit?: RecordingEdit | null,
  listeners?: RunListeners,
) => Promise<RebaseResult>;

/** Runs everything before the instant `until`, and returns a function that continues a new copy of the cluster. */
export async function replaySharedPast(
  recording: Recording,
  until: Micros,
  listeners: RunListeners,
): Promise<Continue> {
  const commands = recording.commands.filter(({ at }) => at < until);
  const end = recording.end && { at: until, after: null };
  const disks = memoryHosts({ images: recording.base ?? [] });
  const past = await rebase({ ...recording, commands, end }, null, { ...listeners, hosts: disks });
  const saved = await past.conductor.save();
  const images = disks.images();
  const accepted = past.recording.commands;
  // `rebaseOn` goes on after the commands that the cluster accepted, so leave out the refused ones and shift the indexes.
  const shift = past.dropped.length;
  return async (whole, edit = null, { onRecords, onProgress } = {}) => {
    const hosts = memoryHosts({ images });
    const options = { ...planOf(recording), hosts, ...(onRecords && { onRecords }) };
    const rest = await rebaseOn(
      await Conductor.load(options, saved, accepted),
      { ...whole, commands: [...accepted, ...whole.commands.slice(commands.length)] },
      edit !== null && 'index' in edit ? { ...edit, index: edit.index - shift } : edit,
      { ...(onProgress && { onProgress }) },
    );
    const dropped = rest.dropped.map((each) =>
      each.index === null ? each : { ...each, index: each.index + shift },
    );
    return { ...rest, dropped: [...past.dropped, ...dropped], fits: past.fits && rest.fits };
  };
}
