// One line that says what is broken right now, with a repair for each thing and one for everything. Each repair is a
// command in the recording. While a tool is selected, the line says what to click.

import { Button } from '../../kit/button.tsx';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { brokenThings, mendAll, type Broken } from '../../../projections/network/broken.ts';
import type { World } from '../../../projections/state/world.ts';
import { faultWords, type FaultWords } from '../../../projections/network/fault-words.ts';
import { Icon } from '../../kit/icon.tsx';
import { Menu, MenuItem } from '../../kit/menu.tsx';
import { useLive, useModel } from '../../world/live.ts';
import { setViewer, useViewer } from '../../viewer/viewer-store.ts';
import { Hint } from '../../kit/hint.tsx';
import { useHandLine } from '../actions/hand-line.ts';
import { EMPTY_HAND, give } from '../../actions/touch.ts';

type Worded = Pick<Broken, 'key' | 'mend'> & FaultWords;

const makeStrip = (world: World) => ({
  things: brokenThings(world).map(({ key, fault, mend }): Worded => ({
    key,
    mend,
    ...faultWords(world, fault),
  })),
  lines: mendAll(world).map(printCommand),
});

/** `always`: keep the line even while nothing is broken, so that the page does not jump. */
export function BrokenStrip({ always }: { always: boolean }) {
  const tool = useViewer((viewer) => viewer.tool);
  const { things, lines } = useModel(makeStrip);
  if (!always && tool === null && things.length === 0) return null;
  return (
    <section className="broken" aria-label="What is broken" data-testid="broken">
      {tool === null ? <Things things={things} lines={lines} /> : <InHand />}
    </section>
  );
}

/** The others are in a menu. */
const MOST = 4;

function Things({ things, lines }: ReturnType<typeof makeStrip>) {
  const live = useLive();
  if (things.length === 0)
    return (
      <p className="broken-none ellipsis">
        <Icon name="check" size={14} />
        Nothing is broken. Every node is running, and every link works normally.
      </p>
    );
  const shown = things.length > MOST ? MOST - 1 : MOST;
  return (
    <>
      <ul className="broken-list" aria-label="Broken now">
        {things.slice(0, shown).map((thing) => (
          <li key={thing.key}>
            <Thing thing={thing} />
          </li>
        ))}
        {things.length > shown && (
          <li>
            <MoreThings things={things.slice(shown)} />
          </li>
        )}
      </ul>
      {lines.length > 0 && (
        <Button
          look="small"
          className="broken-all"
          icon="heal"
          hint={`Runs these commands: ${lines.join(' · ')}`}
          shortcut="Shift H"
          onClick={() => give(live, mendAll(live.source.world))}
        >
          Heal everything
        </Button>
      )}
    </>
  );
}

/** What has no room in the line. */
function MoreThings({ things }: { things: readonly Worded[] }) {
  const live = useLive();
  return (
    <Menu
      side="top"
      opener={
        <button type="button" className="broken-thing broken-mend">
          and {things.length} more
          <Icon name="down" size={14} />
        </button>
      }
    >
      {things.map((thing) => (
        <MenuItem
          key={thing.key}
          icon="heal"
          aside={thing.mending}
          disabled={thing.mend.length === 0}
          onSelect={() => give(live, thing.mend)}
        >
          {thing.words}
        </MenuItem>
      ))}
    </Menu>
  );
}

function Thing({ thing }: { thing: Worded }) {
  const live = useLive();
  if (thing.mend.length === 0) return <span className="broken-thing">{thing.words}</span>;
  return (
    <Hint words={`${thing.mending}: ${thing.mend.map(printCommand).join(' · ')}`}>
      <button
        type="button"
        className="broken-thing broken-mend"
        aria-label={`${thing.words}. ${thing.mending}`}
        onClick={() => give(live, thing.mend)}
      >
        {thing.words}
        <Icon name="heal" size={14} />
      </button>
    </Hint>
  );
}

/** What the tool can be used on, by mouse and by key. */
function InHand() {
  const kept = useViewer((viewer) => viewer.toolKept);
  const hand = useHandLine();
  return (
    <>
      <p className="broken-hand ellipsis" aria-live="polite">
        {hand?.text}
      </p>
      <Button
        look="small"
        icon="lock"
        hint="Use this tool on several targets. Shift-click does the same"
        shortcut="Q"
        aria-pressed={kept}
        onClick={() => setViewer({ toolKept: !kept })}
      >
        Keep
      </Button>
      <Button look="small" onClick={() => setViewer(EMPTY_HAND)}>
        Cancel <kbd className="key">Esc</kbd>
      </Button>
    </>
  );
}
