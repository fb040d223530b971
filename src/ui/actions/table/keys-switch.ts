// Defines the switch between the views of the Keys tab. It is separate because embeds need no other view actions.

import { t } from '../../../language/translate.ts';
import type { ViewName } from '../../../projections/pictures/views/names.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import type { Action } from './action.ts';

export function keysSwitch(open: ViewName): Action[] {
  const choice = (view: ViewName, label: string, title: string): Action => ({
    id: `keys-${view}`,
    label,
    title,
    icon: 'map',
    place: 'own',
    section: 'picture',
    isOn: view === open,
    run: () => setViewer({ view }),
  });
  return [
    choice('map', t('Sorted keys'), t('Show the sorted keys, with Seek and Next')),
    {
      ...choice('versions', t('Rows on disk'), t('Show the rows on disk, one for each version')),
      shortcut: 'Alt 3',
      keywords: [t('Versions')],
    },
    choice('client-map', t('A client’s cache'), t('Show a client’s cache of Regions')),
  ];
}
