// A new cluster: how many stores and members of PD, which seed.

import { useState, type FormEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { withPds } from '../../../sim/cluster-config.ts';
import { SEED_MAX } from '../../../sim/recording.ts';
import { PAGE_SETTINGS } from '../../../tikv/config.ts';
import { freshSeed } from '../../actions/fresh-seed.ts';
import { Button } from '../../components/button.tsx';
import { Window } from '../../components/window.tsx';
import { useSession } from '../../state/cluster/live.ts';
import { say } from '../../actions/say-done.ts';

const STORES = [1, 2, 3, 4, 5, 6, 7];
const PDS = [1, 3, 5];

export function NewCluster({ open, onClose }: { open: boolean; onClose: () => void }) {
  return (
    <Window
      className="dialog-narrow"
      title={t('New cluster')}
      about={t('Your other clusters do not change.')}
      open={open}
      onClose={onClose}
      onOpenAutoFocus={(event) => {
        event.preventDefault();
        document.querySelector<HTMLInputElement>('.store-choice input:checked')?.focus();
      }}
    >
      <NewClusterForm onClose={onClose} />
    </Window>
  );
}

/** Also stands on the page of a cluster that is open elsewhere. */
export function NewClusterForm({ onClose }: { onClose: () => void }) {
  const session = useSession();
  const [stores, setStores] = useState(3);
  const [pds, setPds] = useState(1);
  const [seed, setSeed] = useState(() => String(freshSeed()));
  const [problem, setProblem] = useState<string | null>(null);
  const [busy, setBusy] = useState(false);
  const create = (event: FormEvent) => {
    event.preventDefault();
    const number = Number(seed);
    if (!/^\d+$/.test(seed) || number > SEED_MAX)
      return setProblem(t('The seed must be a whole number from 0 to {most}.', { most: SEED_MAX }));
    setBusy(true);
    void session.clusters
      .create({ stores, clients: 1, seed: number, settings: withPds(PAGE_SETTINGS, pds) })
      .then((done) => {
        setBusy(false);
        if (!done.ok) return setProblem(done.reason);
        // Untranslated: it stands in for a console line.
        say(
          `new cluster`,
          done,
          t('{stores, plural, one {# store} other {# stores}}, seed {seed}.', {
            stores,
            seed: number,
          }),
        );
        return onClose();
      });
    return undefined;
  };
  return (
    <form onSubmit={create}>
      <fieldset className="store-choice">
        <legend>{t('Stores')}</legend>
        {STORES.map((count) => (
          <label key={count} className="store-option">
            <input
              type="radio"
              name="stores"
              value={count}
              checked={count === stores}
              onChange={() => setStores(count)}
            />
            <span>{count}</span>
          </label>
        ))}
      </fieldset>
      <p className="dialog-text">{storeWords(stores)}</p>
      <fieldset className="store-choice">
        <legend>{t('PD members')}</legend>
        {PDS.map((count) => (
          <label key={count} className="store-option">
            <input
              type="radio"
              name="pds"
              aria-label={t('{count, plural, one {# PD member} other {# PD members}}', { count })}
              checked={count === pds}
              onChange={() => setPds(count)}
            />
            <span>{count}</span>
          </label>
        ))}
      </fieldset>
      <p className="dialog-text">{pdWords(pds)}</p>
      <label className="field seed-field">
        {t('Seed: the same seed and the same commands give the same history')}
        <input
          className="input"
          inputMode="numeric"
          value={seed}
          onChange={({ target }) => setSeed(target.value)}
        />
      </label>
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

function storeWords(stores: number): string {
  const needed = Math.floor(stores / 2) + 1;
  const may = stores - needed;
  return may === 0
    ? needed === 1
      ? t('With one store, nothing works while it is down.')
      : t('A majority of two is two, so no store may fail.')
    : t('A majority is {needed} of {stores}, so {may} may fail.', { needed, stores, may });
}

const pdWords = (pds: number): string =>
  pds === 1
    ? t('With one member, no transaction can begin while it is down.')
    : t('The members elect a leader, and {may} of them may fail.', { may: (pds - 1) / 2 });
