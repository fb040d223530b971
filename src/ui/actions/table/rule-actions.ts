// Defines the actions that disable a protocol rule, restore it, and search for a failure that disabling it causes.

import { t } from '../../../language/translate.ts';
import { brokenWords } from '../../../projections/topics/rules/mutation-words.ts';
import type { Command } from '../../../sim/command.ts';
import { showSide } from '../../state/selection/panels.ts';
import { useRuleTools } from '../../state/selection/rule-tools.ts';
import { act } from '../tools.ts';
import { placed, type Action } from './action.ts';

export const findTheHarm = (): void => useRuleTools.setState({ isFinding: true });

/** Returns the rule actions. `off` lists the disabled rules. While `isSecret` is set, no action reveals their names. */
export const ruleActions = (off: readonly string[], isSecret: boolean): Action[] => [
  ...placed('own', 'rules', {
    'break-a-rule': {
      label: t('Break a rule'),
      icon: 'cut',
      verbs: ['mutate'],
      keywords: ['mutate', 'mutation'],
      run: () => {
        showSide('rules');
        useRuleTools.setState({ isBreaking: true });
      },
    },
    'find-the-harm': {
      label: t('Find the harm'),
      title: t('Find the harm that breaking a rule does'),
      icon: 'search',
      keywords: ['storm', 'reproduction'],
      run: findTheHarm,
    },
  }),
  ...off.map((rule, index) => restoreAction(rule, index, isSecret)),
];

export function restoreAction(rule: string, index: number, isSecret: boolean): Action {
  const command: Command = { type: 'mutate', rule, on: false };
  return {
    id: `restore-rule-${index}`,
    label: t('Restore the rule'),
    icon: 'restart',
    place: 'own',
    section: 'rules',
    ...(!isSecret && {
      title: t('Restore the rule that prevents this: {effect}', { effect: brokenWords(rule) }),
      commands: [command],
    }),
    run: ({ session }) => void act(session, command),
  };
}
