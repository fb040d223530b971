// Tests that the decisions which earlier releases stored still put hand-ins into the right rows.

import { expect, test } from 'vitest';
import { assignmentWith } from '../testing/fixtures/class.ts';
import type { GradeEntry } from './entry.ts';
import { gradebookOf } from './gradebook.ts';
import { readRoster } from './roster.ts';

const week = assignmentWith([{ rule: 'vote' }]);

const mailFrom = (name: string, email: string): GradeEntry => ({
  path: `${email}.eml`,
  place: [],
  owner: { name, email, id: '', saidBy: 'mail' },
  by: '',
  fingerprint: email,
  problem: null,
  meantFor: null,
  work: null,
  marks: {},
});

/** For each hand-in, its student and the key that Undo removes, or null while it waits for a decision. */
function outcome(roster: string, stored: Record<string, string>, ...entries: GradeEntry[]) {
  const book = gradebookOf(week, entries, readRoster(roster), new Map(Object.entries(stored)));
  return entries.map((entry) => {
    const row = book.rows.find((each) => each.entries.includes(entry));
    return row === undefined ? null : [row.name, book.decidedBy.get(entry)];
  });
}

const home = mailFrom('Benji', 'benji@example.org');
const office = mailFrom('Benji', 'b@example.com');
const CLASS = 'Ann Lee\nAnn Wu\nBen Sato';

test('a key without the email address applies to every hand-in under that name, whenever it is loaded', () => {
  const stored = { 'benji ': 'Ben Sato' };
  const decided = ['Ben Sato', 'benji '];
  expect(outcome(CLASS, {}, home)).toEqual([null]);
  expect(outcome(CLASS, stored, home)).toEqual([decided]);
  expect(outcome(CLASS, stored, home, office)).toEqual([decided, decided]);
});

test('a newer decision about the sender wins, as long as its student is on the roster', () => {
  const stored = { 'benji ': 'Ben Sato', 'benji b@example.com': 'Ann Wu' };
  expect(outcome(CLASS, stored, office)).toEqual([['Ann Wu', 'benji b@example.com']]);
  expect(outcome('Ann Lee\nBen Sato', stored, office)).toEqual([['Ben Sato', 'benji ']]);
});

test('a key without the email address does not decide between namesakes', () => {
  expect(outcome(CLASS, { 'ann ': 'Ann Wu' }, mailFrom('Ann', 'ann@example.org'))).toEqual([null]);
});

test.each([
  ['Ann Lee', 'Ann Marie Lee'],
  ['Liu', 'Li Liu'],
  ['芳 王', '王芳'],
  ['Wu', undefined],
])('the partial name %s is completed to %s', (partial, student) => {
  const roster = 'First name,Middle name,Last name\nAnn,Marie,Lee\nLi,,Liu\n芳,,王';
  const [decided] = outcome(roster, { 'benji benji@example.org': partial }, home);
  expect(decided?.[0]).toBe(student);
});
