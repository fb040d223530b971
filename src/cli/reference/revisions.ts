// Generates the sentence in differences.md that names the upstream revisions.

import { listed } from '../../projections/state/format.ts';
import { UPSTREAM } from '../../projections/topics/rules/upstream.ts';
import { code, type ManualParts } from './markup.ts';

export function revisionParts(): ManualParts {
  const pinned = Object.values(UPSTREAM).flatMap(({ name, revision }) =>
    revision === undefined ? [] : [`${name} ${code(revision.slice(0, 8))}`],
  );
  return {
    revisions: `The revisions that Loom follows, and that **Show the rule** links to, are ${listed(pinned, 'and')}.`,
  };
}
