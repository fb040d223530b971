// Opens a course item: a lesson, challenge, rule exercise, puzzle or experiment.

import { familyOf, type ItemPlace } from '../../../lessons/road.ts';
import { navigate } from '../../navigation/navigate.ts';
import { goToBank } from '../../actions/open-bank.ts';
import type { Live } from '../../state/cluster/live.ts';

export function openCourseItem(place: ItemPlace, live: Live): void {
  switch (familyOf(place)) {
    case 'scene':
      return navigate({ screen: 'scene', source: place.id });
    case 'rule':
      return navigate({ screen: 'rule', name: place.id });
    case 'puzzle':
      return navigate({ screen: 'puzzle', source: place.id });
    case 'experiment':
      return place.id === 'bank'
        ? goToBank(live)
        : navigate({ screen: 'experiment', source: place.id });
  }
}
