// Tests the limits on files, archives and links.

import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { onTestFinished } from 'vitest';
import { assignmentIn } from '../../cli/course.ts';
import { readBytes } from '../../cli/read-file.ts';
import { assignmentFragment, writeAssignmentLink } from '../../grading/assignment-link.ts';
import { newUnzipBudget, readZip } from '../../grading/files/archive.ts';
import { collect } from '../../grading/files/collect.ts';
import { writeBody } from '../../lab/recording/link-body.ts';
import { readLink, writeLink, type LinkedMoment } from '../../lab/recording/moment-link.ts';
import { sceneFragment, writeSceneLink } from '../../scenes/scene-link.ts';
import { recordingOfScript } from '../../scenes/script-recording.ts';
import { assignmentWith } from '../fixtures/class.ts';
import { labOf, runAll } from '../harness/drivers/lab-of.ts';
import { assignmentText, sceneWith } from './authored.ts';
import { keys, refusalOf, rejectionOf, times, type Trial, type Trials } from './trial.ts';

function fileWith(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'loom-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'file'), text);
  return join(folder, 'file');
}

const script =
  (text: (size: number) => string): Trial =>
  async (size) =>
    refusalOf(await recordingOfScript(text(size)));

function unpack(files: Record<string, Uint8Array>): string | null {
  const read = readZip(zipSync(files, { level: 0 }), newUnzipBudget());
  return read.ok ? null : read.reason();
}

type Wrap = (inner: Uint8Array) => Uint8Array;

const zipped: Wrap = (inner) => zipSync({ inner });
const mailed: Wrap = (inner) =>
  strToU8(
    [
      'From: ann@example.org',
      'Subject: Homework',
      'MIME-Version: 1.0',
      'Content-Type: application/octet-stream',
      'Content-Disposition: attachment; filename="inner"',
      'Content-Transfer-Encoding: base64',
      '',
      Buffer.from(inner).toString('base64'),
    ].join('\r\n'),
  );

const nested =
  (...wraps: Wrap[]): Trial =>
  async (depth) => {
    let bytes: Uint8Array = strToU8(`https://example.org/#m=${writeBody('{}')}`);
    for (let i = 0; i < depth; i++) bytes = wraps[i % wraps.length]!(bytes);
    for await (const { payload } of collect([
      { path: 'all', size: bytes.length, read: () => bytes },
    ]))
      return 'problem' in payload ? payload.problem.reason() : null;
    return 'Nothing was found.';
  };

/** Links are compressed, so this searches for the padding that gives a link of exactly this length. */
async function padToLength<T>(
  length: number,
  make: (padding: string) => T | Promise<T>,
  linkOf: (made: T) => string,
): Promise<T> {
  for (let tries = 0, count = length / 2; tries < 200; tries++) {
    const noise = createHash('shake256', { outputLength: length }).update(`${tries >> 3}`);
    const made = await make(noise.digest('base64').replaceAll(/\W/g, 'a').slice(0, count));
    const missing = length - linkOf(made).length;
    if (missing === 0) return made;
    count += Math.round(0.9 * missing);
  }
  throw new Error('No link has this length.');
}

async function momentWith(padding: string): Promise<LinkedMoment> {
  const lab = await labOf();
  await runAll(
    lab,
    (padding.match(/.{1,50000}/g) ?? []).map((value) => `put a ${value}`),
  );
  return { recording: lab.conductor.recording(), hash: lab.hash(), build: 'test' };
}

function anyLink(moment: LinkedMoment): string {
  const made = writeLink(moment, Infinity);
  return made.ok ? made.fragment : '';
}

const lessonWith = (padding: string) =>
  sceneWith({
    script: padding.match(/.{1,400}/g)?.map((say, i) => ({ id: `s${i}`, until: '1ms', say })),
  });

function assignmentAbout(padding: string) {
  const { tasks } = JSON.parse(assignmentText(30)) as { tasks: { experiment: object }[] };
  const scriptOf = (i: number) =>
    times(3, (j) => ({ do: `put a v${padding.slice((3 * i + j) * 180).slice(0, 180)}` }));
  return assignmentWith(
    tasks.map(({ experiment }, i) => ({ experiment: { ...experiment, script: scriptOf(i) } })),
  );
}

export const FILES: Trials = {
  'A file': {
    read(n) {
      const file = fileWith('');
      truncateSync(file, n);
      return refusalOf(readBytes(file));
    },
  },
  'What a zip archive unpacks to, with the archives in it': {
    zip: (n) => unpack({ a: new Uint8Array(n - 9), b: new Uint8Array(9) }),
  },
  'Files and folders in a zip archive': {
    zip: (n) =>
      unpack(
        Object.fromEntries(['folder/', ...keys(n - 1)].map((name) => [name, new Uint8Array()])),
      ),
  },
  'Archives and mails inside each other': {
    archives: nested(zipped),
    mails: nested(mailed),
    both: nested(zipped, mailed),
  },
  'Lines in a script': {
    'with a last line end': script((n) => `${'#\n'.repeat(n - 1)}wait 1s\n`),
    'without one': script((n) => `${'#\n'.repeat(n - 1)}wait 1s`),
    'from Windows': script((n) => `wait 1s${'\r\n'.repeat(n)}`),
  },
  'Virtual time of a script that the page opens': {
    wait: script((ms) => `manual-time\nstores 1\nwait ${ms}ms\nget a`),
  },
  'A link to a moment that Loom makes': {
    share: async (n) => refusalOf(writeLink(await padToLength(n, momentWith, anyLink))),
  },
  'A link with a lesson or an assignment that Loom makes': {
    lesson: async (n) => refusalOf(writeSceneLink(await padToLength(n, lessonWith, sceneFragment))),
    assignment: async (n) =>
      refusalOf(writeAssignmentLink(await padToLength(n, assignmentAbout, assignmentFragment))),
  },
  'A link that Loom opens, after its `#m=` or other mark': {
    // Pad the link with trailing punctuation, because Base64 cannot produce every length.
    moment: async (n) =>
      refusalOf(
        readLink(anyLink(await padToLength(n, momentWith, anyLink)).padEnd('#m='.length + n, ')')),
      ),
  },
  'An assignment file': {
    grade: (n) =>
      rejectionOf(
        Promise.resolve(fileWith(`${assignmentText(1)}\n`.padEnd(n, '#'))).then(assignmentIn),
      ),
  },
};
