// Renders an entity's action bar: buttons for its main actions and “Why?”, and a “More” menu for the rest.

import { Toolbar } from 'radix-ui';
import { useEffect, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Action } from '../../actions/table/action.ts';
import { actionsOn } from '../../actions/table/action-table.ts';
import { entityName } from '../../actions/table/entity-name.ts';
import { Icon } from '../../components/icon.tsx';
import { Menu } from '../../components/menu.tsx';
import { registerBar, entityId } from '../../state/selection/entities.ts';
import type { Entity } from '../../state/selection/viewer-store.ts';
import { useModel } from '../../state/cluster/live.ts';
import { ActionList } from './action-menu.tsx';
import { ActionNote } from './action-note.tsx';
import { useActions } from './use-actions.ts';
import { useActionHover, type ActionHover } from './use-action-hover.ts';

interface Props {
  readonly entity: Entity;
  /** Set this to false if there is already a more descriptive “Why?” button beside the bar. */
  readonly hasWhy?: boolean;
}

export function EntityButtons({ entity, hasWhy = true }: Props) {
  const id = entityId(entity);
  const name = useModel((world) => entityName(world, entity), [id]);
  const actions = useActions((live) => actionsOn(live, entity));
  const hover = useActionHover(actions);
  useEffect(() => registerBar(entity), [entity]);
  if (actions.length === 0) return null;
  const onBar = actions.filter(
    ({ place, section }) => place === 'bar' && (hasWhy || section !== 'ask'),
  );
  // Actions that are alternatives to each other share one button, which opens a menu of them.
  const choicesOf = (action: Action) =>
    onBar.filter(({ choiceOf }) => choiceOf === action.choiceOf);
  const buttons = onBar.filter(
    (action) => action.choiceOf === undefined || choicesOf(action)[0] === action,
  );
  const more = actions.filter(({ place }) => place === 'more');
  return (
    <div className="entity-buttons">
      <Toolbar.Root className="entity-tools" aria-label={t('Actions for {name}', { name })}>
        {buttons.map((action, i) =>
          action.choiceOf === undefined ? (
            // Keyed by index, so that the button keeps focus when “Hold” becomes “Release”.
            <BarButton key={i} action={action} hover={hover} />
          ) : (
            <BarMenu key={i} actions={choicesOf(action)}>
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
      <div className="entity-note" aria-live="polite">
        {hover.hovered && <ActionNote action={hover.hovered} isConfirming={hover.isConfirming} />}
      </div>
    </div>
  );
}

function BarButton({ action, hover }: { readonly action: Action; readonly hover: ActionHover }) {
  const { label, shortcut, unavailable } = action;
  const isHovered = hover.hovered === action;
  const isConfirming = isHovered && hover.isConfirming;
  return (
    <Toolbar.Button
      className="button entity-button"
      data-harms={(isHovered && unavailable === undefined && Boolean(action.cost?.())) || undefined}
      data-asks={isConfirming || undefined}
      aria-label={isConfirming ? t('Tap again: {action}', { action: label }) : undefined}
      aria-disabled={unavailable !== undefined || undefined}
      aria-keyshortcuts={shortcut}
      {...hover.hoverProps(action)}
      onClick={() => hover.press(action)}
    >
      {/* Do not change the label after the first tap, because the button could wrap to another row before the second. */}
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
    opener={<Toolbar.Button className="button entity-button">{children}</Toolbar.Button>}
  >
    <ActionList actions={actions} />
  </Menu>
);
