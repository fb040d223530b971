// The tools: what can be broken, and what the client asks for. The first few have a button each, the rest a menu.

import { Button } from '../../kit/button.tsx';
import { regionNow } from '../../world/use-view.ts';
import { Menu, MenuItem, MenuLine } from '../../kit/menu.tsx';
import { TOOLS, type ToolKind } from '../faults/tool-work.ts';
import { ClusterMenuItems } from '../faults/cluster-buttons.tsx';
import { takeTool } from '../faults/touch.ts';
import { TIMER_GESTURES } from '../raft/timers.ts';
import { useLive } from '../../world/live.ts';
import { runLine } from '../../actions/tools.ts';
import { setViewer, useViewer } from '../../viewer/viewer-store.ts';
import { ClientForm } from './client-form.tsx';

/** Tools that have a button in the bar. */
const FIRST = 4;

export function ToolsBar() {
  return (
    <div className="tools-bar">
      <div className="tool-buttons" role="group" aria-label="Faults">
        {TOOLS.slice(0, FIRST).map((kind) => (
          <ToolButton key={kind.tool} kind={kind} />
        ))}
        <MoreTools />
      </div>
      <ClientForm />
    </div>
  );
}

/** All of them, for a sheet. Retire is there among the buttons that change the cluster. */
export function ToolButtons() {
  return (
    <div className="tool-buttons" role="group" aria-label="Faults">
      {TOOLS.filter(({ tool }) => tool !== 'retire').map((kind) => (
        <ToolButton key={kind.tool} kind={kind} />
      ))}
      <Button icon="messages" onClick={() => setViewer({ messagesOpen: true, sheet: 'events' })}>
        Messages
      </Button>
    </div>
  );
}

function ToolButton({ kind }: { kind: ToolKind }) {
  const live = useLive();
  const inHand = useViewer((viewer) => viewer.tool === kind.tool);
  const { tool, word, icon, key, means } = kind;
  return (
    <Button
      icon={icon}
      hint={means}
      shortcut={key}
      data-on={inHand}
      aria-pressed={inHand}
      onClick={() => takeTool(live, tool)}
    >
      {word}
      {key && <kbd className="key">{key}</kbd>}
    </Button>
  );
}

function MoreTools() {
  const live = useLive();
  const inHand = useViewer((viewer) => TOOLS.findIndex(({ tool }) => tool === viewer.tool));
  return (
    <Menu
      opener={
        <Button
          className="tool-more"
          icon="more"
          aria-label="More tools"
          data-on={inHand >= FIRST}
        />
      }
    >
      {TOOLS.slice(FIRST).map(({ tool, word, icon, key, means }) => (
        <MenuItem
          key={tool}
          icon={icon}
          aside={key}
          title={means}
          onSelect={() => takeTool(live, tool)}
        >
          {word}
        </MenuItem>
      ))}
      <MenuLine />
      <ClusterMenuItems />
      <MenuLine />
      {/* Elections that collide, elections that do not. */}
      {TIMER_GESTURES.map(({ key, word, shows, line }) => (
        <MenuItem
          key={key}
          icon="clock"
          aside={key}
          title={shows}
          onSelect={() => void runLine(live.session, `${line} r${regionNow(live)}`)}
        >
          {word}
        </MenuItem>
      ))}
      <MenuLine />
      <MenuItem
        icon="messages"
        aside="V"
        onSelect={() => setViewer({ messagesOpen: true, panelOpen: true })}
      >
        Messages in flight
      </MenuItem>
    </Menu>
  );
}
