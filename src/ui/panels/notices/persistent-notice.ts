// Keeps a notice on the screen for as long as a component renders it.

import { useEffect, useEffectEvent } from 'react';
import {
  closeNotice,
  showCondition,
  updateNotice,
  type PageNotice,
} from '../../platform/notices.ts';

/** The topics of the notices that the user has closed, so that they stay closed after navigating away and back. */
const closed = new Set<string>();

type Props = PageNotice & { readonly topic: string };

/** Shows a notice while mounted. Once closed, the notice stays closed, unless the caller supplies its own `onClose`. */
export function PersistentNotice(notice: Props): null {
  const { topic } = notice;
  const shown = { onClose: () => void closed.add(topic), ...notice };
  const show = useEffectEvent(() => showCondition(shown));
  useEffect(() => {
    if (!closed.has(topic)) show();
    return () => closeNotice(topic);
  }, [topic]);
  useEffect(() => updateNotice(shown));
  return null;
}
