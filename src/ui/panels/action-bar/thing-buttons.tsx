// A thing's bar: its first few actions as buttons, Why, and the rest under More.

import { Toolbar } from 'radix-ui';
import { Fragment, useEffect, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { t } from '../../../language/translate.ts';
import type { Action } from '../../actions/table/action.ts';
import { actionsOn } from '../../actions/table/table.ts';
import { thingName } from '../../actions/table/thing-name.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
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
  readonly isColumn?: boolean;
  /** It stands away from its thing, so it says whose it is. */
  readonly isNamed?: boolean;
  /** It is false where a Why button with more words stands beside the bar. */
  readonly hasWhy?: boolean;
  /** Without a client's form there is room for its Kill, which is otherwise under More. */
  readonly hasKill?: boolean;
  /** The note would cover data beside the bar, so it goes below this element, over the status line. */
  readonly noteBelow?: Element | undefined;
  /** General actions that begin More. */
  readonly more?: readonly Action[];
}

function withKillFirst(actions: readonly Action[]): readonly Action[] {
  const kill = actions.find(({ tool }) => tool === 'kill');
  return kill ? [{ ...kill, place: 'bar' }, ...actions.filter((each) => each !== kill)] : actions;
}

export function ThingButtons(props: Props) {
  const { thing, isColumn = false, isNamed = false, hasWhy = true, noteBelow, more = [] } = props;
  const id = thingId(thing);
  const name = useModel((world) => thingName(world, thing), [id]);
  const actions = useActions((live) =>
    props.hasKill ? withKillFirst(actionsOn(live, thing)) : actionsOn(live, thing),
  );
  const asking = useAsking(actions);
  useEffect(() => noteBar(thing), [thing]);
  if (actions.length === 0) return null;
  const onBar = actions.filter(
    ({ place, section }) => place === 'bar' && (hasWhy || section !== 'ask'),
  );
  const firstOfChoice = (action: Action) =>
    onBar.find(({ choiceOf }) => choiceOf === action.choiceOf) === action;
  const buttons = onBar.filter((action) => action.choiceOf === undefined || firstOfChoice(action));
  const note = (
    <div className="thing-note" aria-live="polite">
      {asking.pointed && <ActionNote action={asking.pointed} isAsked={asking.isAsked} />}
    </div>
  );
  return (
    <div className="thing-buttons">
      <Toolbar.Root
        className="thing-tools"
        orientation={isColumn ? 'vertical' : 'horizontal'}
        aria-label={t('Actions for {name}', { name })}
      >
        {isNamed && <span className="thing-name">{name}</span>}
        {buttons.map((action, i) => (
          // The focus stays on the first button when Kill becomes Restart.
          <Fragment key={i}>
            {i > 0 && buttons[i - 1]?.section !== action.section && (
              <Toolbar.Separator className="thing-line" />
            )}
            {action.choiceOf === undefined ? (
              <BarButton action={action} asking={asking} />
            ) : (
              <BarMenu
                icon={action.icon}
                actions={onBar.filter(({ choiceOf }) => choiceOf === action.choiceOf)}
              >
                {action.choiceOf}
              </BarMenu>
            )}
          </Fragment>
        ))}
        <BarMenu
          icon="more"
          actions={[...more, ...actions.filter(({ place }) => place === 'more')]}
        >
          {t('More')}
          <Icon name="down" />
        </BarMenu>
      </Toolbar.Root>
      {noteBelow === undefined ? note : createPortal(note, noteBelow)}
    </div>
  );
}

function BarButton({ action, asking }: { readonly action: Action; readonly asking: Asking }) {
  const { label, icon, shortcut, unavailable, section } = action;
  const isPointed = asking.pointed === action;
  const isAsked = isPointed && asking.isAsked;
  return (
    <Toolbar.Button
      className="thing-button"
      data-plain={section === 'ask' || undefined}
      data-harms={(isPointed && unavailable === undefined && Boolean(action.cost?.())) || undefined}
      data-asks={isAsked || undefined}
      aria-label={isAsked ? t('Tap again: {action}', { action: label }) : undefined}
      aria-disabled={unavailable !== undefined || undefined}
      aria-keyshortcuts={shortcut}
      {...asking.pointing(action)}
      onClick={() => asking.press(action)}
    >
      <Icon name={icon} />
      {isAsked ? t('Tap again') : label}
    </Toolbar.Button>
  );
}

interface BarMenuProps {
  readonly icon: IconName;
  readonly actions: readonly Action[];
  readonly children: ReactNode;
}

const BarMenu = ({ icon, actions, children }: BarMenuProps) => (
  <Menu
    root={{ modal: false }}
    sideOffset={10}
    isBeside
    opener={
      <Toolbar.Button className="thing-button" data-plain={icon === 'more' || undefined}>
        <Icon name={icon} />
        {children}
      </Toolbar.Button>
    }
  >
    <ActionList actions={actions} />
  </Menu>
);
