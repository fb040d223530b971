// Benchmarks grading a generated class with twelve tasks, downloaded in both Moodle and Canvas format, and fails unless
// every planted problem is found. Memory is measured for the whole process, which also generates the class.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gradeClass } from '../../cli/course.ts';
import { readRoster } from '../../grading/roster.ts';
import { gradebookCsv } from '../../grading/tables.ts';
import { assignmentWith, classZip, generateClass, misjudged } from '../fixtures/class.ts';
import { timed, type Measurement } from './measurements.ts';

const LESSONS =
  `elect who-can-win write-done power-cut split-vote two-stores lose-the-leader disruptive
  first-split case-lost-write`.split(/\s+/);

/**
 * The tasks differ in grading cost: a challenge is replayed per student, a rule is checked per distinct answer, and each
 * lesson is played once.
 */
const TASKS = [
  { challenge: 'two-leaders' },
  { rule: 'vote' },
  ...LESSONS.map((lesson) => ({ lesson })),
];

export async function measureClass(): Promise<Measurement[]> {
  const size = Number(process.env['LOOM_STUDENTS'] ?? 300);
  const assignment = assignmentWith(TASKS);
  const students = await generateClass(assignment, { size, every: 7 });
  const roster = readRoster(students.map(({ name }) => name).join('\n'));
  const folder = mkdtempSync(join(tmpdir(), 'loom-class-'));
  const planted = students.filter(({ planted }) => planted !== null).length;
  const figures: Measurement[] = [
    { name: `${size} students, planted and found`, value: planted, unit: 'faults' },
  ];
  try {
    for (const platform of ['moodle', 'canvas'] as const) {
      const zip = join(folder, `${platform}.zip`);
      writeFileSync(zip, classZip(students, platform));
      const { thread } = await timed(async () => {
        const book = await gradeClass(assignment, zip, roster);
        writeFileSync(join(folder, 'grades.csv'), gradebookCsv(book));
        const wrong = misjudged(book, students);
        if (wrong.length > 0) throw new Error(`Misjudged:\n${wrong.join('\n')}`);
      });
      figures.push({
        name: `grading the ${platform} zip, processor time`,
        value: thread / 1000,
        unit: 's',
      });
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return [
    ...figures,
    { name: 'peak memory', value: process.resourceUsage().maxRSS / 1024, unit: 'MiB' },
  ];
}
