// Tests that an invariant violation can be translated for display while its `text` stays English.

import { expect, test } from 'vitest';
import { englishOf, phrase } from '../../../base/phrase.ts';
import { translatePhrase } from '../../../language/translate.ts';
import { InvariantMonitor } from '../../../sim/judges/invariant-monitor.ts';
import { judgedJournal } from '../../../testing/fixtures/hand-journal.ts';
import { inScrambled } from '../../../testing/scrambled-language.ts';

test('a violation’s phrase is translated, and its text stays English', async () => {
  const journal = judgedJournal();
  journal.lead('s1', 6, 5);
  journal.lead('s2', 6, 5);
  const english = 'S1 and S2 both became leader of Region 1 in term 6.';
  const found = await inScrambled(() => {
    const violation = new InvariantMonitor().observe(journal.records)[0]!;
    expect(translatePhrase(violation.says)).not.toContain('became leader');
    expect(translatePhrase(violation.says)).toContain('S2');
    return violation;
  });
  expect(found.text).toBe(english);
  expect(translatePhrase(found.says)).toBe(english);
});

test('`englishOf` and the English translation agree, even if values look like placeholders', () => {
  const inner = phrase('nothing (context: no value)');
  const says = phrase('{key} was {inner} at {ts}.', { key: '{ts} $&', inner, ts: 12_345 });
  expect(englishOf(says)).toBe('{ts} $& was nothing at 12345.');
  expect(translatePhrase(says)).toBe(englishOf(says));
});
