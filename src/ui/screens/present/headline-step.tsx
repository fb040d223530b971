// Offers the narrator's suggested next action in presentation mode, as a toolbar button and on the Enter key.

import { useLayoutEffect, type ReactNode } from 'react';
import { perform } from '../../actions/table/action.ts';
import { Button } from '../../components/button.tsx';
import { FIELDS, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { useSuggestion } from '../../panels/story/next-step-buttons.tsx';
import { useLive } from '../../state/cluster/live.ts';

/** Checks for a plain Enter press that no focused control will handle. */
const isUnhandledEnter = (event: KeyboardEvent): boolean =>
  event.key === 'Enter' &&
  !(event.repeat || event.defaultPrevented || hasModifier(event)) &&
  !isInside(event, FIELDS) &&
  // Untranslated: This is a selector.
  !isInside(event, 'a, button, [role="button"], [role="menu"]');

export function HeadlineStep(): ReactNode {
  const live = useLive();
  const action = useSuggestion();
  useLayoutEffect(
    () =>
      listenToKeys('step', (event) =>
        action !== undefined && isUnhandledEnter(event) ? () => perform(live, action) : null,
      ),
    [live, action],
  );
  if (action === undefined) return null;
  return (
    <Button
      look="small"
      icon="play"
      aria-keyshortcuts="Enter"
      // Ignore the second click of a double click, which would trigger the next suggestion.
      onClick={({ detail }) => detail < 2 && perform(live, action)}
    >
      {action.title ?? action.label}
    </Button>
  );
}
