// A short file of each kind that people give to Loom. Each has the shape of its kind, but need not be valid.

import type { FileKind } from '../lab/files/file-kind.ts';
import { SCENE_FORMAT } from '../scenes/scene-format.ts';

interface SampleFile {
  readonly name: string;
  readonly text: string;
  /** What a refusal must name as the place for the file. */
  readonly goes: string;
}

const sample = (name: string, goes: string, ...lines: readonly string[]): SampleFile => ({
  name,
  goes,
  text: lines.join('\n'),
});

const RECORDING = { cluster: { stores: 3 }, commands: [], format: 'loom-recording/1', seed: 1 };

export const SAMPLE_FILES: Readonly<Record<Exclude<FileKind, 'unknown'>, SampleFile>> = {
  script: sample('a.loom', '`loom run`', '# A write.', 'stores 3', 'put ann 1', 'c2: get ann'),
  lesson: sample(
    'lesson.yaml',
    '`loom scene`',
    `format: ${SCENE_FORMAT}`,
    'id: mine',
    'script:',
    '  - say: "Begin it with format: loom-puzzle/1"',
  ),
  puzzle: sample(
    'puzzle.yaml',
    '`loom puzzle`',
    'format: loom-puzzle/1',
    'id: likes',
    'schedule: r1(x) w1(x) r2(x) w2(x)',
  ),
  experiment: sample(
    'experiment.yaml',
    '`loom experiment`',
    'format: loom-experiment/1',
    'script: []',
    'vary: { $stores: [3, 5] }',
  ),
  exercise: sample('rule.yaml', '`loom rule`', 'format: loom-rule/1', 'rule: raft/vote-log'),
  assignment: sample(
    'week.yaml',
    '`loom assign`',
    'format: loom-assignment/1',
    'tasks:',
    '  - puzzle:',
    '      format: loom-puzzle/1',
  ),
  recording: sample('run.json', '`loom run`', JSON.stringify(RECORDING)),
  'hand-in': sample(
    'hand-in.json',
    '`loom grade`',
    JSON.stringify({ recording: RECORDING, format: 'loom-hand-in/1' }),
  ),
  work: sample('work.json', '`loom grade`', '{"format":"loom-work/2","tasks":[]}'),
  history: sample('ops.json', 'other checkers', '{"format":"loom-history/1","entries":[]}'),
  schedule: sample('exam.txt', '`loom schedule`', 'x=1', 'r1(x) w2(x)', 'c1 c2'),
  link: sample('link.txt', 'Open the link', 'https://example.org/loom/?bench#m=1.abc.0123abcd'),
  film: sample('a.film.mjs', '`loom film`', 'export async function film(demo) {', '}'),
  demo: sample(
    'a.spec.ts',
    'playwright test',
    "import { test } from '@playwright/test';",
    "test('a write', async () => {});",
  ),
  'class-file': sample('class.html', 'in a browser', '<!doctype html>', '<html data-single>'),
  'web-page': sample('post.html', 'in a browser', '<!DOCTYPE html>', '<html lang="en">'),
  table: sample('class.csv', '--roster', 'Name,Email', '"Lee, Ann",ann@example.org'),
};
