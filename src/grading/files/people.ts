// Identifies the student behind a submission from the file and folder names that learning platforms use.

/** A student's identity. Unknown fields are empty strings. */
export interface Person {
  readonly name: string;
  readonly email: string;
  /** The student's numeric ID or user name on the learning platform. */
  readonly id: string;
}

/** The words of a name, without accents, case or punctuation. */
export const nameWords = (name: string): string[] =>
  name
    .normalize('NFKD')
    .replace(/[\p{M}'’]/gu, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** Whether a file was created automatically by the operating system or an editor. */
export const isHidden = (name: string): boolean =>
  /^(?:\.(?!\.?$)|~\$|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i.test(name);

/** The patterns that platforms use to name a submission's folder or file. */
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
/** A teacher's file names, such as `hw_1_2_all.zip` or `class_2026_03_03.zip`, that would match the Canvas pattern. */
const NOT_STUDENT =
  /^(?:hw|homework|assignment|submission|lab|week|run)s?\d*_|^[^_]*_20\d\d_\d\d?_/i;

/**
 * Identifies the student from a submission's path. The outermost match wins, because the platform names the outer folder
 * while the student names the files inside.
 */
export function personOfPath(path: string): Person | null {
  const parts = path.normalize('NFC').split('/');
  const matches = [
    ...parts
      .filter((part) => part.includes('_attempt_') || !NOT_STUDENT.test(part))
      .flatMap((part) => PLATFORMS.map((pattern) => pattern.exec(part))),
    FOLDER.exec(parts.at(-2) ?? ''),
  ];
  const found = matches.find((match) => match !== null)?.groups;
  return found ? { name: found['name'] ?? '', email: '', id: found['id'] ?? '' } : null;
}
