// Extracts a roster's text from an uploaded file, which may be a spreadsheet workbook.

import { readFileText, type TextRead } from '../lab/files/decode.ts';
import { refuse } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import type { FileKind } from '../lab/files/file-kind.ts';
import { kindProblem } from '../lab/files/wrong-kind.ts';
import { newUnzipBudget, isZip, readZip } from './files/archive.ts';
import { workbookSheets } from './files/office.ts';
import { headerOf } from './files/columns.ts';
import { writeRaw } from './files/table.ts';
import { noNamesWords } from './roster-words.ts';
import { readRoster, rosterTable } from './roster.ts';

/** A list of names can look like any of these, so they are left to the roster's own checks. */
const ROSTER_KINDS: readonly FileKind[] = ['table', 'script', 'schedule', 'link', 'web-page'];

/** Reads an uploaded roster. Rejects a file that has neither names nor a table in which the teacher could pick a name column. */
export function readRosterFile(bytes: Uint8Array, encoding?: string): TextRead {
  const read = readWorkbook(bytes) ?? readFileText(bytes, encoding);
  const problem = read.ok
    ? (kindProblem(read.text, ROSTER_KINDS) ?? rosterProblem(read.text))
    : null;
  return problem === null ? read : refuse(problem);
}

/** Returns the workbook's roster sheet as CSV, or null if the file is not a workbook. */
function readWorkbook(bytes: Uint8Array): TextRead | null {
  if (!isZip(bytes)) return null;
  const archive = readZip(bytes, newUnzipBudget());
  const sheets = archive.ok ? workbookSheets(archive.files) : [];
  if (sheets.length === 0) return null;
  const filled = sheets.filter((sheet) => sheet.length > 0);
  const headed = filled.filter((sheet) => headerOf(sheet) !== null);
  const [rows = [], ...others] = headed.length === 1 ? headed : filled;
  if (others.length > 0)
    return refuse(
      t('This workbook has {count} sheets. Save the one with your class as CSV.', {
        count: filled.length,
      }),
    );
  return { ok: true, text: writeRaw(rows.map(({ cells }) => cells)) };
}

/** Explains why a file's text cannot be a roster, or returns null if it can. */
function rosterProblem(text: string): string | null {
  const line = text.split('\n').findIndex((each) => each.includes('\0')) + 1;
  if (line > 0)
    return t(
      'Line {line} has a NUL character, so this file is damaged or is not text. Retype that line, or save the table as CSV again.',
      { line },
    );
  return (rosterTable(text)?.body ?? readRoster(text)).length > 0 ? null : noNamesWords();
}
