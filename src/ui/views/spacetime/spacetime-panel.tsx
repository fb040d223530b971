// Beside the space-time diagram: why the selected thing happened, and ways to narrow the picture to it.

import { useMemo } from 'react';
import { hasManyRegions } from '../../../projections/cluster/questions.ts';
import { regionOf, type Focus } from '../../../projections/spacetime/focus.ts';
import { clock } from '../../../projections/state/format.ts';
import { operationOfMessage } from '../../../projections/why/requests.ts';
import { recordsOf, withId } from '../../../projections/why/search.ts';
import { WhyButton } from '../../controls/why-button.tsx';
import { Button } from '../../kit/button.tsx';
import { CloseButton } from '../../kit/close-button.tsx';
import { useLive, type Live } from '../../world/live.ts';
import { select, useViewer } from '../../viewer/viewer-store.ts';
import { focusWords } from './spacetime-controls.tsx';
import { selectedRecord, setFocus } from './spacetime-store.ts';

/** When a record happened, and the operation and the Region that it belongs to. */
function factsOf({ session, source }: Live, n: number): { at: number; subjects: Focus[] } | null {
  const asked = { world: source.live, records: recordsOf(session.kept()) };
  const record = asked.records.numbered(n);
  if (record === null) return null;
  const { event } = record;
  const sent = withId(asked, 'network/sent', record.at, 'sent' in event ? event.sent : record.id);
  const isCall =
    sent !== null && [sent.event.from, sent.event.to].some((node) => node.startsWith('c'));
  const op = 'op' in event ? event.op : isCall ? operationOfMessage(asked, sent) : null;
  const region = hasManyRegions(source.live) ? regionOf(sent ?? record) : null;
  const subjects: Focus[] = [];
  if (op !== null) subjects.push({ type: 'operation', op });
  if (region !== null) subjects.push({ type: 'region', region });
  return { at: record.at, subjects };
}

export function SpacetimePanel() {
  const live = useLive();
  const selection = useViewer((viewer) => viewer.selection);
  const n = selection?.type === 'event' ? selectedRecord(selection) : null;
  const facts = useMemo(() => (n === null ? null : factsOf(live, n)), [live, n]);
  if (selection === null || facts === null) return null;
  return (
    <section className="st-panel" aria-label="Selected event">
      <header>
        <h2>{selection.via?.text}</h2>
        <CloseButton closes="Clear the selection" onClose={() => select(null)} />
      </header>
      <p className="st-when">
        At {clock(facts.at)}&nbsp;s, event {n}
      </p>
      <WhyButton selection={selection} />
      <div className="st-subjects">
        {facts.subjects.map((focus) => (
          <Button key={focus.type} look="small" icon="filter" onClick={() => setFocus(live, focus)}>
            {focusWords(live.source.live, focus)} only
          </Button>
        ))}
      </div>
    </section>
  );
}
