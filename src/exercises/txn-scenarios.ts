// Scenarios that expose wrong answers to the transaction exercises. Keys start without a version, so the first write does
// not trigger the rule.
// Untranslated file: scripts consist of console lines, and only their captions are translated.

import { t } from '../language/translate.ts';
import { caption, type RuleScenario } from './exercise.ts';

/** Builds console lines for one client, waiting for each response before the next line. */
const runAs = (client: string, ...lines: string[]): string =>
  lines
    .map((line) => `${client}: ${line}\nwait until {client('${client}').last.ended} within 8s`)
    .join('\n');

const scenario = (title: string, script: string): RuleScenario => ({
  title,
  stores: 3,
  script: `set-timer s1 300ms\nwait until {leader('r1')} within 5s\n${script}`,
});

export const oneAfterAnother = (title: string): RuleScenario =>
  scenario(
    title,
    `${caption(t('Transaction A writes ann = 1, and asks to commit.'))}
${runAs('c1', 'begin as A', 'put ann 1', 'commit')}
${caption(t('Then B writes ann = 2, and asks to commit.'))}
${runAs('c2', 'begin as B', 'put ann 2', 'commit')}`,
  );

export function overlapping(title: string, first: 'A' | 'B'): RuleScenario {
  const second = first === 'A' ? 'B' : 'A';
  const begins = [runAs('c1', 'begin as A', 'get ann'), runAs('c2', 'begin as B', 'get ann')];
  return scenario(
    title,
    `${caption(t('Transaction {first} starts, and then {second}. Both find ann empty.', { first, second }))}
${(first === 'A' ? begins : begins.toReversed()).join('\n')}
${caption(t('B deposits 10, and commits ann = 10.'))}
${runAs('c2', 'put ann 10', 'commit')}
wait until {txn('B').committed} within 1s
${caption(t('A deposits 5, and asks to commit ann = 5.'))}
${runAs('c1', 'put ann 5', 'commit')}`,
  );
}

const waitForExpiry = (key: string): string =>
  `wait until {lock('${key}').expired} within 30s\nwait 300ms`;

export const halfCommitted = (title: string, isExpired: boolean): RuleScenario =>
  scenario(
    title,
    `${caption(t('ann and bob are in two Regions.'))}
wait 1s\nsplit bob --txn
wait until {regions().filter(r => r.leader).length == 2} within 10s
${caption(t('Transaction A writes ann and bob. It commits ann, its primary key, and then its client dies.'))}
${runAs('c1', 'begin as A', 'put ann 70', 'put bob 30')}
kill c1 at before-secondary-commit
commit
wait until {!client('c1').up && txn('A').committed} within 5s
${isExpired ? `${caption(t('The lock on bob expires.'))}\n${waitForExpiry('bob')}` : ''}
${caption(t('c2 reads both keys.'))}
${runAs('c2', 'read ann bob')}`,
  );

export const laterLock = (title: string): RuleScenario =>
  scenario(
    title,
    `${caption(t('Transaction B starts.'))}
${runAs('c2', 'begin as B')}
${caption(t('A starts later, and locks ann. Its client dies.'))}
${runAs('c1', 'begin as A', 'put ann 70')}
kill c1 at before-primary-commit
commit
wait until {!client('c1').up} within 5s
${caption(t('B reads ann.'))}
${runAs('c2', 'get ann', 'rollback')}`,
  );

/** A's commit arrives after A was rolled back. `other` says which transaction's lock, if any, is on the key by then. */
export function lateCommit(title: string, other: 'none' | 'older' | 'newer'): RuleScenario {
  const begin = runAs('c2', 'begin pessimistic as B');
  return scenario(
    title,
    `${other === 'older' ? `${caption(t('Transaction B starts.'))}\n${begin}` : ''}
${caption(t('Transaction A locks ann. Its commit is delayed, and its client freezes.'))}
${runAs('c1', 'begin as A', 'put ann 70')}
hold kv-commit from c1
commit
wait until {seen('network/sent', e => e.from == 'c1' && e.message.request.type == 'commit')} within 5s
pause c1
${caption(t('The lock expires, and a reader rolls A back.'))}
${waitForExpiry('ann')}
${runAs('c3', 'begin as R', 'get ann', 'rollback')}
wait until {lock('ann') == null} within 1s
${other === 'none' ? '' : `${caption(t('B locks ann.'))}\n${other === 'newer' ? begin : ''}\n${runAs('c2', 'lock ann')}`}
${caption(t('A’s commit arrives.'))}
resume c1
release all
wait until {client('c1').last.ended} within 3s
${other === 'none' ? '' : runAs('c2', 'rollback')}`,
  );
}
