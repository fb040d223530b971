// Generates the manual's tables of teaching plans, in English and in Chinese.

import { readFileSync } from 'node:fs';
import { taskTitle } from '../../grading/custom-rule.ts';
import { catalogOf, languageOf, type Translations } from '../../language/catalog.ts';
import { ENGLISH, setLanguage, t } from '../../language/translate.ts';
import { PLANS, type Meeting, type TeachingPlan } from '../../lessons/plans.ts';
import { assignmentOf, BLOCK_NAMES, scheduleOf } from '../../lessons/schedule.ts';
import { totalMinutes } from '../../lessons/tasks.ts';
import { codes, table, type ManualParts, type MarkdownRow } from './markup.ts';

export function planParts(): ManualParts {
  const chinese = JSON.parse(readFileSync('src/translations/zh.json', 'utf8')) as Translations;
  setLanguage(languageOf(catalogOf(chinese)));
  const translated = PLANS.map((plan) => [`${plan.id}.zh`, planTable(plan)] as const);
  setLanguage(ENGLISH);
  const english = PLANS.map((plan) => [plan.id, planTable(plan)] as const);
  return Object.fromEntries([...english, ...translated]);
}

const planTable = ({ meetings }: TeachingPlan): string =>
  meetings.length === 1
    ? table([t('Minutes'), t('What to do')], meetings.flatMap(slotRows))
    : table([t('Assignment'), t('Tasks'), t('Minutes')], meetings.map(weekRow));

const slotRows = (meeting: Meeting): MarkdownRow[] =>
  scheduleOf(meeting).map(({ from, to, kind, tasks }) => [
    `${from}–${to}`,
    [`**${BLOCK_NAMES[kind]()}**`, ...tasks.map((task) => `“${taskTitle(task)}”`)].join(' '),
  ]);

function weekRow(meeting: Meeting): MarkdownRow {
  const { tasks } = assignmentOf(meeting);
  return [meeting.title(), codes(tasks.map(({ id }) => id)), `${totalMinutes(tasks)}`];
}
