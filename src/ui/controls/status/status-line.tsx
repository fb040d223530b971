// The status line: what just happened, and what can be done about it.

import { t } from '../../../language/translate.ts';
import { useViewer } from '../../viewer/viewer-store.ts';

export function StatusLine() {
  const said = useViewer((viewer) => viewer.said);
  return (
    <section className="status-line" aria-label={t('Status')}>
      <p role="status">{said?.answer}</p>
    </section>
  );
}
