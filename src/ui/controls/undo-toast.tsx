// The toast: what was just broken or thrown away, with its Undo. Ctrl Z does the same, and without a toast undoes your
// newest command.

import { useEffect, useRef } from 'react';
import { create } from 'zustand';
import { Button } from '../kit/button.tsx';
import type { GivenAt } from '../../lab/histories/histories.ts';
import { newestUndo } from '../../projections/fold/undo.ts';
import type { World } from '../../projections/state/world.ts';
import { CloseButton } from '../kit/close-button.tsx';
import { openWhatIf } from '../actions/open-what-if.ts';
import { undoStartOver } from '../actions/say-done.ts';
import { useIsPast, useLive, useLiveModel, useSessionState, type Live } from '../world/live.ts';
import { noteDone } from '../actions/history-note.ts';
import { isFollowing } from '../actions/playground.ts';
import { doneWords, runLine } from '../actions/tools.ts';

interface Toast {
  readonly words: string;
  /** What Undo does, or the command that it takes out of the history. */
  readonly undo: (() => Promise<void>) | GivenAt;
}

const useToast = create<{ toast: Toast | null }>()(() => ({ toast: null }));

export const offerUndo = (toast: Toast): void => useToast.setState({ toast });
const closeToast = (): void => useToast.setState({ toast: null });

const SHOWN_MS = 9000;

function newest(world: World) {
  const step = newestUndo(world);
  if (step === null || step.done > 0) return null;
  // The bank's panel shows this one and takes it back. A toast would cover the transfer.
  if (step.command.type === 'kill-at') return null;
  return {
    n: step.n,
    words: doneWords(step.command, world),
    undo: { at: step.at, command: step.command },
  };
}

export function UndoToast() {
  const live = useLive();
  const { toast } = useToast();
  const isPast = useIsPast();
  useFaults();
  useEffect(() => {
    if (toast === null) return undefined;
    const timer = setTimeout(closeToast, SHOWN_MS);
    return () => clearTimeout(timer);
  }, [toast]);
  if (toast === null || isPast) return null;
  const { undo } = toast;
  return (
    <div className="toast" role="group" aria-label="Undo">
      <span>{toast.words}</span>
      <Button look="small" icon="undo" onClick={() => void undoNewest(live)}>
        Undo
        <kbd className="key">Ctrl Z</kbd>
      </Button>
      {typeof undo === 'object' && (
        <Button look="small" icon="branch" onClick={() => openWhatIf(live.session, undo)}>
          What if…
        </Button>
      )}
      <CloseButton closes="Close" onClose={closeToast} />
    </div>
  );
}

/** Each fault is offered once, from the moment on that the cluster runs before us. */
function useFaults(): void {
  const { phase, cluster } = useSessionState();
  const { source } = useLive();
  const step = useLiveModel(newest);
  const history = useLiveModel(() => source.history, [source]);
  const seen = useRef<{ cluster: string; n: number } | null>(null);
  const id = phase.name === 'running' && cluster !== null ? `${cluster.id} ${history}` : null;
  useEffect(() => {
    if (id === null) {
      seen.current = null;
      return;
    }
    const n = step?.n ?? -1;
    const before = seen.current;
    seen.current = { cluster: id, n: Math.max(n, before?.cluster === id ? before.n : -1) };
    if (before?.cluster === id && step !== null && n > before.n) offerUndo(step);
    else if (typeof useToast.getState().toast?.undo === 'object') closeToast();
  }, [id, step]);
}

/** Undoes what the toast offers, else the newest command, else the start over. */
export async function undoNewest({ session }: Live): Promise<void> {
  const undo = useToast.getState().toast?.undo ?? null;
  closeToast();
  if (typeof undo === 'function') return undo();
  // A program has seen what happened in a playground, so a fault is repaired there, not erased.
  if (isFollowing(session.state())) return void (await runLine(session, 'undo'));
  const done = await session.histories.undo(undo);
  if (!done.ok && done.kind === 'nothing-to-undo' && session.state().cluster?.canUndo === true)
    return undoStartOver(session);
  return noteDone('undone', done);
}
