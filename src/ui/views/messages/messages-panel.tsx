// The side panel for the event selected in the Messages view, with “Why?” and filters for its operation or Region.

import { useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import { hasManyRegions } from '../../../projections/topics/cluster/selectors.ts';
import {
  regionOfRecord,
  type DiagramFocus,
} from '../../../projections/pictures/spacetime/focus.ts';
import { operationOfMessage } from '../../../projections/explanations/why/causes/requests.ts';
import { recordsOf, withId } from '../../../projections/topics/journal/search.ts';
import { askWhy } from '../../actions/open-why.ts';
import { Button } from '../../components/button.tsx';
import { useLive, type Live } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { focusWords } from './messages-controls.tsx';
import { selectedRecord, setFocus } from './messages-options.ts';

/** The operation and the Region that a record belongs to. */
function subjectsOf({ session, source }: Live, n: number): DiagramFocus[] | null {
  const context = { world: source.live, records: recordsOf(session.kept()) };
  const record = context.records.numbered(n);
  if (record === null) return null;
  const { event } = record;
  const sent = withId(context, 'network/sent', record.at, 'sent' in event ? event.sent : record.id);
  const isCall =
    sent !== null && [sent.event.from, sent.event.to].some((node) => node.startsWith('c'));
  const op = 'op' in event ? event.op : isCall ? operationOfMessage(context, sent) : null;
  const region = hasManyRegions(source.live) ? regionOfRecord(sent ?? record) : null;
  const subjects: DiagramFocus[] = [];
  if (op !== null) subjects.push({ type: 'operation', op });
  if (region !== null) subjects.push({ type: 'region', region });
  return subjects;
}

export function MessagesPanel() {
  const live = useLive();
  const selection = useViewer((viewer) => viewer.selection);
  const n = selection?.type === 'event' ? selectedRecord(selection) : null;
  const subjects = useMemo(() => (n === null ? null : subjectsOf(live, n)), [live, n]);
  if (subjects === null) return null;
  return (
    <section className="st-panel" aria-label={t('Selected event')}>
      <Button look="primary" className="job-button" icon="help" onClick={() => askWhy(live)}>
        {t('Why?')}
      </Button>
      {subjects.map((focus) => (
        <Button
          key={focus.type}
          className="job-button"
          icon="filter"
          onClick={() => setFocus(live, focus)}
        >
          {t('{subject} only', { subject: focusWords(live.source.live, focus) })}
        </Button>
      ))}
    </section>
  );
}
