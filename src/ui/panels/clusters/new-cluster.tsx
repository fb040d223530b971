// Renders the form for a new cluster, which asks for the kind of keys, the number of stores, PD members and zones, and the seed.

import { useState, type FormEvent } from 'react';
import { meaningsOfEdition } from '../../../lab/dialects/meanings.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Dialect } from '../../../projections/state/dialect.ts';
import type { World } from '../../../projections/state/world.ts';
import { withPds, withZones, ZONED_REPLICAS } from '../../../sim/cluster-config.ts';
import { SEED_MAX } from '../../../sim/recording.ts';
import type { KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { freshSeed } from '../../actions/fresh-seed.ts';
import { Button } from '../../components/button.tsx';
import { TextField } from '../../components/fields.tsx';
import { useLiveModel, useSession } from '../../state/cluster/live.ts';
import { reportResult } from '../../actions/report-and-save.ts';
import { withReturnOffer } from '../../actions/return-offer.ts';

const STORES = [1, 2, 3, 4, 5, 6, 7];
const PDS = [1, 3, 5];
const ZONES = [1, 2, 3];
const KINDS: readonly KeySpace[] = ['txn', 'raw'];
// Untranslated: these are the names of TiKV's two APIs.
const KIND_NAMES = { txn: 'TxnKV', raw: 'RawKV' } as const;

const addressDialect = ({ dialect }: World): Dialect => dialect;

/** The form appears in a dialog, and on the page shown when a cluster is open in another tab. */
export function NewClusterForm({ onClose }: { onClose: () => void }) {
  const session = useSession();
  const dialect = useLiveModel(addressDialect);
  const fixedKind = dialect.api;
  const [chosenKind, setKind] = useState<KeySpace>('txn');
  const kind = fixedKind ?? chosenKind;
  const [stores, setStores] = useState(3);
  const [pds, setPds] = useState(1);
  const [zones, setZones] = useState(1);
  const [seed, setSeed] = useState(() => String(freshSeed()));
  const [problem, setProblem] = useState<string | null>(null);
  const [busy, setBusy] = useState(false);
  const create = (event: FormEvent) => {
    event.preventDefault();
    const number = Number(seed);
    if (!/^\d+$/.test(seed) || number > SEED_MAX)
      return setProblem(t('The seed must be a whole number from 0 to {most}.', { most: SEED_MAX }));
    setBusy(true);
    const { pageSettings } = meaningsOfEdition(session.state().chosenEdition);
    void withReturnOffer(session, async () => {
      const done = await session.clusters.create({
        stores,
        clients: zones,
        seed: number,
        settings: {
          ...withZones(withPds(pageSettings, pds), zones),
          ...(chosenKind === 'raw' && { 'client.raw-keys': true }),
        },
      });
      const words = t('{stores, plural, one {# store} other {# stores}}, seed {seed}.', {
        stores,
        seed: number,
      });
      // Untranslated: this is shown as a console line.
      if (done.ok) reportResult('new cluster', done, words);
      return done;
    }).then((done) => {
      setBusy(false);
      return done.ok ? onClose() : setProblem(done.reason);
    });
    return undefined;
  };
  return (
    <form className="new-cluster" onSubmit={create}>
      <Options
        name="keys"
        legend={t('Keys')}
        options={fixedKind === null ? KINDS : [fixedKind]}
        value={kind}
        onChange={setKind}
        text={(each) => KIND_NAMES[each]}
      />
      <p className="dialog-text">
        {fixedKind === null ? kindWords() : t('The page’s address sets the kind of keys.')}
      </p>
      <Options
        name="stores"
        legend={t('Stores')}
        options={STORES}
        value={stores}
        onChange={setStores}
      />
      <p className="dialog-text">
        {storeWords(zones > 1 ? Math.min(stores, ZONED_REPLICAS) : stores)}
      </p>
      <Options
        name="pds"
        legend={t('PD members')}
        options={PDS}
        value={pds}
        onChange={setPds}
        label={(count) => t('{count, plural, one {# PD member} other {# PD members}}', { count })}
      />
      <p className="dialog-text">{pdWords(pds, kind)}</p>
      <Options
        name="zones"
        legend={t('Zones')}
        options={ZONES}
        value={zones}
        onChange={setZones}
        label={(count) => t('{count, plural, one {# zone} other {# zones}}', { count })}
      />
      <p className="dialog-text">{zoneWords(zones, stores)}</p>
      <TextField
        className="field seed-field"
        label={t('Seed: the same seed and the same commands give the same history')}
        inputMode="numeric"
        value={seed}
        onChange={setSeed}
      />
      {problem !== null && (
        <p className="dialog-problem" role="alert">
          {problem}
        </p>
      )}
      <div className="dialog-actions">
        <Button onClick={onClose}>{t('Cancel')}</Button>
        <Button type="submit" look="primary" disabled={busy}>
          {busy ? t('Creating') : t('Create')}
        </Button>
      </div>
    </form>
  );
}

interface OptionsProps<T> {
  readonly name: string;
  readonly legend: string;
  readonly options: readonly T[];
  readonly value: T;
  readonly onChange: (option: T) => void;
  /** The visible text. The default is the option itself. */
  readonly text?: (option: T) => string;
  /** The name for screen readers, if the text is not enough. */
  readonly label?: (option: T) => string;
}

function Options<T extends number | string>(props: OptionsProps<T>) {
  const { name, legend, options, value, onChange, text = String, label } = props;
  return (
    <fieldset className="store-choice">
      <legend>{legend}</legend>
      {options.map((option) => (
        <label key={option} className="store-option">
          <input
            type="radio"
            name={name}
            value={option}
            aria-label={label?.(option)}
            checked={option === value}
            onChange={() => onChange(option)}
          />
          <span className="store-option-text">{text(option)}</span>
        </label>
      ))}
    </fieldset>
  );
}

function zoneWords(zones: number, stores: number): string {
  if (zones === 1) return t('All nodes are equally far apart.');
  return stores < zones
    ? t('Each zone gets a client, but there are too few stores for all zones.')
    : t(
        'Each zone gets stores and a client. PD spreads a Region’s {count} replicas over the zones.',
        { count: Math.min(stores, ZONED_REPLICAS) },
      );
}

function storeWords(stores: number): string {
  const needed = Math.floor(stores / 2) + 1;
  const mayFail = stores - needed;
  if (stores === 1) return t('With one store, nothing works while it is down.');
  if (mayFail === 0) return t('A majority of two is two, so no store may fail.');
  return t('A majority is {needed} of a Region’s {stores} replicas, so {may} may fail.', {
    needed,
    stores,
    may: mayFail,
  });
}

const kindWords = (): string =>
  paragraph([
    t('TxnKV keys have versions and work in transactions.'),
    t('RawKV keys have one value each, and transactions do not see them.'),
  ]);

function pdWords(pds: number, kind: KeySpace): string {
  if (pds > 1)
    return t('The members elect a leader, and {may} of them may fail.', { may: (pds - 1) / 2 });
  return kind === 'txn'
    ? t('With one member, no write can begin while it is down.')
    : t('With one member, no transaction can begin while it is down.');
}
