// What the menus and dialogs do when they are done: a line under the stage, or a file.

import type { Done, Session } from '../../browser/protocol/session-types.ts';
import { sizeProblem } from '../../lab/recording/limits.ts';
import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import { copy } from './copy.ts';
import { needs, noteBlocked, sandboxAllows } from './embedding.ts';
import { textOfFile } from './file-text.ts';
import { setViewer, showStatus } from './viewer-store.ts';

/** Says under the stage what came of it. */
export function say(line: string, done: Done, words: string): void {
  if (!done.ok) return showStatus(line, done.reason, true);
  setViewer({ selection: null, tool: null });
  return showStatus(line, words);
}

export async function undoStartOver(session: Session): Promise<void> {
  const done = await session.clusters.undoStartOver();
  say('undo', done, 'The cluster is back as it was before you started over.');
}

/** Saves one of a cluster's kept histories as a file. */
export async function saveHistory(session: Session, cluster: string, key: string): Promise<void> {
  const read = await session.clusters.history(cluster, key);
  if (read.ok) offerFile(read.text, `history-${key}.loom.json`);
  else showStatus('save the history', read.reason, true);
}

/** Lets the browser save a text, or bytes, as a file. */
export function offerFile(
  text: string | Uint8Array<ArrayBuffer>,
  name: string,
  type = 'application/json',
): void {
  const address = URL.createObjectURL(new Blob([text], { type }));
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  URL.revokeObjectURL(address);
  const allowed = sandboxAllows('allow-downloads');
  if (allowed === true) return;
  const blocked = allowed === null ? `If ${name} did not arrive,` : `${name} was not saved:`;
  noteBlocked(`${blocked} downloads are blocked here. ${needs('allow-downloads')}`, {
    actions:
      typeof text === 'string'
        ? [{ label: 'Copy the file’s text', run: () => void copy({ text, title: name }) }]
        : [],
  });
}

export interface ChosenFile {
  readonly name: string;
  readonly text: string;
}

/** Says what came of opening a file. Why one is refused may take several lines: that stands in a notice. */
export function sayOpened({ name }: ChosenFile, done: Done, words: string): void {
  setViewer({ refusedFile: done.ok ? null : { name, reason: done.reason } });
  if (done.ok) say(`open ${name}`, done, words);
}

async function readChosen(file: File): Promise<Read<{ readonly text: string }>> {
  const problem = sizeProblem(file.size);
  if (problem !== null) return refuse(problem);
  const buffer = await file.arrayBuffer().catch(() => null);
  return buffer === null
    ? refuse('The browser cannot read this file. Choose it again.')
    : textOfFile(file.name, new Uint8Array(buffer));
}

/** Lets the user choose a file; null if they cancel, or if the file cannot be read, which `refused` then hears. */
export function askForFile(
  accept: string,
  refused = (name: string, reason: string): void => setViewer({ refusedFile: { name, reason } }),
): Promise<ChosenFile | null> {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = accept;
  return new Promise((resolve) => {
    input.addEventListener('cancel', () => resolve(null));
    input.addEventListener('change', () => {
      const file = input.files?.[0];
      if (file === undefined) return resolve(null);
      return void readChosen(file).then((read) => {
        if (!read.ok) refused(file.name, read.reason);
        return resolve(read.ok ? { name: file.name, text: read.text } : null);
      });
    });
    input.click();
  });
}

/** Saves the recording of the open cluster as a file. */
export async function saveRun(session: Session): Promise<void> {
  offerFile(await session.exportRecording(), 'playground.loom.json');
}
