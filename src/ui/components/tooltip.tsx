// Renders a tooltip with a control's description and shortcut. Controls use it through `Hint`.

import { Tooltip } from 'radix-ui';
import { createContext, useContext, type ReactElement, type ReactNode } from 'react';

const InGroup = createContext(false);

/** Once one tooltip of a group is open, the next one opens without delay. */
export const TooltipGroup = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <Tooltip.Provider delayDuration={300} skipDelayDuration={100}>
    <InGroup value>{children}</InGroup>
  </Tooltip.Provider>
);

interface Props {
  readonly words: string;
  readonly shortcut?: string | undefined;
  readonly children: ReactElement;
}

export function WithTooltip({ words, shortcut, children }: Props): ReactNode {
  const tooltip = (
    <Tooltip.Root>
      <Tooltip.Trigger asChild>{children}</Tooltip.Trigger>
      <Tooltip.Portal>
        <Tooltip.Content className="tooltip" sideOffset={6} collisionPadding={8}>
          {words}
          {shortcut !== undefined && <kbd className="tooltip-key">{shortcut}</kbd>}
        </Tooltip.Content>
      </Tooltip.Portal>
    </Tooltip.Root>
  );
  return useContext(InGroup) ? tooltip : <TooltipGroup>{tooltip}</TooltipGroup>;
}
