// Tests the error messages for data that does not match a schema.

import * as v from 'valibot';
import { expect, test } from 'vitest';
import { problemWords } from './field-path.ts';
import { readShape } from './schema-problem.ts';

const step = v.strictObject({ id: v.string(), until: v.optional(v.string()) });
const schema = v.strictObject({
  title: v.string(() => 'must be a title'),
  steps: v.optional(v.pipe(v.array(v.lazy(() => step)), v.maxLength(3))),
});

test.each([
  [{}, 'title: is missing. Add it.'],
  [{ title: 7 }, 'title: must be a title.'],
  [{ title: null }, 'title: is empty. Fill it in.'],
  [{ Title: 'a' }, 'Title: is not a field here. Did you mean `title`?'],
  [{ title: 'a', steps: 7 }, 'steps: must be a list.'],
  [{ title: 'a', steps: [7] }, 'steps[0]: must have fields, such as { name: value }.'],
  [
    { title: 'a', steps: [{ id: 'b', untl: 'c' }] },
    'steps[0] (b).untl: is not a field here. Did you mean `until`?',
  ],
  // No correction is suggested for this typo, because the similar field is not allowed here.
  [{ title: 'a', untl: 'c' }, 'untl: is not a field here. Remove it.'],
])('%j is rejected with the field’s path and a fix', (data, words) => {
  const read = readShape(schema, data);
  expect(read.ok ? null : problemWords(read.problem, data)).toBe(words);
});

test.each([
  [{ seeds: [1, '4'] }, 'seeds[1]: is in quotes, which makes it text. Write 4 without them.'],
  [{ on: 'true' }, 'on: is in quotes, which makes it text. Write true without them.'],
  [{ on: '4' }, 'on: must be true or false.'],
])('the quotes in %j are blamed only if they are the cause', (data, words) => {
  const fields = { seeds: v.optional(v.array(v.number())), on: v.optional(v.boolean()) };
  const read = readShape(v.strictObject(fields), data);
  expect(read.ok ? null : problemWords(read.problem, data)).toBe(words);
});
