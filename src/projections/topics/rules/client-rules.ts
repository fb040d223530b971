// Provides the text for each client rule: a one-sentence statement, and a description of each check's result (verdict).

import { t } from '../../../language/translate.ts';
import type { RuleWords } from './rule-entry.ts';

export const CLIENT_RULES: Readonly<Record<string, RuleWords>> = {
  'client/cache-covers-key': {
    rule: () => t('A client uses a cached Region for every key in that Region’s range.'),
    found: (_, holds) =>
      holds
        ? t('the key was in the range of a cached Region')
        : t('the key was outside the cached Region'),
  },
  'client/outcome-unknown': {
    rule: () =>
      t(
        'A transaction’s outcome is unknown if a request that could have committed it got no answer.',
      ),
    found: (_, holds) =>
      holds
        ? t('a request that could have committed the transaction got no answer')
        : t('no unanswered request could have committed the transaction'),
  },
  'client/certain-outcome': () =>
    t(
      'A client reports a failure or a commit timestamp only when none of its unanswered requests can contradict it.',
    ),
  'client/options-in-transactions': () =>
    t(
      'Inside a transaction, a client obeys or refuses each option of a request, such as the replica to read from.',
    ),
  'client/try-every-replica': () =>
    t('A stale or follower read goes on to every replica that the client itself can reach.'),
  'client/recheck-outcome': () =>
    t('A client asks the primary again if a lock contradicts the commit that it remembers.'),
  'client/bound-retries': () =>
    t('An operation backs off, and finally gives up, if the same obstacle keeps coming back.'),
  'client/leave-silent-leader': () =>
    t(
      'A client looks for another leader when a store has left three raw writes in a row unanswered.',
    ),
  'client/steady-heartbeats': () =>
    t('A transaction renews its lock at a fixed interval, even when answers are slow.'),
  'client/outwait-busy-store': () =>
    t(
      'Backoffs after ServerIsBusy have their own limit of ten minutes, apart from client.max-backoff.',
    ),
  'client/keep-reporting': () =>
    t('A reader reports its timestamp to PD for as long as it reads, however many reports fail.'),
  'client/withdraw-own-report': () =>
    t('A transaction that ends withdraws only its own report from PD.'),
  'client/commit-record-decides': () =>
    t(
      'An async commit with a commit record on one key counts as committed, even if an unsafe recovery lost its lock on another.',
    ),
  'client/outwait-lock-wait': () =>
    t(
      'A lock request does not time out while the store may still let it wait, however short client.rpc-timeout is.',
    ),
  'client/release-unanswered-locks': () =>
    t('When a transaction ends, it also releases the keys whose lock requests went unanswered.'),
};
