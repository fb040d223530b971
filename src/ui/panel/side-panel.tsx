// The side panel, which has one job at a time.

import type { ReactNode } from 'react';
import { MessageList } from '../controls/faults/message-list.tsx';
import { ActivityList } from './activity-list.tsx';
import { Now, TryNext } from './guide.tsx';
import { usePanels } from '../viewer/panels.ts';
import { useViewer } from '../viewer/viewer-store.ts';
import { EventsList } from './events-list.tsx';
import { Inspector } from './inspector.tsx';
import { Legend } from './legend.tsx';
import { WeavePanel } from './weave-panel.tsx';
import { WhyPanel } from './why/why-panel.tsx';

/** `now` takes the place of Now: a lesson's words, or a program's. */
export function SidePanel({ now }: { readonly now?: ReactNode }) {
  const job = usePanels(({ side }) => side);
  const selection = useViewer((viewer) => viewer.selection);
  switch (job) {
    case 'now':
      return (
        now ?? (
          <>
            <Now />
            <TryNext most={2} />
            <ActivityList brief />
          </>
        )
      );
    case 'details':
      return selection && <Inspector selection={selection} />;
    case 'activity':
      return <ActivityList />;
    case 'events':
      return <EventsList title="Events" />;
    case 'messages':
      return <MessageList />;
    case 'pd':
      return <WeavePanel />;
    case 'legend':
      return <Legend />;
    case 'rules':
      return null;
    case 'why':
      return <WhyPanel />;
  }
}
