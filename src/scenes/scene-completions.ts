// Provides the lesson editor's completions: the fields that are valid at the cursor, console lines and conditions.

import type { World } from '../projections/state/world.ts';
import { completions, type Completion, type Completions } from '../lab/console/completions.ts';
import { linkableRules } from './rule-link.ts';
import { fieldsUnder } from './scene-fields.ts';
import { HIGHLIGHTS } from './scene-refs.ts';

const LINE_FIELDS: readonly string[] = ['do', 'solution', 'wrong'];
const CONDITION_FIELDS: readonly string[] = ['until', 'expect', 'answer', 'when', 'bind'];

export function sceneCompletions(text: string, cursor: number, world: World): Completions {
  const start = text.lastIndexOf('\n', cursor - 1) + 1;
  const line = text.slice(start, cursor);
  const [, indent = '', field, value = ''] = /^([\s-]*)(?:(\$?\w+): +)?(.*)$/.exec(line) ?? [];
  const parent = parentOf(text.slice(0, start), indent.length);
  // A list item such as `- put ann 43` has no field name, so it is completed according to the list's field.
  const owner = field === undefined || parent === 'bind' ? parent : field;
  if (LINE_FIELDS.includes(owner)) return completeLine(lastItem(value), cursor, world, '');
  if (CONDITION_FIELDS.includes(owner))
    return completeLine(value.replace(/^[["']+/, ''), cursor, world, '{');
  const target = [field, parent].includes('action') ? /\bon: +(.*)/.exec(line)?.[1] : undefined;
  if (owner === 'highlight' || target !== undefined)
    return prefixCompletions(lastItem(target ?? value), cursor, undescribed(HIGHLIGHTS));
  const isLink = [field, parent].includes('decidedBy');
  const rule = isLink ? /\b(?:decidedBy|rule): +["']?([\w/-]*)$/.exec(line)?.[1] : undefined;
  if (rule !== undefined) return prefixCompletions(rule, cursor, undescribed(linkableRules()));
  const fields = field === undefined ? fieldsUnder(parent) : {};
  const options = Object.entries(fields).map(([name, means]) => ({
    text: `${name}: `,
    means: means(),
  }));
  return prefixCompletions(value, cursor, options);
}

const undescribed = (texts: readonly string[]): Completion[] =>
  texts.map((text) => ({ text, means: '' }));

/** Returns the enclosing field: the last one in `before` that is indented less than `column`. */
function parentOf(before: string, column: number): string {
  for (const line of before.split('\n').toReversed()) {
    const [, indent = '', field] = /^([\s-]*)(\w+):/.exec(line) ?? [];
    if (field !== undefined && indent.length < column) return field;
  }
  return '';
}

/** Returns the list item that is being typed. For `['put ann 1', 'ki`, this is `ki`. */
const lastItem = (value: string): string => /[^'"[\],]*$/.exec(value)?.[0].trimStart() ?? '';

/** Uses the console's own completer. A condition is completed as if it followed `wait until {`. */
function completeLine(typed: string, cursor: number, world: World, opens: '' | '{'): Completions {
  // Untranslated: this is a console line.
  const line = opens === '' ? typed : `wait until {${typed}`;
  const found = completions(line, line.length, world);
  const shift = cursor - line.length;
  return { ...found, from: found.from + shift, to: found.to + shift };
}

function prefixCompletions(typed: string, cursor: number, all: readonly Completion[]): Completions {
  const options = all.filter(({ text }) => text.startsWith(typed));
  return { from: cursor - typed.length, to: cursor, options, open: true };
}
