// The notice that a cluster runs on a rule that somebody wrote, with the way back.

import { builtInExercises } from '../../../exercises/catalog.ts';
import { Button } from '../../kit/button.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { useSession } from '../../world/live.ts';
import { act } from '../../actions/tools.ts';

export function WrittenRules({ written }: { written: Readonly<Record<string, string>> }) {
  const session = useSession();
  return Object.entries(written).map(([rule, text]) => {
    const exercise = builtInExercises().find((each) => each.rule === rule);
    return (
      <div key={rule} className="notice notice-written">
        <p>
          <strong>This cluster runs on a written rule.</strong> {exercise?.prompt ?? `${rule}:`}{' '}
          <code>{text}</code>
        </p>
        {exercise !== undefined && (
          <Button look="small" onClick={() => navigate({ screen: 'rule', name: exercise.name })}>
            Open the exercise
          </Button>
        )}
        <Button
          look="small"
          onClick={() => void act(session, { type: 'write-rule', rule, text: null })}
        >
          Restore {exercise?.source ?? 'TiKV'}’s rule
        </Button>
      </div>
    );
  });
}
