// A client in front of the accounts: its button, and how far its transfer is.

import { memo } from 'react';
import { lengthInLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import { Button } from '../../components/button.tsx';
import type { Box } from '../../drawing/geometry.ts';
import { placeOf } from '../../drawing/place.ts';
import { useTouch } from '../controls/use-touch.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useLive } from '../../state/cluster/live.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { AMOUNT, TONES, type TellerModel } from '../../state/cluster/bank-model.ts';
import { moveWords, startTransfer } from '../../actions/move-money.ts';
import { useOpening } from '../../actions/open-bank.ts';

interface TellerProps {
  readonly teller: TellerModel;
  readonly box: Box;
}

export const TellerCard = memo(function TellerCard({ teller, box }: TellerProps) {
  const { client, words, tone, dead, fault, busy, move, txn } = teller;
  const live = useLive();
  // The lesson moves time, at its own pace, and stops it at the end of the step.
  const isScripted = useScene(({ scene, phase }) => scene !== null && phase !== 'standing');
  const isOpening = useOpening((state) => state.isOpening);
  const isChosen = useViewer(
    ({ selection }) => selection?.type === 'node' && selection.node === client,
  );
  const tool = useViewer((viewer) => viewer.tool);
  const { chooseNode, isNodeTarget } = useTouch(tool);
  const Words = txn === null ? 'p' : 'button';
  return (
    <section
      className="teller"
      data-teller={client}
      data-node={client}
      data-chosen={isChosen}
      data-dead={dead}
      data-fault={(!dead && fault !== null) || undefined}
      aria-label={series([
        t('Client {name}', { name: client }),
        ...(dead ? [t('dead')] : fault === null ? [] : [fault]),
        words,
      ])}
      style={placeOf(box)}
    >
      <button
        type="button"
        className="teller-name"
        data-target={isNodeTarget || undefined}
        aria-label={t('Select client {client}', { client })}
        aria-pressed={isChosen}
        onClick={({ shiftKey }) => chooseNode(client, shiftKey)}
      >
        {client}
        {dead && <em>{t('is dead')}</em>}
      </button>
      {!dead && move !== null && (
        <Button
          className="teller-move"
          disabled={busy || isOpening || isScripted}
          aria-label={t('{client}: move {amount} from {from} to {to}', {
            client,
            amount: AMOUNT,
            from: move.from,
            to: move.to,
          })}
          onClick={() => void startTransfer(live, client)}
        >
          {moveWords(move)}
        </Button>
      )}
      <Words
        className="teller-words"
        data-tone={tone}
        data-long={lengthInLetters(words) > 17}
        style={{ color: `var(--${TONES[tone]})` }}
        onClick={txn === null ? undefined : () => select({ type: 'transaction', startTs: txn })}
      >
        <ToneMark tone={tone} />
        <span className="ellipsis">{words}</span>
      </Words>
      {!dead && fault !== null && <em className="teller-fault">{fault}</em>}
    </section>
  );
});

function ToneMark({ tone }: { tone: TellerModel['tone'] }) {
  const paths: Partial<Record<typeof tone, string>> = {
    lock: 'M8 2l6 6-6 6-6-6z',
    commit: 'M2.5 8.5l3.7 3.7L13.5 4.5',
  };
  if (tone === 'wait')
    return (
      <svg className="tone-mark" data-tone={tone} viewBox="0 0 16 16" aria-hidden="true">
        <circle cx="8" cy="8" r="5.5" />
      </svg>
    );
  const path = paths[tone];
  if (path === undefined) return null;
  return (
    <svg className="tone-mark" data-tone={tone} viewBox="0 0 16 16" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}
