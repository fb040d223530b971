// Tests that a rule exercise's stored data (its assignment task and its storage key) does not depend on the UI language.

import { expect, test } from 'vitest';
import { builtInExercises } from '../exercises/catalog.ts';
import { writeAssignmentLink } from '../grading/assignment-link.ts';
import { assignmentFormat } from '../grading/assignment.ts';
import { readText } from '../scenes/format-text.ts';
import { writeAssignmentText } from '../grading/assignment-text.ts';
import { inScrambled } from '../testing/scrambled-language.ts';
import { LIBRARY } from './library.ts';

/** The custom exercise omits its facts and prompt, so that Loom has to fill in its defaults. */
function storedData(name: string, rule: string, answer: string) {
  const own = `format: loom-rule/1\nname: mine\ntitle: Mine\nrule: ${rule}\nanswer: "${answer}"`;
  const tasks = `  - rule: ${name}\n  - rule: mine.yaml`;
  const text = `format: loom-assignment/1\nid: a\ntitle: A\ntasks:\n${tasks}`;
  const read = readText(
    assignmentFormat(LIBRARY, () => own),
    text,
  );
  if (!read.ok) throw new Error(read.reason);
  const { assignment } = read;
  return {
    link: writeAssignmentLink(assignment),
    file: writeAssignmentText(assignment),
    owns: assignment.tasks.map((task) => (task.kind === 'rule' ? task.own : null)),
  };
}

test.each(builtInExercises())(
  'an assignment stores $name identically in every language',
  async ({ name, rule, answer }) => {
    const english = storedData(name, rule, answer);
    expect(english.owns[1]?.workName).toMatch(/^mine-/);
    expect(await inScrambled(() => storedData(name, rule, answer))).toEqual(english);
  },
);
