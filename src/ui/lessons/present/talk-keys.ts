// The keys of a talk, as the remotes of Logitech (R400, R500) and Kensington send them. They are heard before all others;
// the letters of the faults stay what they are.

import { useScene } from '../../session/scene-store.ts';
import type { Live } from '../../session/live.ts';
import { useViewer } from '../../session/viewer-store.ts';
import { optionKeys } from '../../player/sayings.ts';
import {
  back,
  choose,
  endTalk,
  fullScreen,
  onward,
  toggleBlack,
  toggleSpot,
  useTalk,
} from '../../player/talk.ts';

type Act = (live: Live) => void;

/** By the key, as the remotes call what it does. */
const KEYS: Readonly<Record<string, Act>> = {
  PageDown: onward,
  ArrowRight: onward,
  PageUp: back,
  ArrowLeft: back,
  // "Start the slides": they run, and stay where they are.
  F5: fullScreen,
  Escape: endTalk,
  '.': toggleBlack,
  b: toggleBlack,
  B: toggleBlack,
  z: toggleSpot,
  Z: toggleSpot,
};

function actOf(key: string): Act | null {
  const { scene, asking, steps } = useScene.getState();
  const ask = asking ? (scene?.script[steps.length]?.ask ?? null) : null;
  const option = ask?.options[optionKeys(ask).indexOf(key)];
  if (option !== undefined) return () => choose(option.id);
  // In the plain cluster it runs or stops time.
  if (key === ' ') return scene === null ? null : onward;
  return KEYS[key] ?? null;
}

/** Listens until the answer is called. */
export function listenInTalk(live: Live): () => void {
  const onKey = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const { helpOpen, tool } = useViewer.getState();
    // A dialog or a tool in hand is put away first.
    if (helpOpen || (event.key === 'Escape' && tool !== null)) return;
    const { black } = useTalk.getState();
    const act = black ? (event.key === 'Escape' ? endTalk : toggleBlack) : actOf(event.key);
    const isButton = event.target instanceof Element && event.target.closest('button') !== null;
    if (act === null || (isButton && event.key === ' ')) return;
    event.preventDefault();
    event.stopPropagation();
    act(live);
  };
  addEventListener('keydown', onKey, { capture: true });
  return () => removeEventListener('keydown', onKey, { capture: true });
}
