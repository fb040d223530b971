// The workbench's status line: what just happened, what can be done about it, and what is broken.

import { t } from '../../../language/translate.ts';
import { operationStatus } from '../../../projections/topics/clients/operation-status.ts';
import { endedSentence } from '../../../projections/topics/clients/outcome-words.ts';
import { requestWords } from '../../../projections/topics/clients/request-words.ts';
import { operation } from '../../../projections/topics/cluster/questions.ts';
import type { World } from '../../../projections/state/world.ts';
import { actionById } from '../../actions/table/table.ts';
import { useNotices, type Notice } from '../../platform/notices.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useLive, useLiveModel } from '../../state/cluster/live.ts';
import { useHandLine } from '../action-bar/hand-line.ts';
import { FaultMenu } from './fault-menu.tsx';
import { NoticeView } from './notice-view.tsx';
import { OtherNotices, useOwnPlace } from './status-row.tsx';
import { usePastOr } from './use-past.tsx';
import { printWish } from '../../../lab/commands/print-wish.ts';
import { runLine } from '../../actions/tools.ts';

export function StatusLine() {
  useOwnPlace();
  const newest = useNotices(({ notices }) => notices.at(-1));
  const { notice, more } = usePastOr(newest);
  const op = notice?.op;
  const news = useLiveModel((world) => (op === undefined ? null : newsOf(world, op)), [op]);
  const remedy = useRemedy(op);
  const hand = useToolNotice();
  const shown = hand ?? (notice && { ...notice, ...news, ...remedy });
  return (
    <section className="status-line" aria-label={t('Status')}>
      <NoticeView notice={shown} isLive>
        {hand === null && more}
      </NoticeView>
      <OtherNotices shown={shown} />
      <FaultMenu />
    </section>
  );
}

const ENDINGS = {
  ok: { icon: 'check', tone: 'commit' },
  failed: { icon: 'close', tone: 'fault' },
  unknown: { icon: 'help', tone: 'lock' },
} as const;

/** Every attempt has the same sentence, so that a screen reader says it once. */
function newsOf(world: World, op: number): Pick<Notice, 'text' | 'icon' | 'tone'> | null {
  const found = operation(world, op);
  if (found === null) return null;
  const { client } = found;
  const status = operationStatus(found);
  if ('outcome' in status) {
    const text = endedSentence(client, { ...found, outcome: status.outcome });
    return { text, ...ENDINGS[status.kind] };
  }
  const asked = requestWords(found.request);
  if (status.kind !== 'abandoned') {
    const text = t('{client} is waiting to {operation}.', { client, operation: asked });
    return { text, icon: 'slow', tone: 'replication' };
  }
  const text = t('Outcome unknown: {client} lost power while it tried to {operation}.', {
    client,
    operation: asked,
  });
  return { text, ...ENDINGS.unknown };
}

/** A stale read that failed only because resolved-ts is off can be repeated with one click. */
function useRemedy(op = -1): Pick<Notice, 'head' | 'text' | 'buttons'> | null {
  const { session } = useLive();
  const line = useLiveModel(
    (world) => {
      const found = operation(world, op);
      return found?.outcome?.status === 'failed' && found.outcome.why.type === 'stale-reads-off'
        ? printWish({ type: 'request', client: found.client, request: found.request })
        : null;
    },
    [op],
  );
  if (line === null) return null;
  const run = () => void runLine(session, line);
  return {
    head: t('Stale reads are off.'),
    text: '',
    buttons: [{ label: t('Switch on and read'), isMain: true, run }],
  };
}

function useToolNotice(): Notice | null {
  const live = useLive();
  const hand = useHandLine();
  const isKept = useViewer(({ toolKept }) => toolKept);
  if (hand === null) return null;
  const doing = (id: string) => () => actionById(live, id)?.run(live);
  return {
    text: hand.text,
    icon: hand.icon,
    ...(hand.isHarmful && { tone: 'fault' }),
    cannotClose: true,
    buttons: [
      { label: t('Cancel'), shortcut: t('Esc'), run: doing('cancel') },
      {
        label: isKept ? t('Use it once') : t('Keep the tool'),
        shortcut: 'Q',
        run: doing('keep-tool'),
      },
    ],
  };
}
