// Opens the Transactions tab from any screen that shows the user's own cluster.

import { navigate, routeNow } from '../navigation/navigate.ts';
import { isOnBench } from '../navigation/route.ts';
import { closeSheet } from '../state/selection/panels.ts';
import { DESELECTED, setViewer } from '../state/selection/viewer-store.ts';
import { rememberTools } from './cluster-screen.ts';

export function openTransactions(): void {
  if (!isOnBench(routeNow())) {
    rememberTools(true);
    navigate({ screen: 'bench', view: 'transactions' });
  }
  setViewer({ view: 'steps', ...DESELECTED });
  closeSheet();
}
