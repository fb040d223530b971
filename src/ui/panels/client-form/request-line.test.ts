// Tests that the client form's fields become a console line that parses into the intended request.

import { expect, test } from 'vitest';
import { readLine } from '../../../lab/console/console.ts';
import type { Command } from '../../../sim/command.ts';
import { requestLine, type FormVerb } from './request-line.ts';

/** Parses the form's line as the console does. */
function requestOf(verb: FormVerb, words: Record<string, string>, path = ' '): unknown {
  const line = requestLine(verb, words, path);
  if (line === null) return null;
  const read = readLine(`try ${line}`, { nodes: ['s1', 's2'], regions: [1] });
  const request = read.ok && read.action.type === 'try' ? read.action.request : null;
  if (request?.type === 'request') return request.request;
  if (request?.type === 'move') return { type: 'move', ...request.payment };
  if (!read.ok || read.action.type !== 'command') throw new Error(`${line} is no command`);
  return (read.action.command as Extract<Command, { type: 'request' }>).request;
}

test.each<[FormVerb, Record<string, string>, string, unknown]>([
  ['put', { key: ' ä ', value: '1' }, ' ', { type: 'put', key: '\u00c3\u00a4', value: '1' }],
  ['put', { key: 'two words', value: '' }, ' ', { type: 'put', key: 'two words', value: '' }],
  ['delete', { key: "it's" }, ' ', { type: 'delete', key: "it's" }],
  ['get', { key: ' ' }, ' ', null],
  ['get', { key: 'a' }, ' --path lease', { type: 'get', key: 'a', read: { type: 'lease' } }],
  ['scan', {}, ' ', { type: 'scan', from: '', to: '', limit: 20 }],
  [
    'scan',
    { key: 'to', to: 'limit' },
    ' --path replica --store s2',
    { type: 'scan', from: 'to', to: 'limit', limit: 20, read: { type: 'replica', store: 2 } },
  ],
  ['cas', { key: 'a', value: '2' }, ' ', { type: 'cas', key: 'a', previous: null, value: '2' }],
  [
    'cas',
    { key: 'a', previous: '--absent', value: '2' },
    ' ',
    { type: 'cas', key: 'a', previous: '--absent', value: '2' },
  ],
  [
    'move',
    { amount: '30', payer: 'to', payee: 'bob b' },
    '',
    { type: 'move', amount: 30, from: 'to', to: 'bob b' },
  ],
  ['move', { amount: '30', payer: 'ann' }, '', null],
])('%s %o%s', (verb, words, path, request) => {
  expect(requestOf(verb, words, path)).toEqual(request);
});
