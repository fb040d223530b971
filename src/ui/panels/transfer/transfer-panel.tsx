// A transaction in the side panel: its steps with time and log entry, and the point from which it can no longer fail. Or the places
// between them at which its client can die, each with what becomes of the money.

import { Fragment, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { bankOf } from '../../../projections/topics/bank/bank.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import { moveOf, onlyReads, transferSteps } from '../../../projections/topics/bank/transfer.ts';
import {
  letterOf,
  movesMoney,
  transferInFocus,
} from '../../../projections/topics/bank/account-words.ts';
import { keysWord } from '../../../projections/topics/transactions/txn-words.ts';
import {
  stepUnder,
  stepWords,
  transferWords,
} from '../../../projections/topics/bank/transfer-words.ts';
import type { Transaction } from '../../../projections/state/mvcc.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { Button } from '../../components/button.tsx';
import { CloseButton } from '../../components/close-button.tsx';
import { focusByArrows } from '../../components/arrow-focus.ts';
import { Icon } from '../../components/icon.tsx';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { askWhy } from '../../actions/open-why.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { AT_START, PLACES } from './dying.ts';
import { offerKillSteps } from '../../actions/offer-kill-steps.ts';
import { accountsFor, killAt } from './kill-at.ts';
import { Totals } from '../../views/cluster/totals.tsx';
import { meetingWords } from '../../../projections/topics/bank/meeting-words.ts';
import { clock } from '../../../projections/state/format.ts';
import { usePinned } from '../../state/view/pins.ts';

/** The keys that it writes, or is known to be about to write. */
function writtenBy(world: World, txn: Transaction): Bytes[] {
  if (txn.buffer.length > 0) return txn.buffer.map(([key]) => key);
  const move = moveOf(world, txn);
  return move === null ? txn.keys.map(({ key }) => key) : [move.from, move.to];
}

/** `startTs` null: the transfer that the stage is about, or the one that could begin. */
function panelModel(
  world: World,
  now: Micros,
  pinned: readonly Bytes[],
  asked: { readonly startTs: number | null; readonly client: NodeId | null },
) {
  const keys = asked.client === null ? pinned : accountsFor(world, asked.client, pinned);
  const bank = bankOf(world, now, keys);
  const candidates = keys.length > 0 ? bank.transfers : world.transactions.list;
  const last = candidates.findLast((it) => it.client === asked.client && !onlyReads(world, it));
  // The places to kill a client belong to the two-phase commit that a click on one of them runs.
  const own = last?.path === '2pc' && last.waits === null && last.phase !== 'failed' ? last : null;
  const named = asked.startTs === null ? transferInFocus(bank) : txnOf(world, asked.startTs);
  const txn = asked.client === null ? named : own;
  const client = asked.client ?? txn?.client ?? bank.tellers[0]?.client ?? 'c1';
  const example = txn ?? (keys.length === 0 ? last : undefined);
  const accounts = example === undefined ? keys : writtenBy(world, example);
  const primary = txn?.primary ?? accounts.toSorted()[0] ?? '';
  const of = { txn, client, primary };
  const steps = transferSteps(world, accounts, txn).map((step) => ({
    ...step,
    words: stepWords(world, step, of),
    under: stepUnder(world, step, of),
  }));
  return {
    title:
      txn === null
        ? bank.isMoney
          ? t('A transfer')
          : t('A transaction')
        : t('Transaction {txn}', { txn: letterOf(txn) }),
    under:
      txn === null ? t('The steps that {client} will take', { client }) : transferWords(world, txn),
    startTs: txn?.startTs ?? null,
    letter: txn === null ? null : letterOf(txn),
    client,
    steps,
    places: PLACES.map(({ place, ends, follows, words }) => ({
      place,
      ends,
      words: words(of, keysWord(accounts.filter((key) => key !== primary))),
      /** Behind which step; −1: behind the commit point. Null: this transfer has no such place. */
      behind: [AT_START, -1, ...steps.keys()].find((step) => follows(steps, step)) ?? null,
    })),
    accounts,
    isTransfer: txn !== null && movesMoney(world, txn),
    runsTransfer: keys.length > 0,
    meetings: txn === null ? [] : meetingWords(txn).slice(-2),
    isRuleOff: world.broken.length > 0,
    killedAt: txn?.killedAt ?? null,
    trap: world.clients[client]?.trap ?? null,
  };
}

type PanelModel = ReturnType<typeof panelModel>;

const useSteps = (startTs: number | null, client: NodeId | null): PanelModel => {
  const keys = usePinned();
  return useModel(
    (world, now) => panelModel(world, now, keys, { startTs, client }),
    [keys, startTs, client],
  );
};

/** Now and Details both have this for a selected transaction. */
export function TransactionSteps({ startTs }: { readonly startTs: number }): ReactNode {
  const model = useSteps(startTs, null);
  const { client, accounts, isTransfer, meetings } = model;
  if (model.startTs === null) return null;
  return (
    <div className="transfer">
      {isTransfer && <Totals keys={accounts} hasBoth />}
      <ol className="transfer-steps">
        <Steps model={model} />
      </ol>
      {meetings.map(({ at, words }) => (
        <p key={`${at} ${words}`} className="job-note">
          <time>{clock(at)}</time> {words}
        </p>
      ))}
      {accounts.length > 0 && (
        <div className="transfer-actions">
          <KillButton client={client} />
        </div>
      )}
    </div>
  );
}

const KillButton = ({ client }: { readonly client: NodeId }): ReactNode => (
  <Button icon="kill" onClick={() => offerKillSteps(client)}>
    {t('Kill {client} at a step', { client })}
  </Button>
);

/** Now follows the selected transaction. Without one, it follows the transfer that the bank's headline is about. */
export function TransferPanel({ startTs }: { readonly startTs: number | null }): ReactNode {
  const model = useSteps(startTs, null);
  const { title, under, client, startTs: shown } = model;
  const live = useLive();
  if (startTs !== null)
    return (
      <section aria-label={title}>
        <Head title={title} under={shown === null ? t('It does not exist at this moment.') : under}>
          <CloseButton closes={t('Close')} onClose={() => select(null)} />
        </Head>
        <TransactionSteps startTs={startTs} />
      </section>
    );
  return (
    <section className="transfer" aria-label={t('Transfer')}>
      <Head title={title} under={under} />
      <ol className="transfer-steps">
        <Steps model={model} />
      </ol>
      <div className="transfer-actions">
        <KillButton client={client} />
        {shown !== null && (
          <Button onClick={() => askWhy(live, { type: 'transaction', startTs: shown })}>
            {t('Why?')}
          </Button>
        )}
      </div>
    </section>
  );
}

const Head = (props: { title: string; under: string; children?: ReactNode }) => (
  <header className="transfer-head">
    <h3>{props.title}</h3>
    {props.children}
    <p>{props.under}</p>
  </header>
);

/** `after`: what stands behind a step. */
function Steps({
  model,
  after,
  plain = false,
}: {
  model: PanelModel;
  after?: (step: number) => ReactNode;
  plain?: boolean;
}) {
  const { steps, letter } = model;
  return steps.map((step, i) => (
    <Fragment key={`${step.kind} ${step.keys.join(' ')}`}>
      <li className="transfer-step" data-state={step.state}>
        <span className="transfer-number">{i + 1}</span>
        <strong>{step.words}</strong>
        {!plain && <span className="transfer-under">{step.under}</span>}
      </li>
      {after?.(i)}
      {step.decides && (
        <li className="commit-point">
          {plain
            ? t('commit point')
            : letter === null
              ? t('commit point: it can no longer fail')
              : t('commit point: {txn} can no longer fail', { txn: letter })}
        </li>
      )}
      {step.decides && after?.(-1)}
    </Fragment>
  ));
}

/** The whole protocol in one column: red words above the commit point, green ones below. */
export function DyingPanel({ client }: { client: NodeId }) {
  const model = useSteps(null, client);
  const live = useLive();
  const { places, killedAt, trap } = model;
  const title = t('Kill {client} at any step', { client });
  const after = (step: number) =>
    places
      .filter(({ behind }) => behind === step)
      .map(({ place, words, ends }) => {
        const here = killedAt === place;
        const outcome = t(
          '{ends, select, dropped {would do nothing} undone {would roll back} other {would commit}}',
          {
            ends,
          },
        );
        const armed = trap === place;
        return (
          <li key={place}>
            <button
              type="button"
              className="dying-place"
              data-ends={ends}
              data-here={here}
              data-armed={armed}
              aria-label={t('Kill {client} {when}: the transaction {outcome}', {
                client,
                when: words,
                outcome,
              })}
              aria-pressed={armed}
              onClick={() => void killAt(live, client, place)}
            >
              <Icon name={here || armed ? 'close' : 'kill'} size={14} />
              <span>
                {here
                  ? t('You killed {client} here', { client })
                  : armed
                    ? t('{client} will die here', { client })
                    : words}
              </span>
              <em>{outcome}</em>
            </button>
          </li>
        );
      });
  return (
    <section className="transfer" aria-label={title} onKeyDown={focusByArrows('.dying-place')}>
      <Head
        title={title}
        under={
          model.runsTransfer
            ? t('Choose a place. Loom runs a transfer and kills {client} there.', { client })
            : t('Choose a place. {client} dies there during its next commit.', { client })
        }
      >
        <CloseButton closes={t('Back to the steps')} onClose={() => select(null)} />
      </Head>
      <ol className="transfer-steps transfer-plain">
        {after(AT_START)}
        <Steps model={model} after={after} plain />
      </ol>
      {model.isRuleOff && (
        <p className="job-note">
          {t('These are the outcomes with every rule on. Yours may differ.')}
        </p>
      )}
    </section>
  );
}
