// Renders the parts of the drawer below the picture: the replicas' logs, and the links between stores.

import { useState, type ReactNode } from 'react';
import { t } from '../../language/translate.ts';
import { nodeName } from '../../projections/state/format.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { LinkSquares } from './links/link-squares.tsx';
import { Button } from '../components/button.tsx';
import { CloseButton } from '../components/close-button.tsx';
import { Menu, MenuCheckbox } from '../components/menu.tsx';
import { useSize } from '../components/use-size.ts';
import { toggleDrawer, type DrawerPart } from '../state/selection/panels.ts';
import { logBounds } from '../views/logs/log-model.ts';
import { LogView } from '../views/logs/log-view.tsx';
import { useModel } from '../state/cluster/live.ts';
import { useManyRegions } from '../state/view/use-view.ts';
import { useRegionShown } from '../state/view/regions-shown.ts';

interface PartProps {
  readonly part: DrawerPart;
  readonly title: string;
  readonly about: string;
  /** The close button's accessible name. */
  readonly closes: string;
  readonly controls?: ReactNode;
  readonly children: ReactNode;
}

const Part = ({ part, title, about, closes, controls, children }: PartProps) => (
  <section className="drawer-part" data-part={part} aria-label={title}>
    <header className="drawer-head">
      <h2>{title}</h2>
      <p className="ellipsis">{about}</p>
      {controls}
      <CloseButton closes={closes} onClose={() => toggleDrawer(part)} />
    </header>
    {children}
  </section>
);

export function LogsPart() {
  const [ref, size] = useSize<HTMLDivElement>();
  const [hidden, setHidden] = useState<readonly NodeId[]>([]);
  const region = useRegionShown();
  const about = useManyRegions()
    ? t('one row for each replica of Region {region}', { region })
    : t('one row for each replica');
  return (
    <Part
      part="logs"
      title={t('Logs')}
      about={about}
      closes={t('Close the logs')}
      controls={<Filter hidden={hidden} onChange={setHidden} />}
    >
      <div className="drawer-logs" ref={ref}>
        {size !== null && <LogView size={size} without={hidden} />}
      </div>
    </Part>
  );
}

interface FilterProps {
  readonly hidden: readonly NodeId[];
  readonly onChange: (hidden: readonly NodeId[]) => void;
}

function Filter({ hidden, onChange }: FilterProps) {
  const stores = useModel((world, now, region) => logBounds(world, now, region).stores, []);
  const shown = stores.filter((store) => !hidden.includes(store));
  const opener = (
    <Button look="plain small" icon="filter">
      {shown.length === stores.length
        ? t('Filter')
        : t('{shown} of {all}', { shown: shown.length, all: stores.length })}
    </Button>
  );
  return (
    <Menu opener={opener} align="end">
      {stores.map((store) => (
        <MenuCheckbox
          key={store}
          checked={shown.includes(store)}
          disabled={shown.length === 1 && shown[0] === store}
          onCheckedChange={(isShown) =>
            onChange(isShown ? hidden.filter((each) => each !== store) : [...hidden, store])
          }
        >
          {nodeName(store)}
        </MenuCheckbox>
      ))}
    </Menu>
  );
}

export const LinksPart = () => (
  <Part
    part="links"
    title={t('Links')}
    about={t('messages per second')}
    closes={t('Close the links')}
  >
    <LinkSquares />
  </Part>
);
