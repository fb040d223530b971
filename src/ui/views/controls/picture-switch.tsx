// A switch between a view's alternative pictures, shown in the row above the picture.

import type { Action } from '../../actions/table/action.ts';
import { Hint } from '../../components/hint.tsx';
import { useLive } from '../../state/cluster/live.ts';

interface Props {
  readonly name: string;
  readonly choices: readonly Action[];
}

export function PictureSwitch({ name, choices }: Props) {
  const live = useLive();
  return (
    <div className="picture-switch" role="group" aria-label={name}>
      {choices.map(({ id, label, title = label, isOn, run }) => (
        <Hint key={id} words={title}>
          <button type="button" aria-pressed={isOn} onClick={() => run(live)}>
            {label}
          </button>
        </Hint>
      ))}
    </div>
  );
}
