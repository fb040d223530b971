// Opens and closes Why.

import { t } from '../../language/translate.ts';
import { closeLayer, openLayer, routeNow } from '../navigation/navigate.ts';
import { kindOf } from '../navigation/route.ts';
import { closeSide, showSide } from '../viewer/panels.ts';
import { select, showStatus, type Selection } from '../viewer/viewer-store.ts';
import { useWhy } from '../viewer/why-store.ts';
import type { Live } from '../world/live.ts';
import { answerAbout } from './why-answer.ts';

export function openWhy(live: Live, about: Selection | null): void {
  if (about === null)
    return showStatus('why', t('Select something first, such as a store or a write.'), true);
  useWhy.setState({ open: { about, answer: answerAbout(live, about) } });
  select(null);
  showSide('why');
  if (about.type === 'operation' && kindOf(routeNow()) === 'cluster') openLayer('why', about.op);
}

export function closeWhy(): void {
  useWhy.setState({ open: null });
  closeSide('why');
  closeLayer('why');
}
