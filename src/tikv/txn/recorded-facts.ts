// The journal stores only some facts of these rules. Journals are hashed, so the selection cannot change.

import { plainFacts } from '../mvcc/recorded-facts.ts';
import type { Verdict } from '../rules/rule.ts';

type Facts = Verdict['facts'];

export const recordedOwnRollback = ({ hasOverlappedRollback: _omitted, ...facts }: Facts): Facts =>
  plainFacts(facts);

export const recordedRollbackMark = ({ outcome: _omitted, ...facts }: Facts): Facts =>
  plainFacts(facts);

export const recordedMaxTs = ({ commitKind: _omitted, ...facts }: Facts): Facts =>
  plainFacts(facts);
