// A button that runs an action from `actions/table`. If its `look` is `bare`, it shows only the action's icon.

import type { ComponentProps } from 'react';
import type { Action } from '../../actions/table/action.ts';
import { Button } from '../../components/button.tsx';
import { useLive } from '../../state/cluster/live.ts';

type Props = ComponentProps<typeof Button> & { readonly action: Action };

export function ActionButton({ action: { label, icon, isOn, run }, look = '', ...rest }: Props) {
  const live = useLive();
  const isBare = look.includes('bare');
  return (
    <Button
      look={look}
      icon={icon}
      hint={isBare ? label : undefined}
      aria-pressed={isOn}
      onClick={() => run(live)}
      {...rest}
    >
      {isBare ? undefined : label}
    </Button>
  );
}
