// Keeps a notice on the screen for as long as a component renders it.

import { useEffect, useEffectEvent } from 'react';
import {
  closeNotice,
  showCondition,
  updateNotice,
  type PageNotice,
} from '../../platform/notices.ts';

/** A notice that the user has closed stays closed when they return from another screen. */
const closed = new Set<string>();

type Props = PageNotice & { readonly topic: string };

/** A notice with its own `onClose` is ended by its owner, so it is not remembered as closed. */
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
