// Finds all the YAML errors in a lesson draft. After its first error a parser reports mostly follow-on errors, so each
// faulty line is repaired and the text is parsed again. The repair that works also identifies the mistake.

import { digestOf } from '../base/hash.ts';
import { paragraph, t } from '../language/translate.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { parseYaml, refuseSyntax, type YamlLineProblem } from './yaml-text.ts';

interface Repair {
  readonly fix: (line: string) => string;
  /** The message for this mistake. If it is omitted, the parser's own error and line number are used. */
  readonly says?: () => string;
  /** Returns whether a repair that starts at the line `first` should also be applied to the line `later`. */
  readonly extends?: (later: string, first: string) => boolean;
}

const quoted = (line: string): string =>
  line.replace(
    /^( *(?:- )?\$?\w+: +| *- )(.+)/,
    (_, field: string, value: string) => field + JSON.stringify(value),
  );

const indentOf = (line: string): number => line.search(/\S|$/);

/** Re-indents a field or list item. Other lines are left alone, because YAML would join them to the text above. */
const shifted = (offset: number): Repair => ({
  fix: (line) =>
    line.replace(/^ *(?=- |\$?\w+:(?: |$))/, ({ length }) =>
      ' '.repeat(Math.max(0, length + offset)),
    ),
  says: () =>
    offset > 0
      ? t('Indent this line by {count, plural, one {# more space} other {# more spaces}}.', {
          count: offset,
        })
      : t('Remove {count, plural, one {# space} other {# spaces}} before this line.', {
          count: -offset,
        }),
});

const shiftedBlock = (offset: number): Repair => ({
  ...shifted(offset),
  extends: (later, first) => later === '' || indentOf(later) > indentOf(first),
  says: () =>
    paragraph([shifted(offset).says?.() ?? null, t('Do the same in the lines that belong to it.')]),
});

const closingRepair = ([opens = '', sign = '']: string): Repair => ({
  fix: (line) => (line.includes(` ${opens}`) && !line.endsWith(sign) ? line + sign : line),
  says: () => t('Add the closing `{sign}` to this line.', { sign }),
});

const REPAIRS: readonly Repair[] = [
  ...[2, 4, 6, 8].map((width) => ({
    fix: (line: string) => line.replaceAll('\t', ' '.repeat(width)),
    extends: () => true,
  })),
  { fix: (line) => line.replace(/^( *)[–—•] /, '$1- '), extends: () => true },
  {
    fix: (line) => line.replace(/^( *(?:- )?[a-z]+)(?::(?=\S)| (?:= )?|$)/, '$1: '),
    says: () => t('Put a colon and a space after the field’s name, as in say: Hello.'),
  },
  {
    fix: (line) => line.replace(/^( *)(?: {2}|-)(?=id: )/, '$1- '),
    says: () => t('Begin each item of a list with a hyphen and a space.'),
  },
  ...['[]', '{}', '""', "''"].map(closingRepair),
  {
    fix: (line) => (/: (?:\[[^\]]*]\(|\{\{)/.test(line) ? quoted(line) : line),
    says: () => t("Text that starts with '{' or [ must be in quotes."),
  },
  { fix: quoted },
  // A duplicate field is given a unique name.
  { fix: (line) => line.replace(/(?<=^ *\w+):/, `-${digestOf(line)}:`) },
  ...[shifted, shiftedBlock].flatMap((repair) => [-1, 1, -2, 2].map(repair)),
];

function firstError(lines: readonly string[]): YamlLineProblem | undefined {
  const text = lines.join('\n');
  const { document, lines: counter } = parseYaml(text, SCENE_FILE.yaml);
  const [error] = document.errors;
  return error && refuseSyntax(error, text, counter).mistake;
}

function withRepair(lines: readonly string[], line: number, repair: Repair): string[] {
  const first = lines[line - 1] ?? '';
  const end = lines.findIndex((later, i) => i >= line && !repair.extends?.(later, first));
  return lines.map((typed, i) =>
    i >= line - 1 && (end < 0 || i < end) ? repair.fix(typed) : typed,
  );
}

const errorLineOf = (lines: readonly string[]): number => firstError(lines)?.line ?? Infinity;

/** Finds the repair that lets the parser get furthest. Also tries adjacent lines, since the error may be off by one. */
function bestRepair(lines: readonly string[], error: YamlLineProblem) {
  let best = null;
  let furthest = error.line;
  for (const repair of REPAIRS) {
    const { fix, says } = repair;
    for (const line of says ? [error.line, error.line + 1, error.line - 1] : [error.line]) {
      const typed = lines[line - 1];
      if (typed === undefined || fix(typed) === typed) continue;
      const repaired = withRepair(lines, line, repair);
      const reach = errorLineOf(repaired);
      if (reach <= furthest) continue;
      // Reject a repair that only moves the error to the next line, unless that line just needs quotes.
      const isStalled = says !== undefined && reach <= Math.max(line, error.line) + 1;
      if (isStalled && errorLineOf(withRepair(repaired, reach, { fix: quoted })) <= reach + 1)
        continue;
      furthest = reach;
      best = { repaired, mistake: says ? { line, message: says() } : error };
    }
  }
  return best;
}

/** Returns the syntax mistakes and the repaired `text`, which is null if errors remain after `maxRepairs`. */
export function repairSyntax(
  draft: string,
  maxRepairs: number,
): { readonly text: string | null; readonly mistakes: readonly YamlLineProblem[] } {
  const mistakes: YamlLineProblem[] = [];
  let lines = draft.split('\n');
  for (let error = firstError(lines); error !== undefined; error = firstError(lines)) {
    const repair = mistakes.length < maxRepairs ? bestRepair(lines, error) : null;
    // Report an unrepairable error only if it is the first, because an earlier repair may have caused it.
    if (repair === null) return { text: null, mistakes: mistakes.length > 0 ? mistakes : [error] };
    mistakes.push(repair.mistake);
    lines = repair.repaired;
  }
  return { text: lines.join('\n'), mistakes };
}
