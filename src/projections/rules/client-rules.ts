// The rules that clients follow, in words.

import { t } from '../../language/translate.ts';
import type { RuleWords } from './rule-entry.ts';

export const CLIENT_RULES: Readonly<Record<string, RuleWords>> = {
  'client/certain-outcome': {
    rule: () =>
      t(
        'A client reports a failure or a commit timestamp only when none of its unanswered requests can contradict it.',
      ),
    found: (_, holds) => (holds ? t('the outcome is certain') : t('a request is still unanswered')),
  },
  'client/options-in-transactions': {
    rule: () =>
      t(
        'Inside a transaction, a client obeys or refuses each option of a request, such as the replica to read from.',
      ),
    found: (_, holds) => (holds ? t('the option counts') : t('the option is ignored')),
  },
  'client/keep-reporting': {
    rule: () =>
      t('A reader reports its timestamp to PD for as long as it reads, however many reports fail.'),
    found: (_, holds) => (holds ? t('it reports again') : t('it stops reporting')),
  },
  'client/withdraw-own-report': {
    rule: () => t('A transaction that ends withdraws only its own report from PD.'),
    found: (_, holds) =>
      holds ? t('PD keeps one report for each reader') : t('PD keeps one report for each client'),
  },
  'client/commit-record-decides': {
    rule: () =>
      t(
        'An async commit with a commit record on one key counts as committed, even if an unsafe recovery lost its lock on another.',
      ),
    found: (_, holds) =>
      holds ? t('the commit record decides') : t('the client cannot settle the lock'),
  },
  'client/outwait-lock-wait': {
    rule: () =>
      t(
        'A lock request does not time out while the store may still let it wait, however short client.rpc-timeout is.',
      ),
    found: (_, holds) =>
      holds ? t('the client waits long enough') : t('the client gives up too early'),
  },
  'client/release-unanswered-locks': {
    rule: () =>
      t('When a transaction ends, it also releases the keys whose lock requests went unanswered.'),
    found: (_, holds) => (holds ? t('they are released') : t('they may stay locked')),
  },
};
