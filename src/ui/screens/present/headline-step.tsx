// The headline's step in a talk, which has no side panel for it: a button among the talk's, and Enter.

import { useLayoutEffect, type ReactNode } from 'react';
import { perform } from '../../actions/table/action.ts';
import { Button } from '../../components/button.tsx';
import { FIELDS, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { useSuggestion } from '../../panels/story/next-step.tsx';
import { useLive } from '../../state/cluster/live.ts';

/** A control that has the focus keeps its Enter. */
const isFreeEnter = (event: KeyboardEvent): boolean =>
  event.key === 'Enter' &&
  !(event.repeat || event.defaultPrevented || hasModifier(event)) &&
  !isInside(event, FIELDS) &&
  // Untranslated: it is a selector.
  !isInside(event, 'a, button, [role="button"], [role="menu"]');

export function HeadlineStep(): ReactNode {
  const live = useLive();
  const action = useSuggestion();
  useLayoutEffect(
    () =>
      listenToKeys('step', (event) =>
        action !== undefined && isFreeEnter(event) ? () => perform(live, action) : null,
      ),
    [live, action],
  );
  if (action === undefined) return null;
  return (
    <Button
      look="small"
      icon="play"
      aria-keyshortcuts="Enter"
      // The second click of a double click would land on the next suggestion.
      onClick={({ detail }) => detail < 2 && perform(live, action)}
    >
      {action.title ?? action.label}
    </Button>
  );
}
