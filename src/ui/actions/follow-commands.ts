// Says each of the visitor's commands in the status line, with Undo and What if. It reads them from the journal, so it does not
// matter whether a button, the palette or `window.lab` gave them.

import { equalPlain } from '../../base/plain.ts';
import type { GivenAt } from '../../lab/histories/histories.ts';
import { paragraph, t } from '../../language/translate.ts';
import { firstFew, requestWords } from '../../projections/topics/clients/request-words.ts';
import { commandMark } from '../../projections/topics/commands/all.ts';
import { givenAlone } from '../../projections/topics/commands/given.ts';
import { commandSentence } from '../../projections/explanations/events/activity-words.ts';
import type { World } from '../../projections/state/world.ts';
import type { Line } from '../../projections/topics/wording/line.ts';
import type { Command } from '../../sim/command.ts';
import { isSetup } from '../../sim/mark.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { askedIn } from '../../sim/recording.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { IconName } from '../components/icon.tsx';
import { routeNow } from '../navigation/navigate.ts';
import { isOnBench } from '../navigation/route.ts';
import { closeNotice, passingNotice, showNotice, type Notice } from '../platform/notices.ts';
import type { Live } from '../state/cluster/live.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { voiceAt } from '../state/lesson/scene-voice.ts';
import { openWhatIf } from './open-what-if.ts';
import { canUndo, undoAction } from './undo.ts';
import { hasJustActed } from './act-in-past.ts';
import { isFollowing } from './playground.ts';
import { switchStaleReads } from '../../projections/explanations/actions/offer.ts';

/** Loom or a program gives these, and not the visitor. */
const NOT_THE_VISITORS: readonly Command['type'][] = ['upgrade', 'power-cut', 'crash', 'outside'];

const ICONS: Partial<Record<Command['type'], IconName>> = {
  kill: 'kill',
  'kill-at': 'kill',
  destroy: 'trash',
  pause: 'freeze',
  restart: 'restart',
  resume: 'play',
  join: 'add',
  disk: 'disk',
  skew: 'clock',
  cut: 'cut',
  isolate: 'cut',
  partition: 'cut',
  latency: 'slow',
  lag: 'slow',
  link: 'slow',
  loss: 'lossy',
  drop: 'drop',
  hold: 'hold',
  delay: 'clock',
  campaign: 'flag',
  request: 'send',
  load: 'send',
};
const ICONS_BY_KIND = { fault: 'alert', mend: 'heal', asked: 'check' } as const;

/** The records of the newest commands that the status line has said. */
let saidRecords: readonly number[] = [];
const SAID_KEPT = 32;

/** A screen reader has heard this line of the event list from the status line. */
export function isInStatusLine(line: Line): boolean {
  if (!isOnBench(routeNow())) return false;
  const isOfOperation = line.family === 'clients' && line.op === passingNotice()?.op;
  return isOfOperation || saidRecords.includes(line.n);
}

function sentenceOf(world: World, { at, command }: GivenAt): string {
  if (command.type === 'request') {
    const { client, request } = command;
    return t('{client} asked to {operation}.', { client, operation: requestWords(request) });
  }
  const noted = world.history
    .flatMap((item) =>
      item.type === 'single' && item.single.type === 'command' && item.at === at
        ? [item.single]
        : [],
    )
    .findLast(({ given }) => equalPlain(given.command, command));
  const facts = noted ?? { given: givenAlone(command, world), hitsLeader: false };
  return commandSentence(facts, voiceAt(useScene.getState(), at));
}

function noticeOf(live: Live, commands: readonly GivenAt[], first: GivenAt): Notice {
  const { session, source } = live;
  const { kind } = commandMark(first.command);
  const text =
    commands.length <= 2
      ? paragraph(commands.map((given) => sentenceOf(source.live, given)))
      : t('You gave {count} commands: {commands}.', {
          count: commands.length,
          commands: firstFew(commands, 3, ({ command }) => commandMark(command, source.live).text),
        });
  const whatIf = () => openWhatIf(session, first);
  return {
    text,
    icon: (kind === 'mend' ? undefined : ICONS[first.command.type]) ?? ICONS_BY_KIND[kind],
    ...(kind === 'fault' && { tone: 'fault' }),
    about: 'command',
    ...(canUndo(live, commands) && {
      undo: { label: t('Undo'), run: () => void undoAction(session, first) },
    }),
    buttons: [{ label: t('What if…'), icon: 'branch', keepsNotice: true, run: whatIf }],
  };
}

/** Follows the commands until the returned function is called. */
export function followCommands(live: Live): () => void {
  const { session } = live;
  let isListening = false;
  /** The notice of a request whose operation has not begun yet. */
  let request: { readonly client: string; readonly text: string } | null = null;
  /** A new history sends some of the records that it shares with the old one again, and those are old news. */
  let shared = 0;
  let action: GivenAt[] = [];
  const take = ({ n, at, id, event, mark }: JournalRecord): void => {
    if (n < shared) return;
    if (event.type === 'client/op-started' && id.node === request?.client && !isLoadOp(event.op)) {
      const notice = passingNotice();
      if (notice?.text === request.text) showNotice({ ...notice, op: event.op });
      request = null;
    }
    if (event.type !== 'command/given' || NOT_THE_VISITORS.includes(event.command.type)) return;
    if (mark?.continues !== true) action = [];
    if (isSetup({ mark }) || mark?.isOpening) return;
    if (voiceAt(useScene.getState(), at).actor !== 'you') return;
    if (isFollowing(session.state()) && !hasJustActed()) return;
    const { command } = event;
    action = [...action, { at, command }];
    // The read's answer replaces the notice's text, so the switch before it goes into the head.
    const hasSwitched = action.length > 1 && equalPlain(action[0]?.command, switchStaleReads(true));
    const commands = askedIn(hasSwitched ? action.slice(1) : action);
    const notice = {
      ...noticeOf(live, commands, commands[0] ?? { at, command }),
      ...(hasSwitched && { head: t('Stale reads are now on.') }),
    };
    const isRequest = command.type === 'request' && commands.length === 1;
    request = isRequest ? { client: command.client, text: notice.text } : null;
    saidRecords = [...saidRecords, n].slice(-SAID_KEPT);
    showNotice(notice);
  };
  const forget = (kinds: readonly Notice['about'][]): void => {
    saidRecords = [];
    if (isListening && kinds.includes(passingNotice()?.about)) closeNotice();
  };
  const stop = session.onRecords({
    reset() {
      shared = 0;
      forget(['command', 'history']);
    },
    rewind(_begin, records) {
      shared = records;
      forget(['command']);
    },
    records(batch) {
      if (isListening && session.state().phase.name === 'running') batch.forEach(take);
    },
  });
  // The records that were there before are old news.
  isListening = true;
  return () => {
    forget(['command', 'history']);
    stop();
  };
}
