// Renders the toolbar's controls that cut and heal the network, for a custom challenge that allows them.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { allowsVerb } from '../../../projections/topics/wording/advice.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { act } from '../../actions/act.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuCheckbox, MenuItem, MenuLine } from '../../components/menu.tsx';
import { useModel, useSession } from '../../state/cluster/live.ts';

export function NetworkTools({ allow }: { readonly allow: readonly string[] }): ReactNode {
  const session = useSession();
  const nodes = useModel((world) => Object.keys(world.nodes), []);
  const isCut = useModel((world) => Object.values(world.links).some(({ cut }) => cut), []);
  return (
    <>
      {allow.includes('isolate') && (
        <Menu side="top" opener={<Button icon="cut">{t('Isolate')}</Button>}>
          {nodes.map((node) => (
            <MenuItem
              key={node}
              icon="cut"
              onSelect={() => void act(session, { type: 'isolate', node })}
            >
              {nodeName(node)}
            </MenuItem>
          ))}
        </Menu>
      )}
      {allow.includes('partition') && (
        <Menu side="top" opener={<Button icon="cut">{t('Partition')}</Button>}>
          <Sides nodes={nodes} />
        </Menu>
      )}
      {allowsVerb(allow, 'heal') && (
        <Button
          icon="heal"
          disabled={!isCut}
          onClick={() => void act(session, { type: 'heal', node: null })}
        >
          {t('Heal the network')}
        </Button>
      )}
    </>
  );
}

/** The student checks the nodes of one side. All the others form the second side. */
function Sides({ nodes }: { readonly nodes: readonly NodeId[] }): ReactNode {
  const session = useSession();
  const [checked, setChecked] = useState<readonly NodeId[]>([]);
  const side = nodes.filter((node) => checked.includes(node));
  const others = nodes.filter((node) => !checked.includes(node));
  return (
    <>
      {nodes.map((node) => (
        <MenuCheckbox
          key={node}
          checked={checked.includes(node)}
          onCheckedChange={(isOn) =>
            setChecked(isOn ? [...side, node] : side.filter((each) => each !== node))
          }
        >
          {nodeName(node)}
        </MenuCheckbox>
      ))}
      <MenuLine />
      <MenuItem
        icon="cut"
        disabled={side.length === 0 || others.length === 0}
        onSelect={() =>
          void act(session, { type: 'partition', groups: [side, others], oneWay: false })
        }
      >
        {t('Cut these off from the rest')}
      </MenuItem>
    </>
  );
}
