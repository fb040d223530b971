// Tests that LMS grade exports get the right grades in the right column, whatever the order of their columns.

import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { LIBRARY } from '../lessons/library.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { entriesOf } from '../testing/fixtures/graded.ts';
import type { GradeEntry } from './entry.ts';
import { readTable, writeRaw } from './files/table.ts';
import { gradeColumns, likelyColumn, numberIn } from './grade-columns.ts';
import { gradebookOf } from './gradebook.ts';
import { judgesOf } from './task-judges.ts';
import { WorkGrader } from './work-grader.ts';
import { exportGrades } from './grade-export.ts';
import { rosterTable } from './roster.ts';
import { writeWork } from './work.ts';

const week = assignmentWith([{ rule: 'vote' }, { rule: 1 }]);
let entries: readonly GradeEntry[] = [];

// Bo Kim and 王芳 earn half of the points, and Cy Wu earns none.
beforeAll(async () => {
  const grader = new WorkGrader(week, LIBRARY, {
    ...judgesOf(''),
    rule: async () => ({ verdict: 'right', note: '' }),
  });
  const tasks = { 'rule:vote': { kind: 'rule', text: 'true', tries: 1 } } as const;
  const cy = writeWork({ assignment: week.id, by: 'Cy Wu', tasks: {} });
  entries = await entriesOf(grader, {
    'a.json': writeWork({ assignment: week.id, by: 'Bo Kim', tasks }),
    'b.json': writeWork({ assignment: week.id, by: '王芳', tasks }),
    'wucy_802_5001_run.json': cy,
  });
});

type Cells = readonly (readonly string[])[];

const cellsOf = (text: string): Cells => readTable(text).map(({ cells }) => cells);

/** Returns the column that receives the grades, its maximum (2 if not stated), and the resulting rows. */
function outcomeOf(rows: Cells): string {
  const table = rosterTable(writeRaw(rows));
  if (!table?.header) return 'no table';
  const column = likelyColumn(table, gradeColumns(table, 'Lab 3'));
  if (column === null) return 'asks';
  const book = gradebookOf(week, entries, table.students);
  const maximum = numberIn(column.maximum || '2');
  const after = cellsOf(exportGrades(book, table, column, { maximum, replaces: false }).csv);
  const at = after[table.header.number - 1]?.indexOf(column.heading) ?? -1;
  expect(after.map((cells) => cells.toSpliced(at, 1))).toEqual(
    column.kind === 'new' ? rows : rows.map((cells) => cells.toSpliced(at, 1)),
  );
  const grades = after.slice(table.header.number).map((cells) => cells[at]);
  return `${column.kind === 'new' ? 'new' : column.heading}: ${grades.join('|')}`;
}

/** Sample tables, each followed by its expected result. */
const TABLES = `
Identifier,Full name,Status,Grade,Marker,Maximum Grade,Grade can be changed,Last modified (grade),Feedback comments
Participant 7,Bo Kim,Submitted,,,8.00,Yes,-,
Participant 8,Cy Wu,Submitted,,,8.00,Yes,-,
Grade: 4|0

Identifiant,Nom complet,Note,Note maximale,La note peut être modifiée,Feedback par commentaires
Participant 7,Bo Kim,,"9,00",Oui,
Note: 4,5

标识符,全名,状态,成绩,最高成绩,可以更改成绩,反馈评语
参与者7,王芳,已提交,,10.00,是,
成绩: 5

First name,Last name,Assignment: Lab 3 (Real),Assignment: Lab 3 (Letter),Assignment: Lab 3 (Feedback),Course total (Real)
Bo,Kim,-,-,,-
Assignment: Lab 3 (Real): 1

Student,ID,SIS User ID,SIS Login ID,Lab 3 (11),Lab 30 (12),Lab 3 (retake) (13),Names (14),Final Score
Points Possible,,,,6,5,5,5,(read only)
"Wu, Cy",801,S1,cw1,,,,EX,
"Wu, Cy",802,S2,cw2,,,,,
"Kim, Bo",803,S3,bk,,,,,
Lab 3 (11): 6||0|3

Last Name,First Name,Username,Last Access,Availability,Lab 3 [Total Pts: 12 Score] |9,Feedback to Learner
Kim,Bo,bk,2026-03-03,Yes,Needs Grading,
Lab 3 [Total Pts: 12 Score] |9: 6

OrgDefinedId,First Name,Last Name,Lab 3 Points Grade <Numeric MaxPoints:7.5 Weight:4 Category:Labs (all) CategoryWeight:15>,Lab 3 Scheme Symbol,Lab 31 Points Grade <Numeric MaxPoints:9>,End-of-Line Indicator
#7,Bo,Kim,,,,#
Lab 3 Points Grade <Numeric MaxPoints:7.5 Weight:4 Category:Labs (all) CategoryWeight:15>: 3.75

Name,Quiz Points Grade <Numeric MaxPoints:9>,Adjusted Final Grade Numerator,End-of-Line Indicator
Bo Kim,4,,#
new: 50

Last Name,First Name,Email Address,Lab 2,Lab 3
,,Date,May 3,May 9
,,Points,10,60
Kim,Bo,b@x.org,,
Lab 3: May 9|60|30

Timestamp,Score,1. Your full name (as on your badge) *,Team name,Student?
1/2/2026,3 / 5,Bo Kim,Site Ops,TRUE
new: 50

Full Name,Email Address,Assignments,Feedback,Points,Max Points
Bo Kim,b@x.org,Lab 2,,,10
Bo Kim,b@x.org,Lab 3,,,30
Cy Wu,c@x.org,Lab 2,,,10
Points: |15|

1. Summary
Meeting title,Raft
2. Participants
Name,First Join,Last Leave,Email,Participant ID (UPN),Role
Bo Kim,9:00,9:50,b@x.org,u1@x.org,Attendee
Cy Wu (Unverified),9:00,9:50,,,Attendee
3. In-Meeting Activities
Name,Join Time,Leave Time,Email,Role
Bo Kim,9:00,9:20,b@x.org,Attendee
Cy Wu (Unverified),9:00,9:50,,Attendee
new: 50|0||||

Topic,ID,User Email,Participants
Raft,123,host@x.org,3
Name (original name),Email,Join time,In waiting room
iPad (Bo Kim),b@x.org,9:00,No
Cy Wu,c@x.org,9:00,Yes
cy  wu,C@X.org,9:05,No
new: 50|0|0

Attended,User Name (Original Name),Country/Region Name,Is Guest
Yes,Bo Kim,South Korea,Yes
No,Cy Wu,New Zealand,No
new: 50|0

Meeting Name,Host Name,Host Email,Attendee Name,Attendee Email,Attendee
Raft Day,Cy Wu,h@x.org,Bo Kim,b@x.org,Y
Raft Day,Cy Wu,h@x.org,Bo Kim,other@x.org,N
Raft Day,Cy Wu,h@x.org,Cy Wu,,N
new: ||0

Order #,Buyer First Name,Buyer Last Name,Buyer Email,Attendee first name,Attendee last name,Attendee email,Event Name
10001,Cy,Wu,c@x.org,Bo,Kim,b@x.org,Raft Day
10002,Bo,Kim,b@x.org,Bo,Kim,b@x.org,Raft Day
new: 50|50

Name on badge,Employer,Member
Bo Kim,Big Data,Ja
Cy Wu,Small Data,Nein
new: 50|0

Name (Parent),Name (Student),Display name
Cy Wu,Bo Kim,Bo Kim
new: 50

Eesnimi,Perenimi,Linn,Kontakt
Bo,Kim,Tartu,s1@x.org
Cy,Wu,Narva,s2@x.org
new: 50|0

会议主题,Raft
用户昵称（入会昵称）,首次入会时间,入会次数,身份
小王(王芳),9:00,1,普通成员
李明(李明),9:00,2,主持人
new: 50|

序号,学号/工号,1、请输入您的真实姓名：,院系,Lab 3成绩（满分30分）,Lab 3评语
1,2026001,王芳,计算机系,,
2,2026001,王芳,计算机系,,
Lab 3成绩（满分30分）: 15|15

Name,Email,Lab 3 (out of 40),Comments on Lab 3
Bo Kim,b@x.org,,
Bo Kim,b@x.org,EX,
Lab 3 (out of 40): |EX

Name,Minutes,Grade/20.00,Grade comments
Bo Kim,80,,
Grade/20.00: 10

Name,Lab 3 feedback (5 pts)
Bo Kim,
new: 50

Name,Lab 3,Lab 3 - Max Points,Lab 3 - Submission Time,Lab 4,Lab 4 - Max Points
Bo Kim,,8.0,,,30.0
Lab 3: 4

Name,Grade,Score
Bo Kim,,
asks

Name,Grade,Grade,Maximum Grade
Bo Kim,,,5
asks

Name,Hinne,Tagasiside,Maximum Grade
Bo Kim,,,5
asks

Name,Lab 3 quiz,Lab 3 (part 2)
Bo Kim,,
asks

Name,Lab 4 (10 points)
Bo Kim,
asks

姓名,平时成绩,期末成绩
王芳,,
asks`;

const CASES = TABLES.trim()
  .split('\n\n')
  .map((text) => text.split('\n'))
  .map((lines) => [lines.slice(0, -1).join('\n'), lines.at(-1)] as const);

test.each(CASES)('%j gives the result %j in any column order', async (text, outcome) => {
  const rows = cellsOf(`sep=,\n${text}`);
  const width = Math.max(...rows.map(({ length }) => length));
  const columns = Array.from({ length: width }, (_, at) => at);
  const property = fc.property(fc.shuffledSubarray(columns, { minLength: width }), (order) => {
    expect(outcomeOf(rows.map((cells) => order.map((at) => cells[at] ?? '')))).toBe(outcome);
  });
  await fc.assert(property, { numRuns: 15, examples: [[columns], [columns.toReversed()]] });
});

function notesFor(text: string) {
  const table = rosterTable(text)!;
  const column = likelyColumn(table, gradeColumns(table, 'Lab 3'))!;
  const book = gradebookOf(week, entries, table.students);
  return exportGrades(book, table, column, { maximum: 10, replaces: true }).notes.join('\n');
}

test('every replaced grade of a repeated student is listed', () => {
  expect(notesFor('Name,Email,Lab 3\nBo Kim,b@x.org,3\nBo Kim,b@x.org,9')).toContain(
    'Bo Kim gets 5 instead of 3 and 9.',
  );
});

test('a column for comments is not suggested for the grades', () => {
  expect(notesFor('Name,Email,Comments\nBo Kim,b@x.org,')).not.toContain('Comments');
});

test('shuffling any mix of columns does not change the result', async () => {
  const pool = [
    'Name,Bo Kim,Cy Wu,Cy Wu|Full name,Cy Wu,Bo Kim,Al Fox|Name (legal),Al Fox,Cy Wu,Bo Kim',
    'First name,Bo,Cy,Cy|Last name,Kim,Wu,Wu|Guest,Yes,No,No|Host name,Cy Wu,Cy Wu,Cy Wu',
    'Email,a@x,b@x,b@x|User email,a@x,b@x,c@x|Contact,d@x,e@x,f@x|Billing,g@x,g@x,g@x',
    'ID,801,802,803|Student ID,1,2,802|Grade,,,|Score,,3,|Feedback,,,|Minutes,5,6,7',
    'Maximum grade,8,8,8|Out of,6,6,6|Lab 3 (4 pts),,,|Lab 3 quiz,,,|Essay (max 9),,,',
  ].flatMap((line) => line.split('|'));
  const outcome = (columns: readonly string[]): string =>
    outcomeOf([0, 1, 2, 3].map((row) => columns.map((column) => column.split(',')[row] ?? '')));
  const pairs = fc
    .subarray(pool, { minLength: 1, maxLength: 9 })
    .map((some) => ['Attendee,Cy Wu,Cy Wu,Bo Kim', ...some])
    .chain((all) =>
      fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length })),
    );
  const property = fc.property(pairs, ([one, other]) => {
    expect(outcome(other)).toBe(outcome(one));
  });
  await fc.assert(property, { numRuns: 150 });
});
