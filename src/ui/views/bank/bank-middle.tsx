// Between the Regions: what is stored, what a read returns, why the two differ, and the one thing to try next.

import { useEffect } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { placeOf } from '../../drawing/place.ts';
import { clock } from '../../../projections/state/format.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { useInScene, useIsAhead, useScene } from '../../state/lesson/scene-store.ts';
import { useLive, useSessionState, type Live } from '../../state/cluster/live.ts';
import { runLine } from '../../actions/tools.ts';
import type { BankLayout } from './bank-layout.ts';
import type { BankModel } from '../../state/cluster/bank-model.ts';
import { moveTogether, readAccounts, startTransfer } from '../../actions/move-money.ts';
import { openBank, useOpening } from '../../actions/open-bank.ts';

export function Middle({ model, layout }: { model: BankModel; layout: BankLayout }) {
  const scene = useInScene();
  // It would give away the answer.
  const isSecret = useScene(({ asking, phase }) => asking || phase === 'running') && scene;
  if (isSecret) return null;
  // A phone has room for the next step only where the dead client's button was.
  const vacant = layout.tellers[model.tellers.findIndex(({ dead }) => dead)];
  return (
    <>
      <Says model={model} layout={layout} guides={!scene} />
      {layout.look === 'phone' && !scene && model.dead && vacant !== undefined && (
        <div className="bank-vacant" style={placeOf(vacant)}>
          <NextStep model={model} isHalf={false} />
        </div>
      )}
    </>
  );
}

interface SaysProps {
  readonly model: BankModel;
  readonly layout: BankLayout;
  /** With the thing to try next. */
  readonly guides: boolean;
}

function Says({ model, layout, guides }: SaysProps) {
  const { sums, meetings, left } = model;
  const hidesRead = useIsAhead('mark:total');
  const reason = hidesRead ? null : model.reason;
  const phone = layout.look === 'phone';
  const large = layout.look === 'large';
  const last = meetings.at(-1);
  const isHalf = sums?.differ === true && !model.dead && !model.busy;
  useFirstStop(isHalf && guides && !phone && !layout.brief);
  // What a reader concludes from the locks of a dead client says more than a sum that has not changed.
  const concludes = left && reason !== null && sums?.differ !== true && sums?.isBad !== true;
  return (
    <div className="bank-middle" style={placeOf(layout.middle)}>
      {sums !== null && (sums.differ || sums.isBad || phone) && (
        <dl className="bank-sums">
          <div>
            <dt>{t('Stored right now')}</dt>
            <dd>{sums.stored}</dd>
          </div>
          {!hidesRead && (
            <div
              className="bank-sum-read"
              data-names="mark:total"
              data-bad={sums.isBad || undefined}
            >
              <dt>{t('What any new read returns')}</dt>
              <dd>{sums.read}</dd>
            </div>
          )}
        </dl>
      )}
      {sums !== null && !sums.differ && !sums.isBad && !phone && !concludes && (
        <dl className="bank-sums bank-total">
          <div data-names="mark:total">
            <dt>{t('Total')}</dt>
            <dd>{sums.total}</dd>
          </div>
        </dl>
      )}
      {reason !== null && !phone && (large || last === undefined || concludes) && (
        <p className="bank-reason" data-concludes={concludes}>
          {reason}
        </p>
      )}
      {last !== undefined && !phone && !layout.brief && (
        <ol className="bank-meetings">
          {(large ? meetings : [last]).map(({ at, words }) => (
            <li key={words}>
              <time>{clock(at)}</time>
              {words}
            </li>
          ))}
        </ol>
      )}
      {!layout.brief && !phone && guides && <NextStep model={model} isHalf={isHalf} />}
    </div>
  );
}

/** A little longer, for clocks that differ. */
const AFTER_MS = 100;

async function letExpire({ session }: Live, at: Micros): Promise<void> {
  const { playing } = session.state();
  const ms = Math.ceil((at - session.shownAt()) / 1000) + AFTER_MS;
  // Untranslated: this is a console line.
  await runLine(session, `wait ${ms}ms`);
  if (playing) session.play();
}

let hasStopped = false;

/**
 * The first time that a client hears "committed" while a key is still locked, time stops: the two sums take longer to read
 * than the moment lasts.
 */
function useFirstStop(isHalf: boolean): void {
  const { session } = useLive();
  useEffect(() => {
    if (!isHalf || hasStopped || !session.state().playing) return;
    hasStopped = true;
    session.stop();
  }, [isHalf, session]);
}

/** One thing at a time: a transfer, two at once, and the cleanup after a client that died. */
function NextStep({ model, isHalf }: { model: BankModel; isHalf: boolean }) {
  const { playing } = useSessionState();
  const live = useLive();
  const { session } = live;
  const { tellers, empty, busy, dead, moved } = model;
  const isOpening = useOpening((state) => state.isOpening);
  if (isOpening)
    return <p className="bank-reason">{t('Each account gets a Region of its own …')}</p>;
  if (empty)
    return busy ? null : (
      <Button look="primary" onClick={() => void openBank(live)}>
        {t('Open ann and bob with 100 each')}
      </Button>
    );
  if (busy) return null;
  if (isHalf && !playing)
    return (
      <Button look="primary" icon="play" onClick={() => session.play()}>
        {t('Paused so you can look. Go on')}
      </Button>
    );
  const [first] = tellers;
  const alive = tellers.find((teller) => !teller.dead);
  const has = (state: string) => model.accounts.some((account) => account.state === state);
  const held = has('locked') || has('expired');
  // A reader has passed the locks while they were valid. Now they can run out.
  if (dead && has('locked') && !model.moved && model.meetings.length > 0)
    return (
      <Button look="primary" onClick={() => void letExpire(live, model.expiresAt)}>
        {t('Wait until the locks expire')}
      </Button>
    );
  if (dead && held && alive !== undefined) {
    return (
      <Button look="primary" onClick={() => void readAccounts(live, alive.client)}>
        {t('Let {client} read both accounts', { client: alive.client })}
      </Button>
    );
  }
  if (dead || first?.move === undefined || first.move === null) return null;
  const { client, move } = first;
  if (!moved)
    return (
      <Button look="primary" onClick={() => void startTransfer(live, client)}>
        {t('Move 30 from {from} to {to}', { from: move.from, to: move.to })}
      </Button>
    );
  return (
    <Button look="primary" onClick={() => void moveTogether(live)}>
      {t('Both clients at once')}
    </Button>
  );
}
