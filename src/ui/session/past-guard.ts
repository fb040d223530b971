// The session that views get. While you view the past it rejects commands, because they would change the present, not the
// moment on the screen.

import type { Session } from '../../browser/protocol/session-types.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { Action } from '../../lab/verbs/verb.ts';
import type { Cut } from '../../sim/replay.ts';
import { setViewer, showStatus } from './viewer-store.ts';
import type { WorldSource } from './world-source.ts';

export const PAST_REASON =
  'You’re viewing the past, which is read-only. Press End to return to the present.';

/** `session`, without its acts while `source` is looked back at. */
export function guardPast(session: Session, source: WorldSource): Session {
  const refusal = { ok: false, reason: PAST_REASON } as const;
  const isPast = () => source.looking !== null;
  return {
    ...session,
    // Of the moment that is drawn.
    link: (past) => session.link(past ?? cutOf(source)),
    give: async (command) => (isPast() ? refusal : session.give(command)),
    run: async (line) => {
      const { looking } = source;
      if (looking === null) return session.run(line);
      const action = await actionOf(line);
      const at = session.shownAt() / 1000;
      // Answers are about the present, not about the moment on the screen. Only help is the same at any time.
      if (action?.type === 'help' || action?.type === 'nothing') return session.run(line);
      if (action?.type === 'link') {
        if (action.at !== null) return session.run(line);
        const made = await session.link(cutOf(source));
        return (
          made.ok
            ? { ok: true, kind: 'link', fragment: made.fragment, moment: made.at / 1000, at }
            : { ok: false, reason: made.reason, from: null, to: null, at }
        ) satisfies RunAnswer;
      }
      return { ...refusal, from: null, to: null, at } satisfies RunAnswer;
    },
  };
}

function cutOf({ looking }: WorldSource): Cut | null {
  return looking === null ? null : { at: looking.at, records: looking.records };
}

/** True while you view the past; the line under the stage then says why tools do not work. */
export function refusesTools({ looking }: WorldSource): boolean {
  if (looking === null) return false;
  showStatus('', PAST_REASON, true);
  setViewer({ tool: null });
  return true;
}

/** Of a line that names nothing of the cluster; null: it cannot be read so. */
async function actionOf(line: string): Promise<Action | null> {
  const { readLine } = await import('../../lab/console/console.ts');
  const read = readLine(line, { nodes: [], regions: [], value: () => ({ problem: '' }) });
  return read.ok ? read.action : null;
}
