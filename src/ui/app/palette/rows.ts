// Computes the command palette's rows for the typed text, and the default row that Enter picks.

import { toHalfWidth } from '../../../base/full-width.ts';
import { printCommandIn } from '../../../lab/commands/print-command.ts';
import { verbOf } from '../../../lab/console/all.ts';
import { completions, namesOf } from '../../../lab/console/completions.ts';
import { readLine, type LineRead } from '../../../lab/console/console.ts';
import { verbIn, type LineVerb } from '../../../lab/console/line-verb.ts';
import { suggestionFor } from '../../../lab/console/suggested-line.ts';
import { t } from '../../../language/translate.ts';
import { leaderOf } from '../../../projections/topics/cluster/selectors.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Action } from '../../actions/table/action.ts';
import type { IconName } from '../../components/icon.tsx';
import type { ManualSection } from '../help/search.ts';
import type { SearchHit } from '../search/text-search.ts';
import { isProse } from '../search/words.ts';
import { actionGroups, searchActions } from './action-search.ts';
import type { Lesson } from './lesson-search.ts';
import { actionRow, linesOfAction, type PaletteRow, type PaletteSection } from './row.ts';
import { scheduleRow } from './typed-schedule.ts';
import { whyForbidden } from '../../../lab/console/forbidden.ts';

export interface SearchLibrary {
  readonly lessons: readonly Lesson[];
  readonly searchLessons: (query: string) => SearchHit<Lesson>[];
  /** Null until the manual is indexed, which takes longer than indexing the lessons. */
  readonly searchManual: ((query: string) => SearchHit<ManualSection>[]) | null;
}

export interface PaletteQuery {
  readonly text: string;
  readonly cursor: number;
  /** True on the course map and the landing pages, where lessons come first. */
  readonly isSearch: boolean;
  /** Null if no cluster is running in this tab. */
  readonly world: World | null;
  readonly actions: readonly Action[];
  readonly selected: readonly Action[];
  /** Null until the library has loaded. */
  readonly library: SearchLibrary | null;
  /** The ids of the sections that show all their rows. */
  readonly unfolded: readonly string[];
}

export interface Listing {
  readonly sections: readonly PaletteSection[];
  /** The id of the row that Enter picks. */
  readonly defaultRowId: string | null;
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

const lessonRow = (lesson: Lesson): PaletteRow => ({
  id: `${lesson.kind}:${lesson.id}`,
  icon: ICONS[lesson.kind],
  title: lesson.title,
  note: lesson.label,
  effect: { type: 'lesson', lesson },
});

/** Builds the row for a manual section. Its note is the definition of a verb or glossary term, or else the page's title. */
function manualRow({ page, place, title, text, context }: ManualSection): PaletteRow {
  const verb = page === 'console.md' ? verbOf(title) : null;
  const note = verb?.what() ?? (page === 'glossary.md' && context !== '' ? text : context);
  return { id: place, icon: 'help', title, note, effect: { type: 'manual', place } };
}

/** Builds the row for the typed line. If the line is equivalent to an action, the row shows that action's entity and impact. */
function lineRow(
  world: World,
  line: string,
  read: LineRead,
  actions: readonly Action[],
): PaletteRow {
  const plain: PaletteRow = {
    id: 'line',
    icon: 'console',
    title: line.trim().slice(0, QUERY_MAX),
    isCode: true,
    note: read.ok ? (verbIn(line)?.verb.what() ?? '') : read.reason,
    effect: { type: 'line', line },
  };
  // Do not match a line with braces to an action, because only the cluster can evaluate its expression.
  if (!read.ok || line.includes('{')) return plain;
  const printed =
    read.action.type === 'command' ? printCommandIn(world, read.action.command) : line.trim();
  const same = actions.find(
    (action) => action.unavailable === undefined && linesOfAction(action).join('\n') === printed,
  );
  return same === undefined ? plain : { ...actionRow(same), id: plain.id, effect: plain.effect };
}

function correctionRows({ world, text }: PaletteQuery, read: LineRead | null): PaletteRow[] {
  const suggestion = world && read && suggestionFor(world, read);
  if (!suggestion) return [];
  const { line, reason } = suggestion;
  const title = line.slice(0, QUERY_MAX);
  const effect = { type: 'line', line, typed: text } as const;
  return [{ id: 'meant', icon: 'console', title, isCode: true, note: reason, effect }];
}

/** Returns a row for each word that may come next at the cursor. */
export function completionRows(line: string, cursor: number, world: World): PaletteRow[] {
  if (line.trim() === '') return [];
  const { from, to, options, open } = completions(line, cursor, world);
  const typed = line.slice(from, to);
  // An exact match comes first, so that a complete word is not replaced by a longer one.
  const exact = options.filter(({ text }) => text === typed);
  return [...exact, ...options.filter(({ text }) => text !== typed)].map(({ text, means }) => {
    const start = `${line.slice(0, from)}${text}${open || /[({]$/.test(text) ? '' : ' '}`;
    const rest = start.endsWith(' ') ? line.slice(to).trimStart() : line.slice(to);
    return {
      id: `word:${text}`,
      icon: 'right',
      title: text,
      isCode: true,
      note: means,
      effect: { type: 'complete', text: start + rest, cursor: start.length },
    };
  });
}

/**
 * Guesses whether the text is a command: it starts with a client, or has a number or symbol after its first word, as in
 * `kil s1`. Prose without a console verb is excluded.
 */
const looksLikeLine = (text: string): boolean =>
  /^\s*c\d+:|\S\s.*[\d{|&=]/i.test(toHalfWidth(text)) && (verbIn(text) !== null || !isProse(text));

/** Checks whether the text is clearly a command, in which case the lesson index need not be loaded. */
export const isPlainlyLine = (text: string, world: World | null): boolean =>
  text.length > QUERY_MAX ||
  scheduleRow(text, world) !== null ||
  (world !== null && looksLikeLine(text) && readLine(text, namesOf(world)).ok);

interface Matches {
  /** The typed line as a row, or null if there is no cluster. */
  readonly line: PaletteRow | null;
  readonly read: LineRead | null;
  readonly actions: ReturnType<typeof searchActions>;
  /** The words that may follow the verb. */
  readonly words: readonly PaletteRow[];
  readonly lessons: readonly SearchHit<Lesson>[];
  readonly sections: readonly SearchHit<ManualSection>[];
}

/** Sorts the selection's actions first and the leader's next, because a bare verb most likely refers to one of those. */
function likeliestFirst({ actions, selected, world }: PaletteQuery): Action[] {
  const ids = new Set(selected.map(({ id }) => id));
  const leader = world === null ? undefined : leaderOf(world, 1)?.store;
  const rank = ({ id, entity }: Action): number => {
    if (ids.has(id)) return 0;
    return entity?.type === 'node' && entity.node === leader ? 1 : 2;
  };
  return actions.toSorted((a, b) => rank(a) - rank(b));
}

function matchesFor(query: PaletteQuery): Matches {
  const { text, cursor, isSearch, world, library } = query;
  const hasVerb = world !== null && verbIn(text.slice(0, cursor).replace(/\S*$/, '')) !== null;
  const actions = likeliestFirst(query);
  const read = world && readLine(text, namesOf(world));
  const typedRow = world && read && lineRow(world, text, read, actions);
  const ban = world && whyForbidden(world, { line: text });
  const line = typedRow && ban !== null ? { ...typedRow, note: ban } : typedRow;
  const libraryToSearch = isPlainlyLine(text, world) ? null : library;
  return {
    line,
    read,
    actions: searchActions(actions, text.slice(0, QUERY_MAX)).filter(
      ({ action }) => action.id !== line?.action?.id,
    ),
    words: hasVerb && !isSearch ? completionRows(text, cursor, world) : [],
    lessons: libraryToSearch?.searchLessons(text) ?? [],
    sections: libraryToSearch?.searchManual?.(text) ?? [],
  };
}

/** Whether the action is one way to complete a command, as “Kill S3” completes `kill`. */
function completesVerb({ title, action }: PaletteRow, { verb }: LineVerb): boolean {
  const [line] = action === undefined ? [] : linesOfAction(action);
  return line !== undefined && [line, title].some((each) => verbIn(each)?.verb === verb);
}

/** Checks whether a search on the course pages names a glossary term, whose definition then comes first. */
const asksForTerm = ({ isSearch }: PaletteQuery, { sections: [best] }: Matches): boolean =>
  isSearch && best?.fit === 'name' && best.item.page === 'glossary.md';

/** Picks the row that Enter runs. An unfinished or invalid line shows its error instead of running something similar. */
function defaultRowOf(query: PaletteQuery, matches: Matches): PaletteRow | null {
  const { text, isSearch, library } = query;
  const { line, read, actions, words, lessons, sections } = matches;
  const [lesson] = lessons.slice(0, 1).map(({ item }) => lessonRow(item));
  const [section] = sections.slice(0, 1).map(({ item }) => manualRow(item));
  const [action] = actions.filter(({ isNamed }) => isNamed).map((each) => actionRow(each.action));
  const namedLesson = lessons[0]?.fit === 'text' ? undefined : lesson;
  if (asksForTerm(query, matches)) return section ?? null;
  if (isSearch && !looksLikeLine(text) && (library === null || lesson !== undefined))
    return lesson ?? null;
  if (read?.ok === true && read.action.type !== 'nothing') return line;
  const verb = verbIn(text);
  if (read?.ok === false && verb !== null) {
    // The line has a known verb but does not parse. An empty error range means that something is still missing.
    if (verb.words.length === 0) return action && completesVerb(action, verb) ? action : line;
    // An action's name may begin with a verb of the console, as “Cut off S1” does.
    if (action !== undefined && actions[0]?.isExact) return action;
    if (read.from === read.to || (words.length > 0 && !text.endsWith(' '))) return line;
    if (looksLikeLine(text)) return lessons[0]?.fit === 'name' ? (lesson ?? line) : line;
    return action ?? namedLesson ?? line;
  }
  if (action !== undefined) return action;
  if (library === null) return null;
  if (looksLikeLine(text)) return namedLesson ?? line ?? lesson ?? section ?? null;
  const fallback = isSearch || library.searchManual === null ? null : line;
  return lesson ?? section ?? fallback;
}

/** Cuts a section to `limit` rows plus a “Show more” row, unless the user has expanded it. */
function folded(
  section: PaletteSection,
  limit: number,
  unfolded: readonly string[],
): PaletteSection {
  const { id, rows } = section;
  if (unfolded.includes(id) || rows.length <= limit) return section;
  const more: PaletteRow = {
    id: `more:${id}`,
    icon: 'down',
    title: t('Show {count, number} more', { count: rows.length - limit }),
    effect: { type: 'more', section: id, next: rows[limit]?.id ?? '' },
  };
  return { ...section, rows: [...rows.slice(0, limit), more] };
}

const nonEmpty = (sections: readonly PaletteSection[]): PaletteSection[] =>
  sections.filter(({ rows }) => rows.length > 0);

export function listingFor(query: PaletteQuery): Listing {
  const { text, isSearch, library, unfolded } = query;
  if (text.trim() === '') {
    const all = { id: 'learn', title: t('Learn'), rows: library?.lessons.map(lessonRow) ?? [] };
    const sections = isSearch ? [all] : actionGroups(query.actions, query.selected);
    return { sections: nonEmpty(sections), defaultRowId: null };
  }
  const schedule = scheduleRow(text, query.world);
  if (schedule !== null)
    return {
      sections: [{ id: 'do', title: t('Do'), rows: [schedule] }],
      defaultRowId: schedule.id,
    };
  const matches = matchesFor(query);
  const defaultRow = defaultRowOf(query, matches);
  const { line, read, words } = matches;
  const hasLine =
    line !== null && (line === defaultRow || (read?.ok === true && verbIn(text) !== null));
  const section = (id: string, title: string, rows: readonly PaletteRow[], limit: number) =>
    folded({ id, title, rows }, limit, unfolded);
  const actionRows = matches.actions.map(({ action }) => actionRow(action));
  // Do not suggest corrections for a line with braces, because only the cluster can evaluate its expression.
  const corrections = text.includes('{') ? [] : correctionRows(query, read);
  const doRows = hasLine ? [line, ...corrections, ...actionRows] : actionRows;
  const doSection = section('do', t('Do'), doRows, isSearch ? 2 : 5);
  const lessonRows = (areCases: boolean): PaletteRow[] =>
    matches.lessons.flatMap(({ item }) =>
      (item.kind === 'schedule') === areCases ? lessonRow(item) : [],
    );
  // Give the “Classic cases” their own section, or lessons that match the same term would push them out of sight.
  const learn = [
    section('learn', t('Learn'), lessonRows(false), isSearch ? 6 : 2),
    section('cases', t('Classic cases'), lessonRows(true), isSearch ? 6 : 2),
  ];
  const manual = matches.sections.map(({ item }) => manualRow(item));
  const lookUp = section('look-up', t('Look up'), manual, 2);
  const reading = asksForTerm(query, matches) ? [lookUp, ...learn] : [...learn, lookUp];
  const sections = nonEmpty(
    isSearch && defaultRow !== line
      ? [...reading, doSection]
      : [doSection, section('next', t('Next word'), words, 6), ...learn, lookUp],
  );
  // Drop the default row if it ended up in a collapsed part of its section.
  const isListed = sections.some(({ rows }) => rows.some(({ id }) => id === defaultRow?.id));
  return { sections, defaultRowId: isListed ? (defaultRow?.id ?? null) : null };
}
