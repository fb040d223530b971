// `npm run lab -- guides`: regenerates parts of the manual from the tables in the code. It needs a source checkout.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { usageError } from './exit-error.ts';
import { commandLineParts } from './reference/command-line.ts';
import { conditionParts } from './reference/conditions.ts';
import { consoleParts } from './reference/console.ts';
import { eventParts } from './reference/events.ts';
import { invariantParts } from './reference/invariants.ts';
import { lessonParts } from './reference/lessons.ts';
import { limitParts } from './reference/limits.ts';
import type { ManualParts } from './reference/markup.ts';
import { planParts } from './reference/plans.ts';
import { settingParts } from './reference/settings.ts';
import { SHAPES_FILE, shapesSource } from './reference/shapes.ts';
import { viewParts } from './reference/views.ts';
import { SUBCOMMANDS } from './subcommands.ts';

const MANUAL = 'src/manual';
/** Matches a generated section. Its marker must start a line, so that a page can mention a marker mid-sentence. */
const GENERATED = /^(<!-- generated: (.+?) -->)[^]*?<!-- end -->/gm;

const allParts = async (): Promise<ManualParts> => ({
  ...consoleParts(),
  ...(await conditionParts()),
  ...eventParts(),
  ...settingParts(),
  ...limitParts(),
  ...invariantParts(),
  ...lessonParts(),
  ...planParts(),
  ...viewParts(),
  ...commandLineParts(SUBCOMMANDS),
});

/** Returns the up-to-date text of every manual page and of the one generated source file, keyed by path. */
export async function freshPages(): Promise<Map<string, string>> {
  const parts = await allParts();
  const unused = new Set(Object.keys(parts));
  const pages = new Map<string, string>();
  for (const page of readdirSync(MANUAL).filter((name) => name.endsWith('.md'))) {
    const path = `${MANUAL}/${page}`;
    const text = readFileSync(path, 'utf8');
    const fresh = text.replace(GENERATED, (_, marker: string, name: string) => {
      if (parts[name] === undefined)
        throw usageError(`${path}: nothing generates a part named “${name}”.`);
      unused.delete(name);
      return `${marker}\n\n${parts[name]}\n\n<!-- end -->`;
    });
    pages.set(path, fresh);
  }
  if (unused.size > 0) throw usageError(`No page has a marker for ${[...unused].join(', ')}.`);
  return pages.set(SHAPES_FILE, shapesSource());
}

export async function writeGuides(args: readonly string[]): Promise<void> {
  if (args.length > 0) throw usageError('Write: guides');
  if (!existsSync(MANUAL))
    throw usageError('guides updates the manual’s sources. Run it in a checkout of Loom.');
  for (const [path, text] of await freshPages()) writeFileSync(path, text);
}
