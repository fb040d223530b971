// A choice between the pictures of one view, in the row above it.

import type { Action } from '../../actions/table/action.ts';
import { Hint } from '../../components/hint.tsx';
import { useLive } from '../../state/cluster/live.ts';

interface Props {
  readonly name: string;
  readonly choices: readonly Action[];
  /** The key that goes from one choice to the next. */
  readonly shortcut?: string;
}

export function PictureSwitch({ name, choices, shortcut }: Props) {
  const live = useLive();
  return (
    <div className="picture-switch" role="group" aria-label={name}>
      {choices.map(({ id, label, title = label, isOn, run }) => (
        <Hint key={id} words={title} shortcut={shortcut}>
          <button type="button" aria-pressed={isOn} onClick={() => run(live)}>
            {label}
          </button>
        </Hint>
      ))}
    </div>
  );
}
