// A new cluster: how many stores and members of PD, which seed.

import { useState, type FormEvent } from 'react';
import { plural } from '../../../projections/state/format.ts';
import { withPds } from '../../../sim/cluster-config.ts';
import { PAGE_SETTINGS } from '../../../tikv/config.ts';
import { Button } from '../../kit/button.tsx';
import { Window } from '../../kit/window.tsx';
import { useSession } from '../../world/live.ts';
import { say } from '../../actions/say-done.ts';

const STORES = [1, 2, 3, 4, 5, 6, 7];
const PDS = [1, 3, 5];
const MOST_SEED = 4294967295;

const freshSeed = (): string => String(Math.floor(Math.random() * 10_000));

export function NewCluster({ open, onClose }: { open: boolean; onClose: () => void }) {
  return (
    <Window
      className="dialog-narrow"
      title="New cluster"
      about="Your other clusters do not change."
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
  const [seed, setSeed] = useState(freshSeed);
  const [problem, setProblem] = useState<string | null>(null);
  const [busy, setBusy] = useState(false);
  const create = (event: FormEvent) => {
    event.preventDefault();
    const number = Number(seed);
    if (!/^\d+$/.test(seed) || number > MOST_SEED)
      return setProblem(`The seed must be a whole number from 0 to ${MOST_SEED}.`);
    setBusy(true);
    void session.clusters
      .create({ stores, clients: 1, seed: number, settings: withPds(PAGE_SETTINGS, pds) })
      .then((done) => {
        setBusy(false);
        if (!done.ok) return setProblem(done.reason);
        say(`new cluster`, done, `${plural(stores, 'store')}, seed ${number}.`);
        return onClose();
      });
    return undefined;
  };
  return (
    <form onSubmit={create}>
      <fieldset className="store-choice">
        <legend>Stores</legend>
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
        <legend>PD members</legend>
        {PDS.map((count) => (
          <label key={count} className="store-option">
            <input
              type="radio"
              name="pds"
              aria-label={plural(count, 'PD member')}
              checked={count === pds}
              onChange={() => setPds(count)}
            />
            <span>{count}</span>
          </label>
        ))}
      </fieldset>
      <p className="dialog-text">{pdWords(pds)}</p>
      <label className="field seed-field">
        Seed: the same seed and the same commands give the same history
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
        <Button onClick={onClose}>Cancel</Button>
        <Button type="submit" look="primary" disabled={busy}>
          {busy ? 'Creating' : 'Create'}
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
      ? 'With one store, nothing works while it is down.'
      : 'A majority of two is two, so no store may fail.'
    : `A majority is ${needed} of ${stores}, so ${may} may fail.`;
}

const pdWords = (pds: number): string =>
  pds === 1
    ? 'With one member, no transaction can begin while it is down.'
    : `The members elect a leader, and ${(pds - 1) / 2} of them may fail.`;
