// Renders the side panel, which shows one page at a time, such as Events or Legend. A selection's details cover it.

import type { ReactNode } from 'react';
import { useCoveringSelection, usePanels, type SideJob } from '../state/selection/panels.ts';
import { EventsPanel } from './events/events-list.tsx';
import { Legend } from './legend/legend.tsx';
import { MessagesPanel } from './messages-in-flight/messages-panel.tsx';
import { StoryPanel } from './story/story-panel.tsx';
import { ChecksPanel } from './rules/checks-panel.tsx';
import { SelectionPanel } from './selection/selection-panel.tsx';
import { WhyPanel } from './why/why-panel.tsx';

/** Renders the side panel. `now` replaces its default “Now” page, for example with a lesson's text. */
export function SidePanel({ now }: { readonly now?: ReactNode }) {
  const panel = usePanels(({ side }) => side);
  const selection = useCoveringSelection();
  // Keep a list or lesson mounted beneath the selection's details, so that it keeps its state.
  const hasPanel = selection === null || panel !== 'now' || now !== undefined;
  return (
    <>
      {selection !== null && <SelectionPanel selection={selection} />}
      {hasPanel && panelOf(panel, now)}
    </>
  );
}

function panelOf(panel: SideJob, now: ReactNode): ReactNode {
  switch (panel) {
    case 'now':
      return now ?? <StoryPanel />;
    case 'events':
      return <EventsPanel />;
    case 'messages':
      return <MessagesPanel />;
    case 'legend':
      return <Legend />;
    case 'rules':
      return <ChecksPanel />;
    case 'why':
      return <WhyPanel />;
  }
}
