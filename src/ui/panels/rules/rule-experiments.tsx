// Renders two ways to experiment with a rule: rerun the cluster without it, or write it yourself.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { AnyRule } from '../../../tikv/rules/rule.ts';
import { switchesOf } from '../../../tikv/rules/switches.ts';
import { compileRule } from '../../../base/flat-rule.ts';
import { Button } from '../../components/button.tsx';
import { isPackaged, openLayer, useRoute } from '../../navigation/navigate.ts';
import { routeKindOf, type Route } from '../../navigation/route.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { assignedRoute } from '../../state/library/unsolved-rules.ts';
import { openPalette } from '../../state/selection/palette-store.ts';
import type { RuleModel } from './rule-model.ts';
import { openExercise } from '../../actions/lesson/open-exercise.ts';

interface Props {
  readonly rule: AnyRule;
  readonly model: RuleModel;
}

export function RuleExperiments({ rule, model }: Props): ReactNode {
  const route = useRoute((now) => now);
  const isChallenge = useScene(({ scene }) => scene !== null && scene.challenge !== null);
  // Hide these buttons in a challenge, which restricts rule changes, and in a presentation, which has no room for them.
  if (isChallenge || route.present === true) return null;
  const canSwitchOff = model.change === null && switchesOf(rule).includes(rule.id);
  const write = writeAction({ rule, model }, route);
  return (
    <div className="rule-experiments">
      {canSwitchOff && (
        <Button
          look="text"
          aria-haspopup="dialog"
          onClick={() => openLayer('whatIf', { rule: rule.id, at: model.offAt })}
        >
          {t('What if this rule were off?')}
        </Button>
      )}
      {write !== null && (
        <Button look="text" onClick={write}>
          {model.exercise === null ? t('Write it yourself') : t('Open the exercise')}
        </Button>
      )}
    </div>
  );
}

/**
 * Returns a function that opens the rule's exercise or, if it has none, starts a `rule` command in the console. Returns
 * null if neither is available on this screen.
 */
function writeAction({ rule, model }: Props, route: Route): (() => void) | null {
  if (rule.holds === undefined) return null;
  const name = rule.exercise?.name;
  const isInTask = route.screen === 'task' && name !== undefined;
  const target = model.exercise?.route ?? (isInTask ? assignedRoute(name) : null);
  // A packaged assignment can open only its own tasks.
  if (target !== null && (target.screen === 'task' || !isPackaged()))
    return () => openExercise(target);
  if (model.exercise !== null) return null;
  if (isPackaged() || (routeKindOf(route) !== 'cluster' && route.screen !== 'scene')) return null;
  if (name !== undefined) return () => openExercise({ screen: 'rule', name });
  if (rule.writable === undefined) return null;
  // The command palette will cover this panel, so copy the displayed expression into the command, provided that the
  // `rule` command can compile it.
  const text = model.ran?.pieces.map((piece) => piece.text).join('') ?? '';
  const start = compileRule(text, rule.writable).ok ? `{${text}}` : '{';
  // Untranslated: this is a console line.
  return () => openPalette(`rule ${rule.id} ${start}`);
}
