import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('in Chinese, the button that pauses a node reads differently from the one that pauses time', () => {
  const file = readFileSync(`${import.meta.dirname}/../../../translations/zh.json`, 'utf8');
  const { messages } = JSON.parse(file);
  const labels = [messages['Pause'], messages['Pause node']];
  expect(labels).not.toContain(undefined);
  expect(labels[0]).not.toBe(labels[1]);
});
