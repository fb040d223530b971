// Computes the command palette's rows for the typed text, and the default row that Enter picks.

import { narrowed } from '../../../base/full-width.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { verbOf } from '../../../lab/console/all.ts';
import { completions, namesOf } from '../../../lab/console/completions.ts';
import { readLine, type LineRead } from '../../../lab/console/console.ts';
import { verbIn, type LineVerb } from '../../../lab/console/line-verb.ts';
import { meantBy } from '../../../lab/console/meant-line.ts';
import { t } from '../../../language/translate.ts';
import { leaderOf } from '../../../projections/topics/cluster/questions.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Action } from '../../actions/table/action.ts';
import type { IconName } from '../../components/icon.tsx';
import type { ManualSection } from '../help/search.ts';
import type { Found } from '../search/text-search.ts';
import { isProse } from '../search/words.ts';
import { actionGroups, searchActions } from './action-search.ts';
import type { Lesson } from './lesson-search.ts';
import { actionRow, linesOfAction, type Row, type Section } from './row.ts';
import { scheduleRow } from './typed-schedule.ts';
import { whyForbidden } from '../../../lab/console/forbidden.ts';

export interface Library {
  readonly lessons: readonly Lesson[];
  readonly searchLessons: (query: string) => Found<Lesson>[];
  /** Null until the manual is indexed, which takes longer than indexing the lessons. */
  readonly searchManual: ((query: string) => Found<ManualSection>[]) | null;
}

export interface Asked {
  readonly text: string;
  readonly cursor: number;
  /** True on the course map and the landing pages, where lessons come first. */
  readonly isSearch: boolean;
  /** Null if no cluster is running in this tab. */
  readonly world: World | null;
  readonly actions: readonly Action[];
  readonly selected: readonly Action[];
  /** Null until the library has loaded. */
  readonly library: Library | null;
  /** The ids of the sections that show all their rows. */
  readonly unfolded: readonly string[];
}

export interface Listing {
  readonly sections: readonly Section[];
  /** The id of the default row, which Enter picks. */
  readonly lead: string | null;
}

/** Longer text is treated as pasted data, not as a search query. */
const QUERY_MAX = 200;

const ICONS: Readonly<Record<Lesson['kind'], IconName>> = {
  lesson: 'book',
  experiment: 'flask',
  rule: 'console',
  challenge: 'target',
  story: 'search',
  opening: 'kill',
  closing: 'flag',
  drill: 'disk',
  puzzle: 'lock',
  schedule: 'lock',
};

const lessonRow = (lesson: Lesson): Row => ({
  id: `${lesson.kind}:${lesson.id}`,
  icon: ICONS[lesson.kind],
  title: lesson.title,
  note: lesson.label,
  deed: { type: 'lesson', lesson },
});

/** The note defines a console verb or glossary term. For any other section, it names the page. */
function manualRow({ page, place, title, text, context }: ManualSection): Row {
  const verb = page === 'console.md' ? verbOf(title) : null;
  const note = verb?.what() ?? (page === 'glossary.md' && context !== '' ? text : context);
  return { id: place, icon: 'help', title, note, deed: { type: 'manual', place } };
}

/** A line that is equivalent to an action is shown as that action, with its entity and cost. */
function lineRow(line: string, read: LineRead, actions: readonly Action[]): Row {
  const plain: Row = {
    id: 'line',
    icon: 'console',
    title: line.trim().slice(0, QUERY_MAX),
    isCode: true,
    note: read.ok ? (verbIn(line)?.verb.what() ?? '') : read.reason,
    deed: { type: 'line', line },
  };
  // Only the cluster can evaluate an expression in braces.
  if (!read.ok || line.includes('{')) return plain;
  const meant = read.action.type === 'command' ? printCommand(read.action.command) : line.trim();
  const same = actions.find(
    (action) => action.unavailable === undefined && linesOfAction(action).join('\n') === meant,
  );
  return same === undefined ? plain : { ...actionRow(same), id: plain.id, deed: plain.deed };
}

function meantRows({ world, text }: Asked, read: LineRead | null): Row[] {
  const meant = world && read && meantBy(world, read);
  if (!meant?.line) return [];
  const { line, reason } = meant;
  const title = line.slice(0, QUERY_MAX);
  return [
    {
      id: 'meant',
      icon: 'console',
      title,
      isCode: true,
      note: reason,
      deed: { type: 'line', line, typed: text },
    },
  ];
}

/** Returns a row for each word that may come next at the cursor. */
export function completionRows(line: string, cursor: number, world: World): Row[] {
  if (line.trim() === '') return [];
  const { from, to, options, open } = completions(line, cursor, world);
  const typed = line.slice(from, to);
  // An exact match comes first, so that a complete word is not replaced by a longer one.
  const whole = options.filter(({ text }) => text === typed);
  return [...whole, ...options.filter(({ text }) => text !== typed)].map(({ text, means }) => {
    const start = `${line.slice(0, from)}${text}${open || /[({]$/.test(text) ? '' : ' '}`;
    const rest = start.endsWith(' ') ? line.slice(to).trimStart() : line.slice(to);
    return {
      id: `word:${text}`,
      icon: 'right',
      title: text,
      isCode: true,
      note: means,
      deed: { type: 'complete', text: start + rest, cursor: start.length },
    };
  });
}

/**
 * A command line starts with a client, or has a number or symbol after its first word, as in `kil s1`. A question may
 * too, but it has no console verb.
 */
const looksLikeLine = (text: string): boolean =>
  /^\s*c\d+:|\S\s.*[\d{|&=]/i.test(narrowed(text)) && (verbIn(text) !== null || !isProse(text));

/** An obvious command line is listed alone, so the lessons need not load for it. */
export const isPlainlyLine = (text: string, world: World | null): boolean =>
  text.length > QUERY_MAX ||
  scheduleRow(text, world) !== null ||
  (world !== null && looksLikeLine(text) && readLine(text, namesOf(world)).ok);

interface Finds {
  /** The typed line as a row, or null without a cluster. */
  readonly line: Row | null;
  readonly read: LineRead | null;
  readonly actions: ReturnType<typeof searchActions>;
  /** The words that may follow the verb. */
  readonly words: readonly Row[];
  readonly lessons: readonly Found<Lesson>[];
  readonly sections: readonly Found<ManualSection>[];
}

/** A verb alone most likely refers to the selection, or else the leader. */
function likeliestFirst({ actions, selected, world }: Asked): Action[] {
  const ids = new Set(selected.map(({ id }) => id));
  const leader = world === null ? undefined : leaderOf(world, 1)?.store;
  const rank = ({ id, thing }: Action): number =>
    ids.has(id) ? 0 : thing?.type === 'node' && thing.node === leader ? 1 : 2;
  return actions.toSorted((a, b) => rank(a) - rank(b));
}

function findsFor(asked: Asked): Finds {
  const { text, cursor, isSearch, world, library } = asked;
  const hasVerb = world !== null && verbIn(text.slice(0, cursor).replace(/\S*$/, '')) !== null;
  const actions = likeliestFirst(asked);
  const read = world && readLine(text, namesOf(world));
  const typed = read && lineRow(text, read, actions);
  const ban = world && whyForbidden(world, { line: text });
  const line = typed && ban !== null ? { ...typed, note: ban } : typed;
  const reference = isPlainlyLine(text, world) ? null : library;
  return {
    line,
    read,
    actions: searchActions(actions, text.slice(0, QUERY_MAX)).filter(
      ({ action }) => action.id !== line?.action?.id,
    ),
    words: hasVerb && !isSearch ? completionRows(text, cursor, world) : [],
    lessons: reference?.searchLessons(text) ?? [],
    sections: reference?.searchManual?.(text) ?? [],
  };
}

/** Whether the action is one way to finish a verb, as “Kill S3” is for `kill`. */
function finishes({ title, action }: Row, { verb }: LineVerb): boolean {
  const [line] = action === undefined ? [] : linesOfAction(action);
  return line !== undefined && [line, title].some((each) => verbIn(each)?.verb === verb);
}

/** On the course pages, a query that is a glossary term gets its definition first. */
const asksForTerm = ({ isSearch }: Asked, { sections: [best] }: Finds): boolean =>
  isSearch && best?.fit === 'name' && best.item.page === 'glossary.md';

/** Enter must not guess, so an unfinished or invalid line shows its error instead of running something similar. */
function leadOf(asked: Asked, finds: Finds): Row | null {
  const { text, isSearch, library } = asked;
  const { line, read, actions, words, lessons, sections } = finds;
  const [lesson] = lessons.slice(0, 1).map(({ item }) => lessonRow(item));
  const [section] = sections.slice(0, 1).map(({ item }) => manualRow(item));
  const [action] = actions.filter(({ isNamed }) => isNamed).map((each) => actionRow(each.action));
  const titled = lessons[0]?.fit === 'text' ? undefined : lesson;
  if (asksForTerm(asked, finds)) return section ?? null;
  if (isSearch && !looksLikeLine(text) && (library === null || lesson !== undefined))
    return lesson ?? null;
  if (read?.ok === true && read.action.type !== 'nothing') return line;
  const verb = verbIn(text);
  if (read?.ok === false && verb !== null) {
    if (verb.words.length === 0) return action && finishes(action, verb) ? action : line;
    if (read.from === read.to || (words.length > 0 && !text.endsWith(' '))) return line;
    if (looksLikeLine(text)) return lessons[0]?.fit === 'name' ? (lesson ?? line) : line;
    return action ?? titled ?? line;
  }
  if (action !== undefined) return action;
  if (library === null) return null;
  if (looksLikeLine(text)) return titled ?? line ?? lesson ?? section ?? null;
  if (lesson !== undefined || section !== undefined) return lesson ?? section ?? null;
  return isSearch || library.searchManual === null ? null : line;
}

function folded(section: Section, most: number, unfolded: readonly string[]): Section {
  const { id, rows } = section;
  if (unfolded.includes(id) || rows.length <= most) return section;
  const more: Row = {
    id: `more:${id}`,
    icon: 'down',
    title: t('Show {count, number} more', { count: rows.length - most }),
    deed: { type: 'more', section: id, next: rows[most]?.id ?? '' },
  };
  return { ...section, rows: [...rows.slice(0, most), more] };
}

const filled = (sections: readonly Section[]): Section[] =>
  sections.filter(({ rows }) => rows.length > 0);

export function listingFor(asked: Asked): Listing {
  const { text, isSearch, library, unfolded } = asked;
  if (text.trim() === '') {
    const all = { id: 'learn', title: t('Learn'), rows: library?.lessons.map(lessonRow) ?? [] };
    const sections = isSearch ? [all] : actionGroups(asked.actions, asked.selected);
    return { sections: filled(sections), lead: null };
  }
  const schedule = scheduleRow(text, asked.world);
  if (schedule !== null)
    return { sections: [{ id: 'do', title: t('Do'), rows: [schedule] }], lead: schedule.id };
  const finds = findsFor(asked);
  const lead = leadOf(asked, finds);
  const { line, read, words } = finds;
  const hasLine = line !== null && (line === lead || (read?.ok === true && verbIn(text) !== null));
  const section = (id: string, title: string, rows: readonly Row[], most: number): Section =>
    folded({ id, title, rows }, most, unfolded);
  const deeds = finds.actions.map(({ action }) => actionRow(action));
  // Only the cluster can evaluate an expression in braces.
  const meant = text.includes('{') ? [] : meantRows(asked, read);
  const doing = section(
    'do',
    t('Do'),
    hasLine ? [line, ...meant, ...deeds] : deeds,
    isSearch ? 2 : 5,
  );
  const lessons = (areCases: boolean): Row[] =>
    finds.lessons.flatMap(({ item }) =>
      (item.kind === 'schedule') === areCases ? lessonRow(item) : [],
    );
  // Classic cases get their own section, or they would be collapsed behind lessons with the same term.
  const learn = [
    section('learn', t('Learn'), lessons(false), isSearch ? 6 : 2),
    section('cases', t('Classic cases'), lessons(true), isSearch ? 6 : 2),
  ];
  const manual = finds.sections.map(({ item }) => manualRow(item));
  const lookUp = section('look-up', t('Look up'), manual, 2);
  const reading = asksForTerm(asked, finds) ? [lookUp, ...learn] : [...learn, lookUp];
  const sections = filled(
    isSearch && lead !== line
      ? [...reading, doing]
      : [doing, section('next', t('Next word'), words, 6), ...learn, lookUp],
  );
  // The default row may have been collapsed behind rows that match equally well.
  const isListed = sections.some(({ rows }) => rows.some(({ id }) => id === lead?.id));
  return { sections, lead: isListed ? (lead?.id ?? null) : null };
}
