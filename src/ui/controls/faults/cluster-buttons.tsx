// The buttons that change the cluster for good. One that would not work stays focusable, and says why when it is pressed.

import { useMemo, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { MenuItem } from '../../kit/menu.tsx';
import { useLive, useModel, type Live } from '../../world/live.ts';
import { act } from '../../actions/tools.ts';
import { setViewer, showStatus, useViewer } from '../../viewer/viewer-store.ts';
import { untilChange } from '../../../projections/state/until-change.ts';
import { clusterActions, type ClusterAction } from './cluster-actions.ts';
import { takeTool } from './touch.ts';

function useActions(): ClusterAction[] {
  const chosen = useViewer((viewer) => viewer.region);
  return useModel(useMemo(() => untilChange((world) => clusterActions(world, chosen)), [chosen]));
}

function perform(live: Live, { command, hint }: ClusterAction): void {
  if (command === null) return showStatus('', hint, true);
  // With a store selected, the tool would act at once, before its cost was shown.
  if (command === 'retire') setViewer({ selection: null });
  return command === 'retire' ? takeTool(live, 'retire') : void act(live.session, command);
}

export function ClusterButtons() {
  const live = useLive();
  // The guide has no room for it. It is in the menu, and on each Region's card.
  const actions = useActions().filter(({ key }) => key !== 'merge');
  const retiring = useViewer((viewer) => viewer.tool === 'retire');
  const [pressed, setPressed] = useState<ClusterAction['key'] | null>(null);
  const refusal = actions.find(({ key, command }) => key === pressed && command === null);
  return (
    <section className="cluster-buttons" aria-label="Change the cluster">
      <h2 className="panel-heading">Change the cluster</h2>
      <div>
        {actions.map((action) => (
          <Button
            key={action.key}
            icon={action.icon}
            hint={action.hint}
            aria-disabled={action.command === null}
            aria-pressed={action.key === 'retire' ? retiring : undefined}
            onClick={() => {
              setPressed(action.command === null ? action.key : null);
              if (action.command !== null) perform(live, action);
            }}
          >
            {action.words}
          </Button>
        ))}
      </div>
      <p role="status">{refusal?.hint}</p>
    </section>
  );
}

/** The same in the menu of tools, for when the guide is closed. Retire is a tool, so it is there already. */
export function ClusterMenuItems() {
  const live = useLive();
  return useActions()
    .filter(({ key }) => key !== 'retire')
    .map((action) => (
      <MenuItem
        key={action.key}
        icon={action.icon}
        title={action.hint}
        aside={action.command === null ? 'not now' : null}
        onSelect={() => perform(live, action)}
      >
        {action.words}
      </MenuItem>
    ));
}
