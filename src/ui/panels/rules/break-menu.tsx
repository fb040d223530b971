// Renders the menu that switches a protocol rule off on every node, so that the user can see why the rule exists.

import { DropdownMenu } from 'radix-ui';
import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import { brokenName, mutations } from '../../../projections/topics/rules/mutation-words.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Menu } from '../../components/menu.tsx';
import { useRuleTools } from '../../state/selection/rule-tools.ts';
import { useModel, useSession } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { act } from '../../actions/tools.ts';
import { adviceLimit } from '../../../projections/topics/wording/advice.ts';

const brokenOf = (world: World): readonly string[] => world.broken;

const onOpenChange = (isBreaking: boolean): void => useRuleTools.setState({ isBreaking });

export function BreakMenu() {
  const session = useSession();
  const off = useModel(brokenOf);
  // Hide the check marks in an unsolved incident case study, because they would reveal which rule is disabled.
  const broken = useScene(isCaseOpen) ? [] : off;
  const open = useRuleTools(({ isBreaking }) => isBreaking);
  const offered = mutations().filter(([rule]) => adviceLimit()?.rules.includes(rule) ?? true);
  if (offered.length === 0) return null;
  const opener = (
    <Button look="small">
      {t('Break a rule')}
      <Icon name="down" />
    </Button>
  );
  return (
    <Menu opener={opener} root={{ open, onOpenChange }} className="menu floating break-menu">
      {offered.map(([rule, words]) => (
        <DropdownMenu.CheckboxItem
          key={rule}
          className="menu-item break-item"
          checked={broken.includes(rule)}
          onSelect={() => void act(session, { type: 'mutate', rule, on: !broken.includes(rule) })}
        >
          <span className="break-name">{brokenName(rule)}</span>
          <span>{words}</span>
          {broken.includes(rule) && <span className="menu-aside">{t('off')}</span>}
        </DropdownMenu.CheckboxItem>
      ))}
    </Menu>
  );
}
