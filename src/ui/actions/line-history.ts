// Stores the command history that the Up key recalls, in the palette and at a drill's prompt. Each cluster has its own
// storage key, because only one tab at a time runs a cluster. As in a shell, the oldest lines are dropped.

import { removeLocal, itemsOf, readLocal, writeLocal } from '../platform/web-storage.ts';
import { wallClock } from '../clock/wall-clock.ts';

const KIND = 'console';
const LINES_MAX = 100;
const CLUSTERS_MAX = 12;

/** Histories that could not be written to storage. They last until the page closes. */
const unstored = new Map<string, readonly string[]>();

/** Returns a cluster's lines, newest last. */
export function lineHistoryOf(cluster: string): readonly string[] {
  const lines = unstored.get(cluster) ?? readLocal('localStorage', `${KIND}.${cluster}`)?.['lines'];
  return Array.isArray(lines) ? lines.filter((line) => typeof line === 'string') : [];
}

export function addLine(cluster: string, line: string): void {
  const lines = [...lineHistoryOf(cluster).filter((each) => each !== line), line].slice(-LINES_MAX);
  if (writeLocal('localStorage', `${KIND}.${cluster}`, { lines, at: wallClock.date() }))
    unstored.delete(cluster);
  else unstored.set(cluster, lines);
  const byAge = itemsOf(KIND)
    .map(({ key }) => ({ key, at: Number(readLocal('localStorage', key)?.['at']) || 0 }))
    .toSorted((a, b) => b.at - a.at);
  for (const { key } of byAge.slice(CLUSTERS_MAX)) removeLocal(key);
}

export interface PromptInput {
  readonly text: string;
  /** How far back in the history the text came from, and what the user had typed before recalling it. */
  readonly recalled: { readonly back: number; readonly draft: string } | null;
}

/** Steps one line back, or forward as far as the draft. Returns null if there is no such line. */
export function stepThrough(
  lines: readonly string[],
  input: PromptInput,
  by: 1 | -1,
): PromptInput | null {
  const back = (input.recalled?.back ?? 0) + by;
  const draft = input.recalled?.draft ?? input.text;
  const text = lines[lines.length - back];
  if (back === 0) return { text: draft, recalled: null };
  return text === undefined ? null : { text, recalled: { back, draft } };
}
