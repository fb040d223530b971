// Unsafe recovery: it says what will be lost, asks, and then follows PD's stages. Time waits while it asks.

import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { lostWritesOf, type LostWrite } from '../../../projections/recovery/recovery-forecast.ts';
import { storesOf } from '../../../projections/cluster/questions.ts';
import { journalWords } from '../../../projections/journal/journal-sentences.ts';
import {
  capital,
  counted,
  listed,
  nodeName,
  nodeNames,
} from '../../../projections/state/format.ts';
import { isRecovering } from '../../../projections/state/recovery.ts';
import type { World } from '../../../projections/state/world.ts';
import { harmWords, transactionNames } from '../../../projections/recovery/recovery-txn-words.ts';
import {
  forecastHeadline,
  mayLoseMore,
  stageWords,
  writeWords,
} from '../../../projections/recovery/recovery-words.ts';
import type { Command } from '../../../sim/command.ts';
import { nextStore } from '../../../sim/commands/nodes.ts';
import { storeNode, type Micros } from '../../../tikv/ids.ts';
import { ABORT_RECOVERY } from '../../actions/lost-majority.ts';
import { Icon, type IconName } from '../../kit/icon.tsx';
import { Window } from '../../kit/window.tsx';
import { useLive, useLiveModel } from '../../world/live.ts';
import { actAll, giveLogged } from '../../actions/tools.ts';
import { select, setViewer, type ViewerState } from '../../viewer/viewer-store.ts';
import { recoveryModel, type RecoveryModel } from './recovery-model.ts';
import { RecoveryLanes, RecoveryPicture } from './recovery-picture.tsx';

type Request = NonNullable<ViewerState['recovery']>;

const close = (): void => setViewer({ recovery: null });
const some = (count: number, one: string): string =>
  `${counted(count)} ${one}${count === 1 ? '' : 's'}`;
/** Lost writes that a sentence lists. */
const LISTED = 3;

export function RecoveryView({ request }: { readonly request: Request }) {
  const { session, source } = useLive();
  // The forecast belongs to the moment at which the screen opened, and stays while the recovery changes the world.
  const [model] = useState(() => recoveryModel(source.world, source.shownAt(), request.stores));
  const [startedAt, setStartedAt] = useState<Micros | null>(null);
  const [refusal, setRefusal] = useState<string | null>(null);
  const notNow = useRef<HTMLButtonElement>(null);
  const resumes = useRef(false);
  useEffect(() => {
    resumes.current ||= session.state().playing;
    session.stop();
    return () => void (resumes.current && session.play());
  }, [session]);
  const progress = useLiveModel((world) => progressOf(world, startedAt), [startedAt]);
  const command: Command = { type: 'pd', request };
  const recover = async (): Promise<void> => {
    const { pd, settings } = source.world;
    // PD gives up no store that it still believes to be connected.
    if (
      request.stores.some(
        (id) => pd.stores[id]?.state === 'Up' && source.world.nodes[storeNode(id)]?.status !== 'up',
      )
    )
      await session.run(`wait ${settings['pd.max-store-disconnect'] + 100}ms`);
    const at = source.shownAt();
    const given = await giveLogged(session, command);
    setRefusal(given.ok ? null : given.reason);
    if (!given.ok) return;
    setStartedAt(at);
    session.play();
  };
  const show = ({ confirmedAt, op }: LostWrite): void => {
    resumes.current = false;
    close();
    source.lookBack.to(confirmedAt);
    if (op !== null) select({ type: 'operation', op });
  };
  const problem = refusal ?? progress?.problem ?? null;
  const isAsking = progress === null || problem !== null;
  const [restartable] = model.restartable;
  const give = (commands: readonly Command[]): void => {
    close();
    void actAll(session, commands);
  };
  return (
    <Window
      open
      onClose={close}
      className="recovery"
      title={
        progress === null
          ? questionOf(model)
          : progress.isFinished
            ? resultOf(model)
            : problem === null
              ? 'PD is recovering the cluster.'
              : 'The cluster has not recovered.'
      }
      onOpenAutoFocus={(event) => {
        event.preventDefault();
        notNow.current?.focus();
      }}
    >
      <div className="recovery-words" role="group" aria-label="What recovery does" tabIndex={0}>
        {progress === null ? (
          <Cost model={model} />
        ) : (
          <ol className="recovery-stages" aria-live="polite">
            {progress.stages.map((words, i) => (
              <li key={i}>{words}.</li>
            ))}
          </ol>
        )}
        {problem !== null && (
          <p className="recovery-problem" role="alert">
            {problem}
          </p>
        )}
      </div>
      <RecoveryPicture model={model} isRecovered={progress?.isFinished === true} onShow={show} />
      <div className="recovery-buttons">
        {isAsking && restartable !== undefined && progress === null && (
          <Big
            isPrimary
            onClick={() => give(model.restartable.map((node) => ({ type: 'restart', node })))}
          >
            Restart {nodeNames(model.restartable)}
          </Big>
        )}
        {isAsking && (
          <Big isPrimary={restartable === undefined} onClick={() => void recover()}>
            {offerOf(model)}
          </Big>
        )}
        {progress?.isFinished === true && progress.joins.length > 0 && (
          <Big isPrimary onClick={() => give(progress.joins)}>
            Add {some(progress.joins.length, 'store')}
          </Big>
        )}
        {progress?.isRunning === true && (
          <Big isPrimary={false} onClick={() => void giveLogged(session, ABORT_RECOVERY)}>
            Abort the recovery
          </Big>
        )}
        <button ref={notNow} type="button" className="big-button" onClick={close}>
          <strong>{isAsking ? 'Not now' : 'Back to the cluster'}</strong>
        </button>
        <p className="recovery-line">
          The same command in the console: <code>{printCommand(command)}</code>
        </p>
      </div>
      <RecoveryLanes model={model} />
    </Window>
  );
}

const Big = ({
  isPrimary,
  onClick,
  children,
}: {
  isPrimary: boolean;
  onClick: () => void;
  children: ReactNode;
}) => (
  <button
    type="button"
    className={`big-button${isPrimary ? ' big-primary' : ''}`}
    onClick={onClick}
  >
    <strong>{children}</strong>
  </button>
);

/** Null until the command is given. */
function progressOf(world: World, startedAt: Micros | null) {
  if (startedAt === null) return null;
  const { recovery, pd } = world;
  const run = (recovery.run?.stages[0]?.at ?? -1) >= startedAt ? recovery.run : null;
  const last = run?.stages.at(-1);
  const refused =
    run === null && pd.refused !== null && pd.refused.at >= startedAt
      ? journalWords(pd.refused.reason)
      : null;
  const isStopped = last?.stage === 'Failed' || run?.isForgotten === true;
  const serving = Object.values(pd.stores).filter(({ state }) => state === 'Up').length;
  const stores = [...storesOf(world)];
  const joins: Command[] = [];
  for (let count = serving; count < (pd.maxReplicas ?? 0); count++) {
    stores.push(nextStore(stores));
    joins.push({ type: 'join', node: stores.at(-1) ?? '', labels: [] });
  }
  return {
    stages: run?.stages.map(stageWords) ?? [],
    isRunning: run !== null && isRecovering(recovery),
    isFinished: last?.stage === 'Finished',
    problem: isStopped
      ? 'The recovery did not finish. Make sure that PD and the other stores are running, and try again.'
      : refused,
    joins,
  };
}

const lostOf = ({ forecast }: RecoveryModel): LostWrite[] => lostWritesOf(forecast);
const hasMore = ({ forecast }: RecoveryModel): boolean =>
  forecast.regions.some((region) => region.hasMore);
const unconfirmedOf = ({ forecast }: RecoveryModel) =>
  forecast.regions.flatMap(({ unconfirmed }) => unconfirmed);
const harmsUnconfirmed = (model: RecoveryModel): boolean =>
  model.forecast.transactions.length + unconfirmedOf(model).length > 0;

/** `ann = 60, bob = 7 and 2 more` */
function someWrites(writes: readonly (readonly [Bytes, Bytes | null])[]): string {
  const named = writes.slice(0, LISTED).map(([key, value]) => writeWords(key, value));
  return listed(writes.length > LISTED ? [...named, `${writes.length - LISTED} more`] : named);
}

function questionOf({ restartable, forecast }: RecoveryModel): string {
  if (restartable.length === 0) return forecastHeadline(forecast);
  return restartable.length === 1
    ? `${nodeNames(restartable)} still has its disk. Restart it instead.`
    : `${nodeNames(restartable)} still have their disks. Restart them instead.`;
}

function offerOf(model: RecoveryModel): string {
  const { length } = lostOf(model);
  if (hasMore(model)) return 'Recover and lose these writes';
  if (length === 0) return harmsUnconfirmed(model) ? 'Recover anyway' : 'Recover';
  return `Recover and lose ${mayLoseMore(model.forecast) ? 'at least ' : ''}${some(length, 'write')}`;
}

function resultOf(model: RecoveryModel): string {
  const { length } = lostOf(model);
  const { survivors } = model;
  const serving =
    survivors.length === 0
      ? 'The cluster is'
      : `${nodeNames(survivors)} ${survivors.length === 1 ? 'is' : 'are'}`;
  const count = `${mayLoseMore(model.forecast) ? 'at least ' : ''}${some(length, 'confirmed write')} ${length === 1 ? 'is' : 'are'}`;
  const { transactions } = model.forecast;
  if (length > 0) return `${serving} serving again. ${capital(count)} lost.`;
  if (hasMore(model)) return `${serving} serving again. Writes are lost.`;
  if (transactions.length > 0)
    return `${serving} serving again. Check ${transactionNames(transactions)}.`;
  return `${serving} serving again. ${harmsUnconfirmed(model) ? 'Only unconfirmed writes are' : 'Nothing is'} lost.`;
}

function Cost({ model }: { readonly model: RecoveryModel }) {
  const { forecast, survivors, restartable, columns } = model;
  const failed = forecast.failed.map(storeNode);
  const lost = lostOf(model);
  const unconfirmed = unconfirmedOf(model);
  const harms = forecast.transactions.map(harmWords).filter((words) => words !== null);
  const [only] = survivors;
  const carries =
    only === undefined
      ? ''
      : survivors.length === 1
        ? ` ${nodeName(only)} can carry on without a majority, but only with what is on its own disk.`
        : ` ${nodeNames(survivors)} can carry on without a majority, but only with what is on their own disks.`;
  return (
    <>
      <p className="recovery-about">
        {nodeNames(failed)}{' '}
        {restartable.length > 0 ? 'would be' : failed.length === 1 ? 'is' : 'are'} gone for good.
        {carries}
      </p>
      <ul className="recovery-facts">
        {columns.length > 0 && (
          <Fact icon="check">
            {columns.length === 1 ? 'The Region' : `${capital(counted(columns.length))} Regions`}{' '}
            will serve reads and writes again.
          </Fact>
        )}
        {lost.length > 0 && (
          <Fact icon="close">
            <strong>{someWrites(lost.map(({ key, value }) => [key, value]))} will be lost.</strong>{' '}
            No client will be told.
          </Fact>
        )}
        {unconfirmed.length > 0 && (
          <Fact icon="close">
            <strong>{someWrites(unconfirmed)} will be lost.</strong> No client has a confirmation so
            far, but others may have read {unconfirmed.length === 1 ? 'it' : 'them'}.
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
              ? 'The Region will have fewer replicas until you add stores.'
              : 'These Regions will have fewer replicas until you add stores.'}
          </Fact>
        )}
      </ul>
      <aside className="recovery-real">
        <small>In a real cluster</small>
        TiKV can’t tell you what is lost. The only copies were on the lost disks.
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
