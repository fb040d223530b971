// Who a row of a table or a file of a learning platform belongs to.

import type { Row } from './table.ts';

/** Each part is empty if it is not said. */
export interface Person {
  readonly name: string;
  readonly email: string;
  /** The platform's number for the person, or a user name. */
  readonly id: string;
}

export interface PersonRow extends Row {
  readonly person: Person;
}

/** The words of a name, without accents, case or punctuation. */
export const nameWords = (name: string): string[] =>
  name
    .normalize('NFKD')
    .replace(/[\p{M}'’]/gu, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

const HEADS = {
  first: /^(?:(?:first|given) ?names?|forename|vorname|prenom|nombre|名)$/,
  last: /^(?:(?:last|family) ?name|surname|nachname|nom(?: de famille)?|apellidos?|姓)$/,
  name: /^(?:(?:what is )?(?:your |student s? ?|students |learner |participant |display )?(?:full ?)?name(?: (?:first|last|and|required|optional|surname))*|student|learner|participant|who|nom complet|nombre completo|vollstandiger name|姓名|名字|氏名)$/,
  email: /^(?:(?:your |student )?e ?mail(?: ?address?e?)?|邮箱)$/,
  id: /^(?:(?:student|user|sis user|sis login) ?(?:id|number)|id(?: number)?|identifier|user ?name|login|matrikelnummer|学号)$/,
  other:
    /^(?:timestamp|(?:\w+ ){0,3}(?:link|url)s?|answer|response(?: \d+)?|submission|hand in|online text)$/,
};

const columnsOf = ({ cells }: Row, head: RegExp): number[] =>
  cells.flatMap((cell, i) => (cell.length < 80 && head.test(nameWords(cell).join(' ')) ? [i] : []));

/** How many rows of titles may stand above the header. */
const TITLES_MAX = 20;

const hasAddress = ({ cells }: Row): boolean => cells.some((cell) => /:\/\/|#[a-z]=/.test(cell));

/** The row that names the most columns, above the first link. Null if there is none. */
export function headerOf(rows: readonly Row[]): Row | null {
  let best: Row | null = null;
  let most = 0;
  for (const row of rows.slice(0, TITLES_MAX + 1)) {
    if (hasAddress(row)) break;
    const count = Object.values(HEADS).filter((head) => columnsOf(row, head).length > 0).length;
    if (count > most) {
      best = row;
      most = count;
    }
  }
  return best;
}

const EMAIL = /^[^\s@]+@[^\s@]+$/;
const NAME = /^\p{L}[^:/@#]{0,79}$/u;

/** The rows below the header, each with its person. Without a header, the first cell that looks like a name is one. */
export function peopleOf(rows: readonly Row[]): PersonRow[] {
  const header = headerOf(rows);
  const [first, last, names, emails, ids] = [
    HEADS.first,
    HEADS.last,
    HEADS.name,
    HEADS.email,
    HEADS.id,
  ].map((head) => (header === null ? [] : columnsOf(header, head)));
  const isNamed = [first, last, names, emails, ids].some((columns = []) => columns.length > 0);
  const heads = header?.cells.join('\n');
  return rows
    .filter(({ number, cells }) => number > (header?.number ?? 0) && cells.join('\n') !== heads)
    .map((row) => {
      const cell = (columns: readonly number[] = []) =>
        columns.map((i) => row.cells[i] ?? '').find((text) => text !== '') ?? '';
      // Beside a first name, a column called Name has the last name, or the whole name.
      const rest = cell(last) || cell(names);
      const parts = rest.includes(cell(first)) ? rest : `${cell(first)} ${rest}`;
      const name = isNamed ? parts : (row.cells.find((text) => NAME.test(text)) ?? '');
      const email = cell(emails) || (row.cells.find((text) => EMAIL.test(text)) ?? '');
      const tidy = name.normalize('NFC').replace(/\s+/g, ' ').trim();
      return { ...row, person: { name: tidy, email, id: cell(ids) } };
    });
}

/** Files that a system or an editor puts there by itself, and that belong to nobody. */
export const isHidden = (name: string): boolean =>
  /^(?:\.(?!\.?$)|~\$|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i.test(name);

/** How platforms name the folder or the file of a submission. */
const PLATFORMS = [
  // Moodle: `Ann Lee_101_assignsubmission_file`, as a folder or before the file's name.
  /^(?<name>.+?)_(?<id>\d+)_assignsubmission_/,
  // Canvas: `leeann_LATE_101_5001_run.json` and `leeann_101_text.html`.
  /^(?<name>[^\s_A-Z]+)_(?:LATE_|late_)?(?<id>\d+)_(?:\d+_.|(?:text|link)\.html$)/,
  // Brightspace: `101-5001 - Ann Lee - Mar 3, 2026 915 AM`.
  /^(?<id>\d+)-\d+ - (?<name>.+?) ?- /,
  // Blackboard: `Homework 1_alee_attempt_2026-03-03-09-15-00_run.json`.
  /_(?<name>(?<id>[^_]+))_attempt_\d{4}-/,
];
const FOLDER = /^(?<name>.+?)_(?<id>\d+)_(?:onlinetext|file|submission)_?$/;
/** A teacher's own names, such as `hw_1_2_all.zip` or `class_2026_03_03.zip`, look like those of Canvas. */
const NOBODY = /^(?:hw|homework|assignment|submission|lab|week|run)s?\d*_|^[^_]*_20\d\d_\d\d?_/i;

/** The outermost name counts, because the platform chose it and the learner chose those inside. */
export function personOfPath(path: string): Person | null {
  const parts = path.normalize('NFC').split('/');
  const matches = [
    ...parts
      .filter((part) => part.includes('_attempt_') || !NOBODY.test(part))
      .flatMap((part) => PLATFORMS.map((pattern) => pattern.exec(part))),
    FOLDER.exec(parts.at(-2) ?? ''),
  ];
  const found = matches.find((match) => match !== null)?.groups;
  return found === undefined
    ? null
    : { name: found['name'] ?? '', email: '', id: found['id'] ?? '' };
}
