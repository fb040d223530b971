// Renders the side panel, which shows one page at a time, such as Events or Legend. A selection's details cover it.

import type { ReactNode } from 'react';
import { useCoveringSelection, usePanels, type SideJob } from '../state/selection/panels.ts';
import { EventsJob } from './events/events-list.tsx';
import { Legend } from './legend/legend.tsx';
import { MessagesJob } from './messages-in-flight/messages-job.tsx';
import { StoryPanel } from './story/story-panel.tsx';
import { RulesJob } from './rules/rules-job.tsx';
import { SelectionPanel } from './selection/selection.tsx';
import { WhyPanel } from './why/why-panel.tsx';

/** `now` replaces the default Now page, for example with a lesson's text. */
export function SidePanel({ now }: { readonly now?: ReactNode }) {
  const job = usePanels(({ side }) => side);
  const selection = useCoveringSelection();
  // A list or a lesson stays mounted beneath the selection, so that it is unchanged afterward.
  const hasJob = selection === null || job !== 'now' || now !== undefined;
  return (
    <>
      {selection !== null && <SelectionPanel selection={selection} />}
      {hasJob && jobOf(job, now)}
    </>
  );
}

function jobOf(job: SideJob, now: ReactNode): ReactNode {
  switch (job) {
    case 'now':
      return now ?? <StoryPanel />;
    case 'events':
      return <EventsJob />;
    case 'messages':
      return <MessagesJob />;
    case 'legend':
      return <Legend />;
    case 'rules':
      return <RulesJob />;
    case 'why':
      return <WhyPanel />;
  }
}
