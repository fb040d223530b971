// Serves the scripts and lessons that `loom serve` was given beside the page, and says where to find them.

import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { basename } from 'node:path';
import { embedCode } from '../browser/page/embed-code.ts';
import { sceneTitle } from '../scenes/scene-words.ts';
import { usageError } from './exit-error.ts';
import { sceneNamed } from './scenes.ts';

export interface ServedScene {
  readonly file: string;
  /** Its path on the server, without the first slash. */
  readonly path: string;
  readonly title: string;
}

/** Reads each file once, so that a mistake is reported in the terminal before anybody opens the page. */
export function servedScenesOf(files: readonly string[]): ServedScene[] {
  const names = files.map((file) => basename(file));
  const twice = names.find((name, i) => names.indexOf(name) < i);
  if (twice !== undefined) throw usageError(`Two of these files are named ${twice}. Rename one.`);
  return files.map((file) => ({
    file,
    path: encodeURIComponent(basename(file)),
    title: sceneTitle(sceneNamed(file)),
  }));
}

/** Answers a request for one of the files, and returns false for any other. A reload shows the file as it is by then. */
export function answerScene(
  scenes: readonly ServedScene[],
  { url }: IncomingMessage,
  response: ServerResponse,
): boolean {
  const scene = scenes.find(({ path }) => url === `/${path}`);
  if (scene === undefined) return false;
  const headers = { 'Content-Type': 'text/plain', 'Cache-Control': 'no-store' };
  readFile(scene.file).then(
    (bytes) => response.writeHead(200, headers).end(bytes),
    () => response.writeHead(404).end(),
  );
  return true;
}

export function describeScene({ path, title }: ServedScene, page: string): string {
  const link = `${page}?${new URLSearchParams({ scene: path })}`;
  return [
    `“${title}” is`,
    `    a lesson at  ${link}`,
    `    a talk at    ${link}&present`,
    '    and a live figure in any page that has this HTML:',
    embedCode(link, title),
  ].join('\n');
}
