// The navigation controls above a picture: a switch between a view's alternative pictures, and a breadcrumb link.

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

export const Crumb = ({ onClick, children }: { onClick: () => void; children: string }) => (
  <>
    <button type="button" className="cluster-crumb" onClick={onClick}>
      {children}
    </button>
    <span className="crumb-arrow" aria-hidden="true">
      ›
    </span>
  </>
);
