// Renders the event log's filters for kind, Region and text. Nodes are filtered in the column headers instead.

import { t } from '../../../language/translate.ts';
import type { LineFamily } from '../../../projections/topics/wording/line.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/fields.tsx';
import { Icon } from '../../components/icon.tsx';
import { Menu, MenuCheckbox } from '../../components/menu.tsx';
import { EVERYTHING, type LogFilter } from '../../components/log-rows.ts';

interface LogFiltersProps {
  readonly filter: LogFilter;
  readonly onFilter: (filter: LogFilter) => void;
  readonly regions: readonly RegionId[];
  /** The number of lines that pass the filter. */
  readonly shown: number;
}

export function LogFilters({ filter, onFilter, regions, shown }: LogFiltersProps) {
  return (
    <div className="log-filters">
      <KindFilter
        families={filter.families}
        onChoose={(families) => onFilter({ ...filter, families })}
      />
      {regions.length > 1 && (
        <Select
          options={[
            ['', t('All Regions')],
            ...regions.map((region) => [region, t('Region {region}', { region })] as const),
          ]}
          className="input log-region"
          aria-label={t('Region')}
          value={filter.region ?? ''}
          onChange={(id) => onFilter({ ...filter, region: id === '' ? null : Number(id) })}
        />
      )}
      <input
        className="input log-search"
        type="search"
        placeholder={t('Search')}
        aria-label={t('Filter events by text')}
        value={filter.text}
        onChange={(event) => onFilter({ ...filter, text: event.target.value })}
      />
      <span className="fine-print log-count" role="status">
        {t('{shown, plural, one {# line} other {# lines}}', { shown })}
      </span>
      {filter !== EVERYTHING && (
        <Button look="text" onClick={() => onFilter(EVERYTHING)}>
          {t('Show all')}
        </Button>
      )}
    </div>
  );
}

interface KindFilterProps {
  /** The selected families, or null for all. */
  readonly families: readonly LineFamily[] | null;
  readonly onChoose: (families: readonly LineFamily[] | null) => void;
  readonly align?: 'start' | 'end';
}

/** A menu of event kinds. The first choice narrows the list to that kind, and later ones add or remove a kind. */
export function KindFilter({ families, onChoose, align = 'start' }: KindFilterProps) {
  const chosen = families ?? [];
  const toggle = (family: LineFamily) => {
    const others = chosen.filter((each) => each !== family);
    const next = others.length < chosen.length ? others : [...chosen, family];
    onChoose(next.length === 0 ? null : next);
  };
  const [only] = FAMILIES.filter(([id]) => chosen.includes(id));
  const words = chosen.length === 1 ? only?.[1]() : t('{count} kinds', { count: chosen.length });
  const opener = (
    <Button look="plain small" icon="filter">
      {families === null ? t('All kinds') : words}
      <Icon name="down" />
    </Button>
  );
  return (
    <Menu opener={opener} align={align}>
      {FAMILIES.map(([id, word]) => (
        <MenuCheckbox key={id} checked={chosen.includes(id)} onCheckedChange={() => toggle(id)}>
          {word()}
        </MenuCheckbox>
      ))}
    </Menu>
  );
}

const FAMILIES: readonly (readonly [LineFamily, () => string])[] = [
  ['faults', () => t('Faults')],
  ['elections', () => t('Elections')],
  ['replication', () => t('Replication')],
  ['clients', () => t('Clients')],
  ['pd', () => t('PD')],
  ['messages', () => t('Messages')],
];
