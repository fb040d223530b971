// Tests the options and defaults of the commands that print-command.test.ts does not generate.

import { expect, test } from 'vitest';
import { printCommand } from '../commands/print-command.ts';
import { readLine } from './console.ts';

const names = { nodes: ['s1', 's2', 's3', 'pd1', 'pd2', 'pd3', 'c1', 'c2'], regions: [1, 5] };

function actionOf(line: string) {
  const read = readLine(line, names);
  return read.ok ? read.action : expect.fail(`${line}: ${read.reason}`);
}

function commandOf(line: string) {
  const action = actionOf(line);
  return action.type === 'command' ? action.command : expect.fail(`${line} is no command`);
}

test.each<[string, object]>([
  ['operator add transfer-peer r5 s3 s2', { region: 5, from: 3, to: 2 }],
  ['operator add add-learner r5 s2', { type: 'add-learner', region: 5, store: 2 }],
  ['operator add merge-region r5 r1', { region: 5, target: 1 }],
  ['operator add scatter-region r5', { type: 'scatter-region', region: 5 }],
  ['operator add split-region r5', { policy: 'approximate', keys: [] }],
  ['operator add split-region r5 --policy scan', { policy: 'scan' }],
  ['operator add split-region r5 --keys a --keys b --txn', { keys: ['a', 'b'], space: 'txn' }],
  ['operator remove r5', { type: 'remove-operator', region: 5 }],
  ['scheduler pause balance-leader 7', { duration: 7e6 }],
  ['scheduler resume balance-leader', { type: 'resume-scheduler' }],
  ['scheduler config evict-leader delete-store s2', { type: 'remove-scheduler', store: 2 }],
  ['store cancel-delete s2', { type: 'cancel-delete-store', store: 2 }],
  ['store limit s2 5 remove-peer', { store: 2, rate: 5, limit: 'remove-peer' }],
  ['store limit all none', { store: null, rate: null, limit: null }],
  ['store label s2 zone z1', { store: 2, labels: [{ key: 'zone', value: 'z1' }] }],
  ['config placement-rules set g voter=2 --from a --to m', { from: 'a', to: 'm', space: 'raw' }],
  ['config placement-rules set g voter=2 a!=b', { rules: [{ constraints: [{ op: 'notIn' }] }] }],
  ['config placement-rules delete g', { type: 'remove-rules', group: 'g' }],
  ['config region-label set g schedule=deny --to m --txn', { from: null, to: 'm', space: 'txn' }],
  ['config region-label delete g', { type: 'unpin-regions', id: 'g' }],
  ['member leader resign', { type: 'transfer-pd-leader', member: null }],
  ['member leader transfer pd3', { member: 'pd3' }],
  ['unsafe remove-failed-stores s2,s3', { stores: [2, 3], timeout: 60e6 }],
  ['unsafe remove-failed-stores 3 --timeout 7', { stores: [3], timeout: 7e6 }],
  ['unsafe remove-failed-stores abort', { type: 'abort-recovery' }],
  ['split-at-leader r5 a b --space txn at s2', { type: 'split', policy: 'usekey' }],
  ['scan a m --reverse', { from: 'a', to: 'm', reverse: true }],
  ['scan a --keys-only', { keyOnly: true }],
  ['begin pessimistic async as t', { pessimistic: true, asyncCommit: true, name: 't' }],
  ['lock a b --wait 2s --if-exists', { keys: ['a', 'b'], wait: 2000, onlyIfExists: true }],
  ['lock a --nowait', { wait: 0 }],
  ['read a --stale 60m', { read: { agoMs: 3_600_000, isBound: false, store: null } }],
  ['read a --max-stale 3s --store s2', { read: { agoMs: 3000, isBound: true, store: 2 } }],
  ['read a --path replica --store nearest', { read: { type: 'replica', store: null } }],
])('`%s` makes its request, and is printed without loss', (line, request) => {
  const command = commandOf(line);
  expect(command).toMatchObject({ request });
  expect(commandOf(printCommand(command))).toEqual(command);
});

test.each<[string, object]>([
  ['c2: load hot', { command: { client: 'c2', load: { rate: 10, duration: null } } }],
  ['load append for 2s', { command: { load: { rate: 10, duration: 2e6 } } }],
  ['traffic', { seconds: 5 }],
  ['traffic 60s', { seconds: 60 }],
  ['why s2 r5', { subject: { type: 'store', store: 's2', region: 5 } }],
  ['why vote s2 r5', { subject: { type: 'vote', store: 's2', region: 5 } }],
  ['why safe-ts s2 r5', { subject: { type: 'safe-ts', store: 's2', region: 5 } }],
  ['why entry 7 r5', { subject: { index: 7, region: 5 } }],
  ['why pd r5', { subject: { type: 'route', region: 5 } }],
  ['why pd2', { subject: { member: 'pd2' } }],
  ['why read 3', { subject: { type: 'operation', op: 3 } }],
  ['why link s2 c1', { subject: { from: 's2', to: 'c1' } }],
  ['why message s2#4', { subject: { sent: { node: 's2', n: 4 } } }],
  ['why "s2"', { subject: { type: 'key', key: 's2' } }],
])('`%s` has its arguments and defaults', (line, action) => {
  expect(actionOf(line)).toMatchObject(action);
});

test.each([
  ['load hot _/s', '1', '0'],
  ['load hot _/s', '200', '201'],
  ['load traffic --reads _%', '100', '101'],
  ['traffic _s', '1', '0'],
  ['traffic _s', '60', '61'],
  ['read a --stale _s', '0', '-1'],
  ['read a --stale _s', '3600', '3601'],
  ['unsafe remove-failed-stores s2 --timeout _', '1', '0'],
  ['config region-label set g schedule=deny --from a --to _', 'b', 'a'],
])('`%s` takes %s but not %s', (line, ...values) => {
  expect(values.map((value) => readLine(line.replace('_', value), names).ok)).toEqual([
    true,
    false,
  ]);
});
