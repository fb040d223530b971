// The action that adds or removes PD's scheduler for slow stores.

import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import { act } from '../tools.ts';
import type { Action } from './action.ts';

const NAME = 'evict-slow-store-scheduler';

export function evictionAction({ pd }: World): Action {
  const isRunning = pd.schedulers.some(({ name }) => name === NAME);
  const type = isRunning ? 'remove-scheduler' : 'add-scheduler';
  const command: Command = { type: 'pd', request: { type, name: NAME, store: null } };
  return {
    id: 'evict-slow-stores',
    label: isRunning ? t('Stop evicting slow stores') : t('Evict slow stores'),
    icon: 'slow',
    place: 'own',
    section: 'pd',
    commands: [command],
    run: ({ session }) => void act(session, command),
  };
}
