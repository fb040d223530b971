// Selects the facts that the journal stores for three of the transaction rules. Changing the selection would change the
// hashes of stored journals.

import { plainFacts } from '../mvcc/recorded-facts.ts';
import type { Verdict } from '../rules/rule.ts';

type Facts = Verdict['facts'];

export const recordedOwnRollback = ({ hasOverlappedRollback: _omitted, ...facts }: Facts): Facts =>
  plainFacts(facts);

export const recordedRollbackMark = ({ outcome: _omitted, ...facts }: Facts): Facts =>
  plainFacts(facts);

export const recordedMaxTs = ({ commitKind: _omitted, ...facts }: Facts): Facts =>
  plainFacts(facts);
