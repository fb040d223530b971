// Highlights the cause and effects of a row in the event log, and jumps to the row's time.

import { useCallback, useState } from 'react';
import { t } from '../../../language/translate.ts';
import { triggerOf, triggeredBy } from '../../../projections/explanations/triggers/triggers.ts';
import { lineKey, type ListLine } from '../../../projections/topics/wording/line.ts';
import { select } from '../../state/selection/viewer-store.ts';
import type { WorldSource } from '../../state/cluster/world-source.ts';

/** The keys of the highlighted lines. */
export interface Highlight {
  readonly cause: string | null;
  readonly effects: ReadonlySet<string>;
}

const NO_HIGHLIGHT: Highlight = { cause: null, effects: new Set() };

export type CausalLink = 'cause' | 'effect' | null;

export function linkOf({ cause, effects }: Highlight, key: string): CausalLink {
  if (cause === key) return 'cause';
  return effects.has(key) ? 'effect' : null;
}

export const LINK_WORDS = {
  cause: () => t('led to it'),
  effect: () => t('follows (context: as an effect)'),
};

/** Tracks which lines are highlighted as the cause and effects of a line. */
export function useLinks(source: WorldSource) {
  const [highlight, setHighlight] = useState(NO_HIGHLIGHT);
  const trace = useCallback(
    (line: ListLine | null) => {
      if (line === null) return setHighlight(NO_HIGHLIGHT);
      const lines = source.eventIndex();
      const cause = triggerOf(lines, line);
      const effects = new Set(triggeredBy(lines, line).map(lineKey));
      return setHighlight({ cause: cause === null ? null : lineKey(cause), effects });
    },
    [source],
  );
  return { highlight, trace };
}

/** Moves the playhead to a line's time, and selects its subject. */
export function goTo({ lookBack }: WorldSource, line: ListLine): void {
  lookBack.toRecord(line.glyph === 'heartbeats' ? line.n : line.lastN);
  const [node] = line.nodes;
  if (line.index !== null) select({ type: 'entry', index: line.index, isInList: true });
  else if (node !== undefined) select({ type: 'node', node, isInList: true });
}
