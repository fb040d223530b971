// Runs ffmpeg, for films and for the manual's pictures.

import { spawnSync, type SpawnSyncOptions, type SpawnSyncReturns } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export function runFfmpeg(
  args: readonly string[],
  options: SpawnSyncOptions = {},
): { log: string; failure: string | null } {
  const run = spawnSync('ffmpeg', ['-y', ...args], { ...options, encoding: 'utf8' });
  return { log: run.stderr ?? '', failure: failureOf(run) };
}

/** Searches PATH, because spawn errors mislead: a broken ffmpeg can give ENOENT, and an unreadable directory EACCES. */
export const hasFfmpeg = (): boolean =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .some((folder) => ['ffmpeg', 'ffmpeg.exe'].some((name) => existsSync(join(folder, name))));

function failureOf({ error, signal, status }: SpawnSyncReturns<string>): string | null {
  if (error !== undefined) return `it could not start (${error.message})`;
  if (signal !== null) return `it was ended by ${signal}`;
  return status === 0 ? null : `it exited with code ${status}`;
}

/** Returns a filter that reduces the colors without dithering. The options are those of `palettegen`. */
export const paletteFilter = (options: string): string =>
  `split[frames][sample];[sample]palettegen=${options}[palette];[frames][palette]paletteuse=dither=none`;
