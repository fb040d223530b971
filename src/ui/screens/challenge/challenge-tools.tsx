// Renders a challenge's toolbar: the allowed actions, the remaining action budget and the status of the safety checks.

import { Fragment, useMemo } from 'react';
import { bytesOf, type Bytes } from '../../../base/bytes.ts';
import { SUGGESTED_KEYS } from '../../../base/people.ts';
import type { Challenge, Scene } from '../../../scenes/scene-format.ts';
import { recentWrites } from '../../../projections/topics/raft/writes.ts';
import { violationHeading } from '../../../projections/topics/rules/violation-words.ts';
import { hasLostEntries } from '../../../projections/state/recovery.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Phrased } from '../../components/phrased.tsx';
import { sentence } from '../../components/sentence.tsx';
import { BUILT_IN } from '../../../lessons/catalogue.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useLive, useModel, useSession, useSessionState } from '../../state/cluster/live.ts';
import { t } from '../../../language/translate.ts';
import { toolActions } from '../../actions/table/tool-actions.ts';
import { useActions } from '../../panels/action-bar/use-actions.ts';
import { PINS_MAX } from '../../state/view/pins.ts';
import { pinsNow } from '../../state/view/use-view.ts';
import {
  moveWords,
  readAccounts,
  sendTransfer,
  startTransfer,
  tellersOf,
} from '../../actions/move-money.ts';
import { CapacityTools } from './capacity-tools.tsx';
import { ChallengeLine } from './challenge-line.tsx';
import { KeyTools, send } from './key-tools.tsx';
import { OperatorConsole } from './operator-console.tsx';
import { hasBusyStores, usesPdCtl } from './operator-lines.ts';
import { NetworkTools } from './network-tools.tsx';
import { ownAccounts, ownTransfer } from './own-keys.ts';
import { ReplicaMoves } from './replica-moves.tsx';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { perspectiveAt } from '../../state/lesson/scene-perspective.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { select } from '../../state/selection/viewer-store.ts';

/** The one-click write and read that are suggested for each client. */
function requestsOf(world: World, _now: Micros, region: RegionId): readonly ClientRequests[] {
  const clients = Object.keys(world.clients);
  const puts = Object.values(world.clients)
    .flatMap(({ ended, open }) => [...ended, ...open])
    .toSorted((a, b) => a.op - b.op)
    .flatMap(({ request, startedAt }) =>
      request.type === 'put' ? [{ ...request, startedAt }] : [],
    );
  const userKeys = puts
    .filter(({ startedAt }) => perspectiveAt(useScene.getState(), startedAt).actor === 'you')
    .map(({ key }) => key);
  const stored = recentWrites(world, region, SUGGESTED_KEYS.length);
  const lastWrite = puts.at(-1) ?? stored.at(-1);
  const known = new Set([...stored, ...puts].map(({ key }) => key));
  const unusedKey = SUGGESTED_KEYS.find((name) => !known.has(name)) ?? 'ann';
  return clients.map((client) => {
    // With two clients, both use the same key so that they conflict.
    const alone = clients.length === 1;
    const key = alone ? unusedKey : (lastWrite?.key ?? 'ann');
    const value = alone ? '30' : `${Number(lastWrite?.value ?? 0) + 100}`;
    const write = { type: 'put', key, value } as const;
    const reads = alone ? [...new Set([...userKeys.slice(0, 1), ...userKeys.slice(-1)])] : [key];
    return { client, alone, write, reads };
  });
}

interface ClientRequests {
  readonly client: NodeId;
  /** Whether this is the only client, in which case its name is omitted. */
  readonly alone: boolean;
  readonly write: { readonly type: 'put'; readonly key: string; readonly value: string };
  /** The keys to read. A lone client reads back the student's first and latest writes, so it has none until then. */
  readonly reads: readonly string[];
}

export function ChallengeTools({ challenge }: { challenge: Challenge }) {
  const session = useSession();
  const { playing } = useSessionState();
  const { allow } = challenge;
  // A custom challenge may come from an assignment or the editor, so it need not be among the stored ones.
  const custom = useScene(({ scene }) =>
    BUILT_IN.some(({ id }) => id === scene?.id) ? null : scene,
  );
  const isCapacity = useScene(({ scene }) => scene !== null && hasBusyStores(scene));
  const { narrow } = useScreenKind();
  const isSolved = useAttempt(({ winningRecord }) => winningRecord !== null);
  const consoleVerbs = isCapacity ? allow.filter((verb) => verb !== 'join') : allow;
  const hasConsole = usesPdCtl({ allow: consoleVerbs });
  // Keep the console after a win. The user may still be typing, and the remaining letters would act as shortcuts.
  if (isSolved && (!hasConsole || narrow)) return null;
  return (
    <div
      className="challenge-tools"
      data-compact={(isCapacity && !narrow) || undefined}
      role="toolbar"
      aria-label={t('What you may do')}
    >
      <ChallengeLine budget={challenge.budget.actions} />
      {hasConsole && <OperatorConsole allow={allow} />}
      {!isSolved && (
        <>
          <Button
            icon={playing ? 'pause' : 'play'}
            onClick={() => (playing ? session.stop() : session.play())}
          >
            {playing ? t('Pause') : t('Run (context: verb)')}
          </Button>
          <span className="top-line" aria-hidden="true" />
          <Tools allow={allow} />
          {custom !== null && <NetworkTools allow={allow} />}
          {isCapacity && <CapacityTools allow={allow} />}
          {custom !== null && allow.includes('operator') && <ReplicaMoves />}
          {custom !== null && <KeyTools key={custom.id} scene={custom} allow={allow} />}
          {custom === null && <ClientTools allow={allow} />}
          <BankTools allow={allow} custom={custom} />
          <Budget most={challenge.budget.actions} />
        </>
      )}
    </div>
  );
}

/** The console verbs of the tools that ask for a target. A challenge allows a tool by listing its verb. */
const TARGETED_VERBS: readonly string[] = ['kill', 'restart', 'pause', 'cut', 'campaign'];

/** Renders the allowed tools. Each asks for its target, so that a forgotten selection cannot waste one of the limited actions. */
function Tools({ allow }: { allow: readonly string[] }) {
  const live = useLive();
  const tools = useActions(() =>
    TARGETED_VERBS.filter((verb) => allow.includes(verb)).flatMap(
      (verb) => toolActions().find(({ tool }) => tool === verb) ?? [],
    ),
  );
  return tools.map(({ id, label, icon, isOn, run }) => (
    <Button key={id} icon={icon} data-on={isOn} aria-pressed={isOn} onClick={() => run(live)}>
      {label}
    </Button>
  ));
}

function ClientTools({ allow }: { allow: readonly string[] }) {
  const live = useLive();
  const clients = useModel(requestsOf);
  return clients.map(({ client, alone, write, reads }) => {
    const prefix = alone ? '' : `${client}: `;
    return (
      <Fragment key={client}>
        {allow.includes('put') && (
          <Button icon="send" onClick={() => send(live, client, write)}>
            {prefix}
            {alone
              ? t('Write {key}', { key: write.key })
              : t('Write {key} = {value}', { key: write.key, value: write.value })}
          </Button>
        )}
        {allow.includes('get') &&
          (reads.length > 0 ? reads : [write.key]).map((key) => (
            <Button
              key={key}
              icon="eye"
              disabled={reads.length === 0}
              onClick={() => send(live, client, { type: 'get', key })}
            >
              {prefix}
              {t('Read {key}', { key })}
            </Button>
          ))}
      </Fragment>
    );
  });
}

/** Renders buttons that make each client transfer or read, and one that kills a client at an exact step. */
function BankTools({ allow, custom }: { allow: readonly string[]; custom: Scene | null }) {
  const live = useLive();
  const keys = useAccounts(custom);
  const asked = useMemo(() => custom && ownTransfer(custom), [custom]);
  const transfer = (client: NodeId): Promise<void> =>
    asked === null
      ? startTransfer(live, client, keys)
      : sendTransfer(live, client, { ...asked, from: bytesOf(asked.from), to: bytesOf(asked.to) });
  const tellers = useModel((world) => tellersOf(world, keys), [keys]);
  const [first] = tellers;
  return (
    <>
      {tellers.map(({ client, move, dead, busy }) => (
        <Fragment key={client}>
          {allow.includes('move') && move !== null && (
            <Button icon="send" disabled={dead || busy} onClick={() => void transfer(client)}>
              {client}:{' '}
              {asked === null
                ? moveWords(move)
                : t('Move {amount} from {from} to {to}', {
                    amount: asked.amount,
                    from: asked.from,
                    to: asked.to,
                  })}
            </Button>
          )}
          {allow.includes('read') && (
            <Button
              icon="eye"
              disabled={dead}
              onClick={() => void readAccounts(live, client, keys)}
            >
              {client}: {keys.length === 2 ? t('Read both') : t('Read all')}
            </Button>
          )}
        </Fragment>
      ))}
      {first !== undefined &&
        allow.includes('kill') &&
        allow.includes('move') &&
        pinsNow().length > 1 && (
          <Button icon="kill" onClick={() => select({ type: 'dying', client: first.client })}>
            <Phrased text={t('Kill {client} at a step', { client: first.client })} />
          </Button>
        )}
    </>
  );
}

/** The scene's accounts, or those that a custom challenge's script opens, or else ann and bob. */
function useAccounts(custom: Scene | null): readonly Bytes[] {
  const named = useScene(({ scene }) => scene?.cluster.accounts);
  return useMemo(() => {
    if (named?.length) return named.map(bytesOf);
    const opened = custom === null ? [] : ownAccounts(custom).slice(0, PINS_MAX);
    return opened.length > 1 ? opened.map(bytesOf) : ['ann', 'bob'];
  }, [named, custom]);
}

export function Budget({ most }: { most: number | null }) {
  const actions = useAttempt((state) => state.attempt?.actions ?? 0);
  const endsAt = useAttempt((state) => state.attempt?.endsAt ?? null);
  const left = useModel(
    (_world, now) =>
      endsAt === null ? null : Math.max(0, Math.ceil((endsAt - now / 1000) / 1000)),
    [endsAt],
  );
  const time = left !== null && (
    <span className="budget-time">{t('{seconds} s left', { seconds: left })}</span>
  );
  if (most === null) return time && <div className="budget">{time}</div>;
  return (
    <div className="budget">
      <span>
        {time
          ? sentence('{actions} of {most} actions, {time}', { actions, most, time })
          : t('{actions} of {most} actions', { actions, most })}
      </span>
      <span className="lesson-dots" aria-hidden="true">
        {Array.from({ length: most }, (_, i) => (
          <i key={i} data-done={i < actions} />
        ))}
      </span>
    </div>
  );
}

/** Shows the safety checks' verdict. It turns green only for a win, because a safe cluster may be far from the goal. */
export function RefereeChip() {
  const broken = useAttempt((state) => state.attempt?.broken[0]);
  const failed = useAttempt((state) => (state.attempt?.failed ?? null) !== null);
  const isSafe = broken === undefined && !failed;
  // Report writes lost in an unsafe recovery separately. They were acknowledged, but the safety checks allow the loss.
  const hasLost = useModel(({ recovery }) => hasLostEntries(recovery), []);
  const safeWords = hasLost
    ? t('writes were lost, as the recovery warned')
    : t('no promise is broken');
  const isSolved = useAttempt(({ winningRecord }) => winningRecord !== null);
  // In a capacity challenge, report progress toward the goal instead, because safety is not at stake.
  const isCapacity = useScene(({ scene }) => scene !== null && hasBusyStores(scene));
  const progress = isSolved ? t('the goal is met') : t('the goal is not met yet');
  const status = isCapacity && !hasLost ? progress : safeWords;
  const verdict = failed ? t('this attempt failed') : status;
  const isNeutral = isSafe && (hasLost || !isSolved);
  const { source } = useLive();
  const found = useSessionState().violations.find(({ violation }) => violation.name === broken);
  return (
    <p
      className="referee"
      data-broken={!isSafe || undefined}
      data-neutral={isNeutral || undefined}
      role="status"
    >
      {!isNeutral && <Icon name={isSafe ? 'check' : 'close'} />}
      {t('Referee: {verdict}', {
        verdict: broken === undefined ? verdict : violationHeading(broken),
      })}
      {found !== undefined && (
        <button type="button" onClick={() => source.lookBack.toRecord(found.violation.record)}>
          {t('Show')}
        </button>
      )}
    </p>
  );
}

/** Shows which safety check failed in a run with a rule switched off. */
export function BrokenChip() {
  const [first] = useSessionState().violations;
  if (first === undefined) return null;
  return (
    <p className="referee" data-broken role="status">
      <Icon name="close" />
      {violationHeading(first.violation.name)}
    </p>
  );
}
