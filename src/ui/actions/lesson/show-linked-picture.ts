// Shows the picture that a link describes, in the run or lesson that it has opened. Embeds need no more than this.

import { isBytes } from '../../../base/bytes.ts';
import { viewAt } from '../../../projections/pictures/views/names.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import type { LinkedView } from '../../navigation/route.ts';
import type { Live } from '../../state/cluster/live.ts';
import { setScene, tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { withPins } from '../../state/view/pins.ts';
import { moveHandle } from './scene-moves.ts';

/** Drags the step's handles. A value that a handle does not offer is skipped. */
function dragHandles(moves: readonly string[]): void {
  const offered = tryShown(useScene.getState())?.handles.flatMap(({ name, values }) =>
    values.map((value) => ({ name, value })),
  );
  for (const wanted of moves) {
    const move = offered?.find(({ name, value }) => `${name}:${value}` === wanted);
    if (move !== undefined) moveHandle(move);
  }
}

export function showLinkedPicture({ session, source }: Live, linked: LinkedView): void {
  const { at, region = null, pins = [], shows, moves = [] } = linked;
  const view = linked.view === undefined ? useViewer.getState().view : viewAt(linked.view);
  const keys = pins.filter((key) => key !== '' && isBytes(key));
  const hasPins = keys.length > 0 && useScene.getState().scene === null;
  setViewer({ ...(hasPins && withPins(...keys)), view, region });
  if (shows !== undefined) setScene({ shows });
  dragHandles(moves);
  if (at !== undefined) {
    session.stop();
    source.lookBack.restore(at);
    source.lookBack.frame(wallClock.now());
  }
}
