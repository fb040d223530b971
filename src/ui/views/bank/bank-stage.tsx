// The bank: pinned keys as accounts over their Regions, with the clients between them. Whoever looks wants to know where the
// money is, and presses the button of a client next.

import { memo, useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { placeOf } from '../../drawing/place.ts';
import { RegionPicture } from '../cards/region-picture.tsx';
import { useInScene, useScene } from '../../state/lesson/scene-store.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { useView } from '../../state/view/use-view.ts';
import { AccountCard } from './account-card.tsx';
import { AccountsMenu } from './accounts-menu.tsx';
import { bankMessages } from './bank-flights.ts';
import { layoutBank, type BankLayout } from './bank-layout.ts';
import { BankLog } from './bank-log.tsx';
import { BankMessages } from './bank-messages.tsx';
import { Middle } from './bank-middle.tsx';
import { bankModel, type BankModel } from '../../state/cluster/bank-model.ts';
import { RegionColumns } from './bank-regions.tsx';
import { BankThreads, Knots } from './bank-threads.tsx';
import { TellerCard } from './teller-card.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useSaying } from '../../state/selection/view-words.ts';
import { PictureVerdict, useHasVerdict } from '../../state/selection/picture-verdict.tsx';
import { bankOf } from '../../../projections/bank/bank.ts';
import { bankHeadline } from '../../../projections/bank/bank-headline.ts';
import { placeOf as placeOnRoad } from '../../../lessons/road.ts';

export interface BankStageProps {
  /** In the units of the drawing. */
  readonly width: number;
  readonly height: number;
  readonly phone: boolean;
  readonly keys: readonly Bytes[];
}

export const BankStage = memo(function BankStage(props: BankStageProps) {
  const { width, height, keys } = props;
  // A scene has words of its own.
  const scene = useInScene();
  // They can leave the bank of a small window no more room than it has on a phone.
  const phone = props.phone || (scene && (width < 700 || height < 400));
  const brief = keys.length > 2;
  const model = useStageModel((world, now) => bankModel(world, now, keys, brief), [keys, brief]);
  const tellers = model.tellers.length;
  const layout = useMemo(
    () => layoutBank({ width, height, accounts: keys.length, tellers, phone }),
    [width, height, keys.length, tellers, phone],
  );
  const places = useMemo(
    () => model.accounts.map(({ key, region }) => ({ key, region })),
    [model.accounts],
  );
  const clients = model.tellers.map(({ client }) => client).join(' ');
  const messages = useStageModel(
    (world, now) => bankMessages(world, now, clients.split(' '), places),
    [clients, places],
  );
  // The road's stop on transactions comes before the timers and numbers that the ring shows.
  const isStop = useScene((state) => typeof placeOnRoad(state.scene?.id ?? '')?.stop === 'number');
  const hasRing = useView() === 'ring' && !phone && !isStop;
  const hasVerdict = useHasVerdict();
  useSaying({ what: model.headline, then: null });
  const isFlat = layout.low && (layout.tellers[0]?.height ?? 0) < 60;
  const accounts = model.accounts.map((account, i) => {
    const box = layout.accounts[i];
    return box && <AccountCard key={account.key} account={account} box={box} look={layout.look} />;
  });
  // The Tab key goes from left to right: ann, c1, c2, bob.
  const half = Math.ceil(accounts.length / 2);
  return (
    <div
      className={`bank bank-${layout.look} ${layout.brief ? 'bank-brief' : ''} ${layout.low ? 'bank-low' : ''} ${isFlat ? 'bank-flat' : ''}`}
    >
      {!scene && (
        <PictureHead title={t('The bank')}>
          <AccountsMenu />
        </PictureHead>
      )}
      <BankThreads
        model={model}
        messages={messages}
        layout={layout}
        width={width}
        height={height}
      />
      {accounts.slice(0, half)}
      {model.tellers.map((teller, i) => {
        const box = layout.tellers[i];
        return box && <TellerCard key={teller.client} teller={teller} box={box} />;
      })}
      {accounts.slice(half)}
      {hasRing ? (
        <Ring model={model} layout={layout} />
      ) : (
        <RegionColumns keys={keys} layout={layout} />
      )}
      {!hasRing && <Middle model={model} layout={layout} />}
      <Knots model={model} layout={layout} width={width} height={height} />
      <BankMessages messages={messages} layout={layout} width={width} height={height} />
      {hasVerdict && <BankVerdict keys={keys} />}
    </div>
  );
});

function BankVerdict({ keys }: Pick<BankStageProps, 'keys'>) {
  const verdict = useStageModel(
    (world, now) => bankHeadline(world, bankOf(world, now, keys), { invites: false }),
    [keys],
  );
  return <PictureVerdict verdict={verdict} />;
}

/** While the accounts share a Region: its ring, and its log. */
function Ring({ model, layout }: { model: BankModel; layout: BankLayout }) {
  const { x, y, width, height } = layout.under;
  const ring = Math.round(width * 0.54);
  const log = { x: x + ring + 16, y: y + 14, width: width - ring - 40, height: height - 20 };
  const foot = Math.min(96, height / 4);
  return (
    <>
      <div className="stage-part" style={placeOf({ x, y, width: ring, height })}>
        <RegionPicture
          width={ring}
          height={height}
          isDense
          isPhone={false}
          hasActions={false}
          cast="stores"
        />
      </div>
      <BankLog box={{ ...log, height: log.height - foot }} />
      <div className="bank-foot" style={placeOf({ ...log, y: y + height - foot, height: foot })}>
        <Middle model={model} layout={layout} />
      </div>
    </>
  );
}
