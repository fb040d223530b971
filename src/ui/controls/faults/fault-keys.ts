// The keys of the tools. They act where no field has the focus (navigation/keys.ts).

import { regionNow } from '../../world/use-view.ts';
import { mendAll } from '../../../projections/network/broken.ts';
import type { Live } from '../../world/live.ts';
import { select, setViewer, showStatus, useViewer } from '../../viewer/viewer-store.ts';
import { act } from '../../actions/tools.ts';
import { stopOrStart } from './stop-start.ts';
import { TOOLS } from './tool-work.ts';
import { EMPTY_HAND, give, takeTool } from './touch.ts';
import { closeSide, showSide, usePanels } from '../../viewer/panels.ts';

type Act = (live: Live) => void;

const PICKS: Readonly<Record<string, Act>> = Object.fromEntries(
  TOOLS.flatMap(({ tool, key }) =>
    key === undefined ? [] : [[key.toLowerCase(), (live: Live) => pickUp(live, tool)]],
  ),
);

/** With the tool for messages comes their list. */
function pickUp(live: Live, tool: (typeof TOOLS)[number]['tool']): void {
  takeTool(live, tool);
  if (useViewer.getState().tool === 'drop') showMessages(live);
}

/** The list opens, and time stands still for choosing. */
function showMessages({ session }: Live): void {
  session.stop();
  showSide('messages');
}

/** The whole sequence by one key: see stop-start.ts. */
function stopStart(live: Live): void {
  const { session, source } = live;
  const { world } = source;
  const { selection } = useViewer.getState();
  const chosen = selection?.type === 'node' ? selection.node : null;
  const command = stopOrStart(world, regionNow(live), chosen);
  if (command !== null) return void act(session, command);
  const answer =
    'There is no leader to kill and no store to restart. Choose a store first, with 1 to 7.';
  return showStatus('', answer, true);
}

export const FAULT_KEYS: Readonly<Record<string, Act>> = {
  ...PICKS,
  r: stopStart,
  h: ({ session }) => void act(session, { type: 'heal', node: null }),
  H: (live) => give(live, mendAll(live.source.world)),
  v: (live) =>
    usePanels.getState().side === 'messages' ? closeSide('messages') : showMessages(live),
  q: () => {
    const { tool, toolKept } = useViewer.getState();
    if (tool !== null) setViewer({ toolKept: !toolKept });
  },
};

/** Esc: puts the tool down, else lets the chosen thing go, else closes the list. */
export function putDown(): void {
  const { tool, selection } = useViewer.getState();
  if (tool === 'drop' || (tool === null && selection === null)) return closeSide('messages');
  if (tool !== null) return setViewer(EMPTY_HAND);
  select(null);
}
