// The status line: what just happened, and what can be done about it.

import { t } from '../../../language/translate.ts';
import { useNotices } from '../../platform/notices.ts';

export function StatusLine() {
  const notice = useNotices(({ notices }) => notices.at(-1));
  return (
    <section className="status-line" aria-label={t('Status')}>
      <p role="status">{notice?.text}</p>
    </section>
  );
}
