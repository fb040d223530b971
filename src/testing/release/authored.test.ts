// Parses the sample lessons without playing them. This also covers shorthands and older field names, which no schema
// lists.

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { isRecord } from '../../base/plain.ts';
import { SceneSchema } from '../../scenes/scene-reader.ts';
import { readSceneText } from '../../scenes/scene-yaml.ts';
import { CHALLENGE_LESSON, FIGURE_LESSON } from './authored.ts';
import { schemaNames } from './schema-names.ts';
import { RELEASES, storedBy } from './testdata.ts';

function fieldsIn(data: unknown, prefix = ''): string[] {
  if (Array.isArray(data)) return data.flatMap((item) => fieldsIn(item, prefix));
  if (!isRecord(data)) return [];
  return Object.entries(data).flatMap(([name, value]) => [
    prefix + name,
    ...fieldsIn(value, `${prefix}${name}.`),
  ]);
}

test.each(RELEASES)('the lessons of %s are still valid', (release) => {
  for (const [name, text] of Object.entries(storedBy(release).samples))
    if (name.endsWith('lesson.yaml'))
      expect(readSceneText(text), name).toEqual(expect.objectContaining({ ok: true }));
});

test('the next release’s sample lessons use every field', () => {
  const used = fieldsIn([FIGURE_LESSON, CHALLENGE_LESSON].map((text) => parse(text)));
  // Skip enum values, and the steps of alternative runs (`world`), which have the same fields as other steps.
  const fields = schemaNames(SceneSchema).filter((name) => !/=|\.world\.script\./.test(name));
  expect(
    fields.filter((field) => !used.includes(field)),
    'Use these fields in authored.ts',
  ).toEqual([]);
});
