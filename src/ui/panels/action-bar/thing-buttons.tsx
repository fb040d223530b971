// Renders an entity's action bar: buttons for its main actions and Why, and a More menu for the rest.

import { Toolbar } from 'radix-ui';
import { useEffect, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Action } from '../../actions/table/action.ts';
import { actionsOn } from '../../actions/table/table.ts';
import { thingName } from '../../actions/table/thing-name.ts';
import { Icon } from '../../components/icon.tsx';
import { Menu } from '../../components/menu.tsx';
import { noteBar, thingId } from '../../state/selection/things.ts';
import type { Target } from '../../state/selection/viewer-store.ts';
import { useModel } from '../../state/cluster/live.ts';
import { ActionList } from './action-menu.tsx';
import { ActionNote } from './action-note.tsx';
import { useActions } from './use-actions.ts';
import { useAsking, type Asking } from './use-asking.ts';

interface Props {
  readonly thing: Target;
  /** Set this to false if there is already a more descriptive Why button beside the bar. */
  readonly hasWhy?: boolean;
}

export function ThingButtons({ thing, hasWhy = true }: Props) {
  const id = thingId(thing);
  const name = useModel((world) => thingName(world, thing), [id]);
  const actions = useActions((live) => actionsOn(live, thing));
  const asking = useAsking(actions);
  useEffect(() => noteBar(thing), [thing]);
  if (actions.length === 0) return null;
  const onBar = actions.filter(
    ({ place, section }) => place === 'bar' && (hasWhy || section !== 'ask'),
  );
  const firstOfChoice = (action: Action) =>
    onBar.find(({ choiceOf }) => choiceOf === action.choiceOf) === action;
  const buttons = onBar.filter((action) => action.choiceOf === undefined || firstOfChoice(action));
  const more = actions.filter(({ place }) => place === 'more');
  return (
    <div className="thing-buttons">
      <Toolbar.Root className="thing-tools" aria-label={t('Actions for {name}', { name })}>
        {buttons.map((action, i) =>
          action.choiceOf === undefined ? (
            // Keyed by index, so that focus stays on the button when Hold becomes Release.
            <BarButton key={i} action={action} asking={asking} />
          ) : (
            <BarMenu key={i} actions={onBar.filter(({ choiceOf }) => choiceOf === action.choiceOf)}>
              {action.choiceOf}
            </BarMenu>
          ),
        )}
        {more.length > 0 && (
          <BarMenu actions={more}>
            {t('More')}
            <Icon name="down" />
          </BarMenu>
        )}
      </Toolbar.Root>
      <div className="thing-note" aria-live="polite">
        {asking.pointed && <ActionNote action={asking.pointed} isAsked={asking.isAsked} />}
      </div>
    </div>
  );
}

function BarButton({ action, asking }: { readonly action: Action; readonly asking: Asking }) {
  const { label, shortcut, unavailable } = action;
  const isPointed = asking.pointed === action;
  const isAsked = isPointed && asking.isAsked;
  return (
    <Toolbar.Button
      className="button thing-button"
      data-harms={(isPointed && unavailable === undefined && Boolean(action.cost?.())) || undefined}
      data-asks={isAsked || undefined}
      aria-label={isAsked ? t('Tap again: {action}', { action: label }) : undefined}
      aria-disabled={unavailable !== undefined || undefined}
      aria-keyshortcuts={shortcut}
      {...asking.pointing(action)}
      onClick={() => asking.press(action)}
    >
      {/* Keep the label, because different text could move the button to another row between the two taps. */}
      {label}
    </Toolbar.Button>
  );
}

interface BarMenuProps {
  readonly actions: readonly Action[];
  readonly children: ReactNode;
}

const BarMenu = ({ actions, children }: BarMenuProps) => (
  <Menu
    root={{ modal: false }}
    sideOffset={10}
    isBeside
    opener={<Toolbar.Button className="button thing-button">{children}</Toolbar.Button>}
  >
    <ActionList actions={actions} />
  </Menu>
);
