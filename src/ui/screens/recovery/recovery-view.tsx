// The unsafe recovery dialog. It shows what will be lost, asks for confirmation, and then follows PD's stages. The
// simulation is paused until the user decides.

import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { t, paragraph } from '../../../language/translate.ts';
import {
  isCertain,
  lostWritesOf,
  type LostWrite,
} from '../../../projections/topics/recovery/recovery-forecast.ts';
import { storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { journalWords } from '../../../projections/topics/journal/journal-sentences.ts';
import { capital, counted, nodeNames } from '../../../projections/state/format.ts';
import { isRecovering } from '../../../projections/state/recovery.ts';
import type { World } from '../../../projections/state/world.ts';
import {
  harmWords,
  transactionNames,
} from '../../../projections/topics/recovery/recovery-txn-words.ts';
import {
  forecastHeadline,
  mayLoseMore,
  riskSentences,
  stageWords,
  writeWords,
} from '../../../projections/topics/recovery/recovery-words.ts';
import type { Command } from '../../../sim/command.ts';
import { nextStore } from '../../../sim/commands/nodes.ts';
import { storeNode, type Micros, type StoreId } from '../../../tikv/ids.ts';
import { ABORT_RECOVERY } from '../../../projections/explanations/actions/lost-majority.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Icon, type IconName } from '../../components/icon.tsx';
import { sentence } from '../../components/sentence.tsx';
import { Modal } from '../../components/modal.tsx';
import { useLive, useLiveModel } from '../../state/cluster/live.ts';
import { actAll, issueLogged } from '../../actions/tools.ts';
import { select, setViewer, type ViewerState } from '../../state/selection/viewer-store.ts';
import {
  listFirst,
  blockerWords,
  isSurvivorCutOff,
  pdRestartsOf,
  recoveryModel,
  WRITES_NAMED,
  type RecoveryModel,
} from './recovery-model.ts';
import { RecoveryLanes, RecoveryPicture } from './recovery-picture.tsx';
import { mayAdvise } from '../../../projections/topics/wording/advice.ts';

type Request = NonNullable<ViewerState['recovery']>;

const close = (): void => setViewer({ recovery: null });

// Untranslated: this is TiKV’s identifier.
const UP = 'Up';
// Untranslated: this is TiKV’s identifier.
const FAILED = 'Failed';
// Untranslated: this is TiKV’s identifier.
const FINISHED = 'Finished';
// Untranslated: this is a console line.
const UNTIL_REPORTED = "wait until {last('pd/recovery-stage').stage != 'CollectReport'}";

export function RecoveryView({ request }: { readonly request: Request }) {
  const { session, source } = useLive();
  const modelNow = (): RecoveryModel =>
    recoveryModel(source.world, source.shownAt(), request.stores);
  // The forecast is held in state, so that it stays fixed while the recovery changes the cluster.
  const [model, setModel] = useState(modelNow);
  const [startedAt, setStartedAt] = useState<Micros | null>(null);
  const [refusal, setRefusal] = useState<string | null>(null);
  const notNow = useRef<HTMLButtonElement>(null);
  const shouldResume = useRef(false);
  useEffect(() => {
    shouldResume.current ||= session.state().playing;
    session.stop();
    return () => {
      if (shouldResume.current) session.play();
    };
  }, [session]);
  const progress = useLiveModel((world) => progressOf(world, startedAt), [startedAt]);
  const blocker = useLiveModel((world) => blockerWords(world, request.stores), [request]);
  const isCutOff = useLiveModel((world) => isSurvivorCutOff(world, request.stores), [request]);
  const pdRestarts = useLiveModel(pdRestartsOf);
  const command: Command = { type: 'pd', request };
  const recover = async (): Promise<void> => {
    const { pd, settings } = source.world;
    // Wait for the disconnect timeout first, because PD refuses to remove a store that it still considers connected.
    const seemsConnected = (id: StoreId): boolean =>
      pd.stores[id]?.state === UP && source.world.nodes[storeNode(id)]?.status !== 'up';
    if (request.stores.some(seemsConnected))
      // Untranslated: this is a console line.
      await session.run(`wait ${settings['pd.max-store-disconnect'] + 100}ms`);
    const fresh = modelNow();
    setModel(fresh);
    // The user agreed to specific losses, so ask again if they have changed.
    const isLessCertain = isCertain(model.forecast) && !isCertain(fresh.forecast);
    if (isLessCertain || lossFingerprint(fresh) !== lossFingerprint(model)) {
      setRefusal(
        t('The forecast has changed, so the recovery has not begun. Read it and choose again.'),
      );
      return setStartedAt(null);
    }
    const at = source.shownAt();
    const result = await issueLogged(session, command);
    setRefusal(result.ok ? null : result.reason);
    if (!result.ok) return;
    setStartedAt(at);
    if (!isCertain(fresh.forecast) && isRecovering(source.world.recovery)) {
      await session.run(UNTIL_REPORTED);
      setModel(modelNow());
    }
    session.play();
  };
  const show = ({ confirmedAt, op }: LostWrite): void => {
    shouldResume.current = false;
    close();
    source.lookBack.to(confirmedAt);
    if (op !== null) select({ type: 'operation', op });
  };
  const problem = refusal ?? progress?.problem ?? null;
  const isAsking = progress === null || problem !== null;
  const [restartable] = mayAdvise('restart') ? model.restartable : [];
  const issue = (commands: readonly Command[]): void => {
    close();
    void actAll(session, commands);
  };
  const title = (): string => {
    if (progress === null) return questionOf(model);
    if (progress.isFinished) return resultOf(model);
    return problem === null
      ? t('PD is recovering the cluster.')
      : t('The cluster has not recovered.');
  };
  return (
    <Modal
      onClose={close}
      className="dialog-page recovery"
      title={title()}
      onOpenAutoFocus={(event) => {
        event.preventDefault();
        notNow.current?.focus();
      }}
      closes={null}
    >
      <div
        className="recovery-words"
        role="group"
        aria-label={t('What recovery does')}
        tabIndex={0}
      >
        {progress === null ? (
          <Cost model={model} canFinish={blocker === null} />
        ) : (
          <ol className="recovery-stages" aria-live="polite">
            {progress.stages.map((words, i) => (
              <li key={i}>{t('{clause}.', { clause: words })}</li>
            ))}
          </ol>
        )}
        {blocker !== null && progress?.isFinished !== true && (
          <p className="recovery-problem">{blocker}</p>
        )}
        {problem !== null && (
          <p className="recovery-problem" role="alert">
            {problem}
          </p>
        )}
      </div>
      <RecoveryPicture model={model} isRecovered={progress?.isFinished === true} onShow={show} />
      <div className="recovery-buttons">
        {restartable !== undefined && progress === null && (
          <BigButton
            isPrimary
            onClick={() => issue(model.restartable.map((node) => ({ type: 'restart', node })))}
          >
            {t('Restart {stores}', { stores: nodeNames(model.restartable) })}
          </BigButton>
        )}
        {isAsking && pdRestarts.length > 0 && mayAdvise('restart') && (
          <BigButton isPrimary={restartable === undefined} onClick={() => issue(pdRestarts)}>
            {t('Restart {node}', { node: 'PD' })}
          </BigButton>
        )}
        {isAsking && pdRestarts.length === 0 && (
          <BigButton isPrimary={restartable === undefined} onClick={() => void recover()}>
            {recoverLabel(model)}
          </BigButton>
        )}
        {progress?.isFinished === true && progress.joins.length > 0 && mayAdvise('join') && (
          <BigButton isPrimary onClick={() => issue(progress.joins)}>
            {t('Add {number} {count, plural, one {store} other {stores}}', {
              number: counted(progress.joins.length),
              count: progress.joins.length,
            })}
          </BigButton>
        )}
        {progress?.isRunning === true && isCutOff && mayAdvise('heal') && (
          <BigButton
            isPrimary
            onClick={() => void issueLogged(session, { type: 'heal', node: null })}
          >
            {t('Heal the network')}
          </BigButton>
        )}
        {progress?.isRunning === true && (
          <BigButton onClick={() => void issueLogged(session, ABORT_RECOVERY)}>
            {t('Abort the recovery')}
          </BigButton>
        )}
        <BigButton ref={notNow} onClick={close}>
          {isAsking ? t('Not now') : t('Back to the cluster')}
        </BigButton>
        <p className="recovery-line">
          {sentence('The same command in the console: <code>{line}</code>', {
            line: printCommand(command),
          })}
        </p>
      </div>
      <RecoveryLanes model={model} />
    </Modal>
  );
}

/** Returns null until the command has been issued. */
function progressOf(world: World, startedAt: Micros | null) {
  if (startedAt === null) return null;
  const { recovery, pd } = world;
  const run = (recovery.run?.stages[0]?.at ?? -1) >= startedAt ? recovery.run : null;
  const last = run?.stages.at(-1);
  const refused =
    run === null && pd.refused !== null && pd.refused.at >= startedAt
      ? journalWords(pd.refused.reason)
      : null;
  const isStopped = last?.stage === FAILED || run?.isForgotten === true;
  const serving = Object.values(pd.stores).filter(({ state }) => state === UP).length;
  const stores = [...storesOf(world)];
  const joins: Command[] = [];
  for (let count = serving; count < (pd.maxReplicas ?? 0); count++) {
    stores.push(nextStore(stores));
    joins.push({ type: 'join', node: stores.at(-1) ?? '', labels: [] });
  }
  return {
    stages: run?.stages.map(stageWords) ?? [],
    isRunning: run !== null && isRecovering(recovery),
    isFinished: last?.stage === FINISHED,
    problem: isStopped
      ? t(
          'The recovery did not finish. Make sure that PD and the other stores are running, and try again.',
        )
      : refused,
    joins,
  };
}

/** A summary of the forecast's losses, for detecting that they have changed. */
const lossFingerprint = (model: RecoveryModel): string =>
  JSON.stringify([lostWritesOf(model.forecast), hasMore(model), harmsUnconfirmed(model)]);
const hasMore = ({ forecast }: RecoveryModel): boolean =>
  forecast.regions.some((region) => region.hasMore);
const unconfirmedOf = ({ forecast }: RecoveryModel) =>
  forecast.regions.flatMap(({ unconfirmed }) => unconfirmed);
const harmsUnconfirmed = (model: RecoveryModel): boolean =>
  model.forecast.transactions.length + unconfirmedOf(model).length > 0;

const listWrites = (writes: readonly (readonly [Bytes, Bytes | null])[]): string =>
  listFirst(
    writes.map(([key, value]) => writeWords(key, value)),
    WRITES_NAMED,
  );

function questionOf({ restartable, forecast }: RecoveryModel): string {
  if (restartable.length === 0 || !mayAdvise('restart')) return forecastHeadline(forecast);
  const stores = nodeNames(restartable);
  return restartable.length === 1
    ? t('{stores} still has its disk. Restart it instead.', { stores })
    : t('{stores} still have their disks. Restart them instead.', { stores });
}

function recoverLabel(model: RecoveryModel): string {
  const { length } = lostWritesOf(model.forecast);
  if (!isCertain(model.forecast)) return t('Recover anyway');
  if (hasMore(model)) return t('Recover and lose these writes');
  if (length === 0) return harmsUnconfirmed(model) ? t('Recover anyway') : t('Recover');
  const number = counted(length);
  return mayLoseMore(model.forecast)
    ? t('Recover and lose at least {number} {length, plural, one {write} other {writes}}', {
        number,
        length,
      })
    : t('Recover and lose {number} {length, plural, one {write} other {writes}}', {
        number,
        length,
      });
}

function resultOf(model: RecoveryModel): string {
  const { survivors } = model;
  const serving = t(
    '{count, plural, =0 {The cluster is} one {{stores} is} other {{stores} are}} serving again.',
    { count: survivors.length, stores: nodeNames(survivors) },
  );
  return paragraph([serving, isCertain(model.forecast) ? lossOf(model) : null]);
}

function lossOf(model: RecoveryModel): string {
  const { length } = lostWritesOf(model.forecast);
  const { transactions } = model.forecast;
  const number = counted(length);
  if (length > 0)
    return mayLoseMore(model.forecast)
      ? t('At least {number} confirmed {length, plural, one {write is} other {writes are}} lost.', {
          number,
          length,
        })
      : capital(
          t('{number} confirmed {length, plural, one {write is} other {writes are}} lost.', {
            number,
            length,
          }),
        );
  if (hasMore(model)) return t('Writes are lost.');
  if (transactions.length > 0)
    return t('Check {transactions}.', { transactions: transactionNames(transactions) });
  return harmsUnconfirmed(model) ? t('Only unconfirmed writes are lost.') : t('Nothing is lost.');
}

function Cost({
  model,
  canFinish,
}: {
  readonly model: RecoveryModel;
  readonly canFinish: boolean;
}) {
  const { forecast, survivors, restartable, columns } = model;
  const failed = forecast.failed.map(storeNode);
  const lost = lostWritesOf(forecast);
  const unconfirmed = unconfirmedOf(model);
  const harms = forecast.transactions.map(harmWords).filter((words) => words !== null);
  const stores = nodeNames(failed);
  const gone =
    restartable.length > 0
      ? t('{stores} would be gone for good.', { stores })
      : t('{stores} {count, plural, one {is} other {are}} gone for good.', {
          stores,
          count: failed.length,
        });
  const continues =
    survivors.length === 0
      ? null
      : t(
          '{stores} can carry on without a majority, but only with what is on {count, plural, one {its own disk} other {their own disks}}.',
          { stores: nodeNames(survivors), count: survivors.length },
        );
  return (
    <>
      <p className="recovery-about">{paragraph([gone, continues])}</p>
      {!isCertain(forecast) && (
        <p className="recovery-problem">{paragraph(riskSentences(forecast))}</p>
      )}
      <ul className="recovery-facts">
        {columns.length > 0 && canFinish && (
          <Fact icon="check">
            {capital(
              t(
                '{count, plural, one {The Region} other {{number} Regions}} will serve reads and writes again.',
                { count: columns.length, number: counted(columns.length) },
              ),
            )}
          </Fact>
        )}
        {lost.length > 0 && (
          <Fact icon="close">
            {sentence('<strong>{writes} will be lost.</strong> No client will be told.', {
              writes: listWrites(lost.map(({ key, value }) => [key, value])),
            })}
          </Fact>
        )}
        {unconfirmed.length > 0 && (
          <Fact icon="close">
            {sentence(
              '<strong>{writes} will be lost.</strong> No client has a confirmation so far, but others may have read {count, plural, one {it} other {them}}.',
              { writes: listWrites(unconfirmed), count: unconfirmed.length },
            )}
          </Fact>
        )}
        {harms.map(([what, how], i) => (
          <Fact key={i} icon="close">
            <strong>{what}</strong> {how}
          </Fact>
        ))}
        {columns.length > 0 && (
          <Fact icon="disk">
            {columns.length === 1
              ? t('The Region will have fewer replicas until you add stores.')
              : t('These Regions will have fewer replicas until you add stores.')}
          </Fact>
        )}
      </ul>
      <aside className="recovery-real">
        <small>{t('In a real cluster')}</small>
        {t('TiKV can’t tell you what is lost. The only copies were on the lost disks.')}
      </aside>
    </>
  );
}

const Fact = ({ icon, children }: { icon: IconName; children: ReactNode }) => (
  <li data-icon={icon}>
    <Icon name={icon} size={16} />
    <span>{children}</span>
  </li>
);
