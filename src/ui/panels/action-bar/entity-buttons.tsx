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
  const asking = useActionHover(actions);
  useEffect(() => registerBar(entity), [entity]);
  if (actions.length === 0) return null;
  const onBar = actions.filter(
    ({ place, section }) => place === 'bar' && (hasWhy || section !== 'ask'),
  );
  const firstOfChoice = (action: Action) =>
    onBar.find(({ choiceOf }) => choiceOf === action.choiceOf) === action;
  const buttons = onBar.filter((action) => action.choiceOf === undefined || firstOfChoice(action));
  const more = actions.filter(({ place }) => place === 'more');
  return (
    <div className="entity-buttons">
      <Toolbar.Root className="entity-tools" aria-label={t('Actions for {name}', { name })}>
        {buttons.map((action, i) =>
          action.choiceOf === undefined ? (
            // Keyed by index, so that the button keeps focus when “Hold” becomes “Release”.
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
      <div className="entity-note" aria-live="polite">
        {asking.pointed && <ActionNote action={asking.pointed} isAsked={asking.isAsked} />}
      </div>
    </div>
  );
}

function BarButton({ action, asking }: { readonly action: Action; readonly asking: ActionHover }) {
  const { label, shortcut, unavailable } = action;
  const isHovered = asking.pointed === action;
  const isAsked = isHovered && asking.isAsked;
  return (
    <Toolbar.Button
      className="button entity-button"
      data-harms={(isHovered && unavailable === undefined && Boolean(action.cost?.())) || undefined}
      data-asks={isAsked || undefined}
      aria-label={isAsked ? t('Tap again: {action}', { action: label }) : undefined}
      aria-disabled={unavailable !== undefined || undefined}
      aria-keyshortcuts={shortcut}
      {...asking.pointing(action)}
      onClick={() => asking.press(action)}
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
