// The actions that open and close the workbench's panels.

import { t } from '../../../language/translate.ts';
import { pdLeader } from '../../../projections/topics/cluster/pd-group.ts';
import type { IconName } from '../../components/icon.tsx';
import { isPhoneNow } from '../../components/use-size.ts';
import {
  closeAllPanels,
  showSide,
  toggleDrawer,
  toggleEventColumns,
  toggleSide,
  toggleSideHidden,
  type Panels,
  type SideJob,
} from '../../state/selection/panels.ts';
import { select } from '../../state/selection/viewer-store.ts';
import type { Action } from './action.ts';

export function panelActions(panels: Panels): Action[] {
  const side = (panel: SideJob, label: string, icon: IconName, more?: Partial<Action>): Action => ({
    id: `panel-${panel}`,
    label,
    icon,
    place: 'panels',
    section: 'side',
    isOn: panels.side === panel && !panels.isSideHidden,
    run: () => showSide(panel),
    ...more,
  });
  const hideSide: Action = {
    id: 'hide-side',
    label: panels.isSideHidden ? t('Show the side panel') : t('Hide the side panel'),
    icon: 'panels',
    place: 'panels',
    section: 'close',
    shortcut: '\\',
    run: toggleSideHidden,
  };
  return [
    side('now', t('Now'), 'clock', { keywords: [t('Story'), t('What happened')] }),
    side('events', t('Events'), 'list'),
    {
      id: 'event-columns',
      label: t('Columns'),
      title: t('Events in columns, with causes and effects'),
      icon: 'list',
      place: 'own',
      section: 'side',
      shortcut: 'L',
      keywords: [t('Event log')],
      run: toggleEventColumns,
    },
    side('messages', t('Messages in flight'), 'messages', {
      shortcut: 'V',
      run: ({ session }) => {
        // Pause the simulation when the list opens, because it is hard to pick from a list that keeps changing.
        if (panels.side !== 'messages') session.stop();
        toggleSide('messages');
      },
    }),
    {
      id: 'panel-pd',
      label: t('PD’s stores and moves'),
      icon: 'map',
      place: 'panels',
      section: 'side',
      run: ({ source }) => select({ type: 'node', node: pdLeader(source.world) ?? 'pd1' }),
    },
    {
      id: 'panel-links',
      label: t('Links'),
      icon: 'link',
      place: 'panels',
      section: 'drawer',
      isOn: panels.isDrawerOpen,
      run: toggleDrawer,
    },
    {
      id: 'close-panels',
      label: t('Close all panels'),
      icon: 'close',
      place: 'panels',
      section: 'close',
      run: closeAllPanels,
    },
    side('legend', t('Legend'), 'legend', {
      place: 'page',
      shortcut: 'G',
      run: () => toggleSide('legend'),
    }),
    side('rules', t('Safety checks'), 'check', { place: 'own', keywords: ['invariants'] }),
    // On a phone, the side panel is a bottom sheet that the headline toggles, so there is no action to hide it.
    ...(isPhoneNow() ? [] : [hideSide]),
  ];
}
