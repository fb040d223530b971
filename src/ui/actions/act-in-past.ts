// Wraps the session so that users can act while viewing the past. A command or console line then applies at the displayed
// time, and starts a new timeline branch if it changes anything. `window.lab` uses the unwrapped session, which always
// acts in the present.

import type { Act, Session } from '../../browser/protocol/session-types.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { withoutPlace } from '../../lab/verbs/refusals.ts';
import type { Cut } from '../../sim/replay.ts';
import { noteSwitch } from './history-note.ts';
import { isFollowing } from './playground.ts';
import type { WorldSource } from '../state/cluster/world-source.ts';
import { wallClock, type Cancel } from '../clock/wall-clock.ts';

/** The longest that a playground (a cluster hosted outside this tab) takes to respond to a command and send its record. */
const ANSWER_MS = 5000;
let actedAt = -Infinity;

/** Whether this tab has just issued a command. In a playground, the terminal and other tabs issue commands too. */
export const hasJustActed = (): boolean => wallClock.now() - actedAt < ANSWER_MS;

export function actingInPast(session: Session, source: WorldSource): Session {
  prepareWhileViewing(session, source);
  /** Runs actions one at a time, because each may start a new timeline branch in which the next one must run. */
  let queue: Promise<unknown> = Promise.resolve();
  let queuedCount = 0;
  /** Applies the action at the past moment being viewed. Does nothing and returns null if the user is viewing the present. */
  const inPast = (act: Act): Promise<RunAnswer | null> => {
    queuedCount += 1;
    const result = queue.then(async () => {
      const cut = cutOf(source);
      if (cut === null) return null;
      // Skip the new-branch notice when branching off a playground, because leaving the playground shows its own.
      const isCopy = isFollowing(session.state());
      const { answer, switched } = await session.histories.actAt(cut, act);
      if (switched !== null && !isCopy) noteSwitch(session, 'begun', switched);
      return answer;
    });
    queue = result.catch(() => undefined).finally(() => (queuedCount -= 1));
    return result;
  };
  const isPresent = (): boolean => source.looking === null && queuedCount === 0;
  return {
    ...session,
    async give(command, mark) {
      actedAt = wallClock.now();
      const answer = isPresent() ? null : await inPast({ command, mark });
      if (answer === null) return session.give(command, mark);
      if (!answer.ok) return withoutPlace(answer);
      return { ok: true, op: answer.kind === 'command' ? answer.op : null };
    },
    async run(line) {
      actedAt = wallClock.now();
      const past = isPresent() || (await isTimeless(line)) ? null : await inPast({ line });
      const answer = past ?? ((await session.run(line)) as RunAnswer);
      if (!answer.ok || answer.kind !== 'link') return answer;
      // The link of `share` shows what is on the screen, as that of the Share menu does.
      const { withScreen } = await import('./screen-link.ts');
      return withScreen({ session, source }, answer, await isTimeless(line));
    },
  };
}

/** How long the playhead must stay still before the simulation is replayed up to it in the background. */
const DEBOUNCE_MS = 120;

/** Replays up to the past moment being viewed before the user acts, so that an action there feels immediate. */
function prepareWhileViewing(session: Session, source: WorldSource): void {
  let seen: WorldSource['looking'] = null;
  let cancel: Cancel | undefined;
  let isBusy = false;
  const prepare = (): void => {
    const cut = cutOf(source);
    if (cut === null) return;
    if (isBusy) {
      cancel = wallClock.after(DEBOUNCE_MS, prepare);
      return;
    }
    isBusy = true;
    // Ignore errors here, because the session's phase already reports them on the page.
    session.histories
      .prepare(cut)
      .finally(() => (isBusy = false))
      .catch(() => undefined);
  };
  source.subscribeStage(() => {
    if (source.looking === seen) return;
    seen = source.looking;
    cancel?.();
    if (seen?.replaying === false) cancel = wallClock.after(DEBOUNCE_MS, prepare);
  });
}

export function cutOf({ looking }: WorldSource): Cut | null {
  return looking === null ? null : { at: looking.at, records: looking.records };
}

/** Checks whether a console line, such as `help`, does the same thing no matter which moment is being viewed. */
async function isTimeless(line: string): Promise<boolean> {
  const { readLine } = await import('../../lab/console/console.ts');
  const read = readLine(line, { nodes: [], regions: [], value: () => ({ problem: '' }) });
  if (!read.ok) return false;
  const { action } = read;
  if (action.type === 'link') return action.at !== null;
  return ['help', 'nothing', 'pace', 'histories'].includes(action.type);
}
