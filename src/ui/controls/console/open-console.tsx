// The console while it is open: the line with its editor, and above it what was typed and what came of it.

import type { EditorView } from '@codemirror/view';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { World } from '../../../projections/state/world.ts';
import { storeNode } from '../../../tikv/ids.ts';
import type { RecoveryRequest } from '../../actions/lost-majority.ts';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { useLive, useSessionState, type Live } from '../../world/live.ts';
import { runLine } from '../../actions/tools.ts';
import { setViewer } from '../../viewer/viewer-store.ts';
import type { EditorWishes } from './console-editor.ts';
import { addLine, linesOf } from './console-recall.ts';
import { closeEntry, openEntry, showLog, useLog } from './console-log.ts';
import { quotesNote } from '../../../lab/syntax/curly-quotes.ts';
import { showNotice } from '../../platform/notices.ts';
import { ConsoleOutput } from './console-output.tsx';
import { closePalette } from '../../viewer/palette-store.ts';

/** Runs a line and keeps what came of it in the console's log. */
export async function runLogged({ session, source }: Live, line: string): Promise<RunAnswer> {
  const entry = openEntry(line.trim(), source.history);
  const recovery = await recoveryIn(line, source.world);
  const asked =
    recovery === null ? line : `${printCommand({ type: 'pd', request: recovery })} --dry-run`;
  const { said, answer } = await runLine(session, asked);
  if (recovery !== null) {
    setViewer({ recovery });
    closePalette();
  }
  // The line may have started a history, to which its answer belongs.
  closeEntry(entry, { answer, words: said.answer, history: source.history });
  const curly = answer.ok ? quotesNote(line) : null;
  if (curly !== null) showNotice({ topic: 'quotes', text: curly });
  return answer;
}

/** A typed recovery does not start at once: the page first shows what it will lose, and asks. */
async function recoveryIn(line: string, world: World): Promise<RecoveryRequest | null> {
  if (!/unsafe/i.test(line)) return null;
  const { readLine } = await import('../../../lab/console/console.ts');
  const read = readLine(line, { nodes: Object.keys(world.nodes), regions: [] });
  const command = read.ok && read.action.type === 'command' ? read.action.command : null;
  if (command?.type !== 'pd' || command.request.type !== 'remove-failed-stores') return null;
  // The command's own refusal says best what is wrong with a store that still runs.
  const isRunning = (id: number) =>
    ['up', 'paused'].includes(world.nodes[storeNode(id)]?.status ?? '');
  return command.request.stores.some(isRunning) ? null : command.request;
}

const close = closePalette;

/** The editor comes a moment after the page, and sooner than anybody types. */
const importEditor = () => import('./console-editor.ts');
type EditorModule = Awaited<ReturnType<typeof importEditor>>;

let loaded: EditorModule | null = null;

export async function loadEditor(): Promise<EditorModule> {
  loaded ??= await importEditor();
  return loaded;
}

interface Opened {
  readonly view: EditorView;
  readonly editor: EditorModule;
}

export function OpenConsole() {
  const live = useLive();
  const cluster = useSessionState().cluster?.id ?? '';
  const place = useRef<HTMLDivElement>(null);
  const early = useRef<HTMLInputElement>(null);
  const opened = useRef<Opened | null>(null);
  const entered = useRef(false);
  const [ready, setReady] = useState(loaded !== null);
  const { entries, shown } = useLog();
  useEffect(() => {
    let left = false;
    early.current?.focus();
    const mount = (editor: EditorModule) => {
      if (left || place.current === null) return;
      const typed = early.current?.value ?? '';
      // One line at a time: the early one goes before the editor comes.
      if (early.current !== null) flushSync(() => setReady(true));
      const wishes = wishesOf(live, cluster, () => opened.current);
      const view = editor.newEditor(place.current, wishes);
      opened.current = { view, editor };
      editor.setLine(view, typed);
      view.focus();
      if (entered.current) wishes.run(typed);
      entered.current = false;
    };
    if (loaded === null) void loadEditor().then(mount);
    else mount(loaded);
    return () => {
      left = true;
      opened.current?.view.destroy();
      opened.current = null;
    };
  }, [live, cluster]);
  const fill = (line: string) => {
    if (opened.current === null) return;
    const { view, editor } = opened.current;
    editor.setLine(view, line);
    view.focus();
  };
  return (
    <>
      <span className="console-prompt" aria-hidden="true">
        c1&gt;
      </span>
      {!ready && (
        <input
          className="console-early"
          aria-label="Command"
          ref={early}
          onKeyDown={({ key }) => {
            if (key === 'Escape') close();
            if (key === 'Enter') entered.current = true;
          }}
        />
      )}
      <div className="console-editor" ref={place} />
      {entries.length > 0 && (
        <Button
          look="text"
          className="console-fold"
          aria-expanded={shown}
          onClick={() => showLog(!shown)}
        >
          {shown ? 'Hide answers' : 'Answers'}
        </Button>
      )}
      <Button look="text" className="console-open" aria-label="Close the console" onClick={close}>
        <kbd className="key">Esc</kbd>
        <Icon name="close" />
      </Button>
      {shown && entries.length > 0 && <ConsoleOutput entries={entries} onFill={fill} />}
    </>
  );
}

function wishesOf(live: Live, cluster: string, current: () => Opened | null): EditorWishes {
  /** How many lines back; 0 is the one that is being written. */
  let back = 0;
  let draft = '';
  const run = async (line: string): Promise<void> => {
    back = 0;
    addLine(cluster, line.trim());
    // The next line may be typed while this one is being answered.
    const asked = current();
    asked?.editor.setLine(asked.view, '');
    const answer = await runLogged(live, line);
    const now = current();
    if (now === null) return;
    const { view, editor } = now;
    const typing = view.state.doc.length > 0;
    // What may come next may be something else now.
    if (typing && answer.ok) editor.offer(view);
    if (typing || answer.ok) return;
    editor.setLine(view, line);
    if (answer.from !== null)
      editor.markWrong(view, { from: answer.from, to: answer.to ?? answer.from });
  };
  return {
    world: () => live.source.world,
    run: (line) => void run(line),
    leave: close,
    recall(by, line) {
      const lines = linesOf(cluster);
      const next = back - by;
      if (next < 0 || next > lines.length) return null;
      if (back === 0) draft = line;
      back = next;
      return back === 0 ? draft : (lines[lines.length - back] ?? null);
    },
  };
}
