// Breaks a rule on purpose, on every node: the way to see what it is for.

import { DropdownMenu } from 'radix-ui';
import type { World } from '../../../projections/state/world.ts';
import { brokenName, mutations } from '../../../projections/rules/mutation-words.ts';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { Menu } from '../../kit/menu.tsx';
import { useModel, useSession } from '../../world/live.ts';
import { isCaseOpen, useScene } from '../../world/scene-store.ts';
import { act } from '../../actions/tools.ts';

const brokenOf = (world: World): readonly string[] => world.broken;

export function BreakMenu() {
  const session = useSession();
  const off = useModel(brokenOf);
  // A check mark would name the guard of a true story.
  const broken = useScene(isCaseOpen) ? [] : off;
  const opener = (
    <Button look="small">
      Break a rule
      <Icon name="down" />
    </Button>
  );
  return (
    <Menu opener={opener} className="menu floating break-menu" align="end">
      {mutations().map(([rule, words]) => (
        <DropdownMenu.CheckboxItem
          key={rule}
          className="menu-item break-item"
          checked={broken.includes(rule)}
          onSelect={() => void act(session, { type: 'mutate', rule, on: !broken.includes(rule) })}
        >
          <span className="break-name">{brokenName(rule)}</span>
          <span>{words}</span>
          {broken.includes(rule) && <span className="menu-aside">broken</span>}
        </DropdownMenu.CheckboxItem>
      ))}
    </Menu>
  );
}
