// The side panel, which has one job at a time.

import type { ReactNode } from 'react';
import { usePanels } from '../state/selection/panels.ts';
import { DetailsJob } from './details/details-job.tsx';
import { EventsJob } from './events/events-list.tsx';
import { Legend } from './legend/legend.tsx';
import { MessagesJob } from './messages-in-flight/messages-job.tsx';
import { StoryPanel } from './story/story-panel.tsx';
import { PdJob } from './pd/pd-job.tsx';
import { RulesJob } from './rules/rules-job.tsx';
import { WhyPanel } from './why/why-panel.tsx';

/** `now` takes the place of Now: a lesson's words, or a program's. */
export function SidePanel({ now }: { readonly now?: ReactNode }) {
  const job = usePanels(({ side }) => side);
  switch (job) {
    case 'now':
      return now ?? <StoryPanel />;
    case 'details':
      return <DetailsJob />;
    case 'events':
      return <EventsJob />;
    case 'messages':
      return <MessagesJob />;
    case 'pd':
      return <PdJob />;
    case 'legend':
      return <Legend />;
    case 'rules':
      return <RulesJob />;
    case 'why':
      return <WhyPanel />;
  }
}
