// Lets a Playwright demo script switch views and step through a lesson without visible clicks.
// Untranslated file: only programs see these messages.

import { bytesOf, type Bytes } from '../../../base/bytes.ts';
import type { Remote, RemoteSceneStatus } from '../../../browser/protocol/remote.ts';
import { heldLocks } from '../../../projections/topics/transactions/transaction.ts';
import type { World } from '../../../projections/state/world.ts';
import { failureWords } from '../../../scenes/scene-run.ts';
import { sceneText } from '../../../scenes/scene-words.ts';
import { isPlain } from '../../../tikv/client/request.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import {
  isLarge,
  resolveView,
  viewRowOf,
  type DemoView,
} from '../../../projections/pictures/views/names.ts';
import { replaceRoute, routeNow, setMode } from '../../navigation/navigate.ts';
import { routeKindOf } from '../../navigation/route.ts';
import { forward } from '../../actions/lesson/presentation-steps.ts';
import type { Live } from '../../state/cluster/live.ts';
import { PINS_MAX } from '../../state/view/pins.ts';
import { pictureShown, setScene, useScene } from '../../state/lesson/scene-store.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { hasCalls } from '../../state/cluster/program.ts';
import { noticesNow } from '../../platform/notices.ts';
import { conductorOf, drawFrame } from './frames.ts';
import { clickTarget, point } from './pointing.ts';
import {
  isInSchedule,
  planMove,
  scheduleHash,
  schedulePlace,
  setSchedule,
} from './schedule-remote.ts';
import { stepScheduleSlide } from '../../screens/schedule/slide-steps.ts';
import { isStoryOpening, useDemoStage } from '../../screens/present/demo-stage.ts';
import * as time from './scripted-time.ts';
import { settled } from '../../state/settled.ts';

const STARTING: RemoteSceneStatus = { done: 0, steps: 0, busy: true, asking: false, failure: null };

/** Checks whether a lesson is open, or its worker is still starting. */
const isInScene = (): boolean =>
  routeKindOf(routeNow()) === 'scene' || useScene.getState().scene !== null;

let stopFollowing: (() => void) | null = null;

export function remoteOf(ownCluster: Live): Remote {
  const live = useScene.getState().live ?? ownCluster;
  return {
    enterStage(hasBand) {
      useDemoStage.setState({ isOn: true, hasBand });
      return settled();
    },
    async markAsSetup(isOn) {
      // Let a click's commands arrive first, because a button may still be loading its code.
      await settled();
      await conductorOf(live).call.markAsSetup(isOn);
    },
    async view(view, keys) {
      const problem = showView(ownCluster, view, keys.map(bytesOf));
      await settled();
      return problem;
    },
    present(isOn) {
      setMode({ present: isOn });
      return settled();
    },
    scene: () => (isInSchedule() ? schedulePlace() : sceneStatus()),
    onward: () => (isInSchedule() ? void stepScheduleSlide('next') : forward(live)),
    refusal: () => refusalOf(live),
    headline: (headline) => setScene({ headline }),
    evaluate: conductorOf(live).call.evaluate,
    point: (entities) => point(live, entities),
    selector: (entity) => clickTarget(live, entity),
    schedule: setSchedule,
    planMove,
    scheduleHash,
    begin: () => time.begin(live),
    aim: (condition, within) => time.aim(live, condition, within),
    advance: (share) => time.advance(live, share),
    hurry: () => time.hurry(live),
    outcome: time.outcome,
    settle: settled,
    drawFrame,
  };
}

function refusalOf({ session }: Live): string | null {
  const link = session.state().notices.find((notice) => notice.kind === 'link-refused');
  const file = noticesNow().find(({ topic, tone }) => topic === 'file' && tone === 'fault');
  return link?.reason ?? file?.text ?? null;
}

function showView(live: Live, name: DemoView, keys: readonly Bytes[]): string | null {
  const { view, pins, isPlain, topic } = resolveView(name);
  const needsKeys = pins === 'given';
  if (!needsKeys && keys.length > 0) return `The view ${name} takes no keys.`;
  if (needsKeys && isInScene()) return 'A scene chooses its own keys, with `accounts`.';
  if (needsKeys && (keys.length === 0 || keys.length > PINS_MAX))
    return `The view ${name} needs 1 to ${PINS_MAX} keys, such as view('${name}', 'ann', 'bob').`;
  const scene = useScene.getState();
  const isSceneView = resolveView(pictureShown(scene)).view === view;
  if (viewRowOf(view).needsProgram && !isSceneView && !hasCalls(scene.live ?? live))
    return `The view ${name} needs a program's calls. Run an \`outside\` line first, or open a playground's recording.`;
  stopFollowing?.();
  if (isLarge(name)) setMode({ present: true });
  else if (isInScene()) setMode({ present: false, tools: true });
  else if (routeNow().screen === 'first') replaceRoute({ screen: 'bench' });
  else setMode({ present: false });
  if (pins !== 'in-use') pin(keys);
  // Let the page pick the view if this demo view pins keys, or uses plain cards and has no `topic`.
  const forcedView = pins !== undefined || (isPlain && topic === undefined) ? null : view;
  setViewer({ view: forcedView, demoView: name });
  stopFollowing = pins === 'in-use' ? followTransactions(live) : null;
  return null;
}

const pin = (keys: readonly Bytes[]): void => setViewer({ pinned: [...new Set(keys)].toSorted() });

/** Pins the keys that transactions write or lock, until the script moves on to something else. */
function followTransactions({ session, source }: Live): () => void {
  const alreadyPinned = useViewer.getState().pinned;
  let pinnedKeys: readonly Bytes[] = [];
  return session.onRecords({
    reset: () => undefined,
    records(batch) {
      // `source` subscribed to records before this listener did, so its state already includes this batch.
      const used = keysInUse(source.live);
      const before = pinnedKeys;
      if (used.length === 0 && pinnedKeys.length > 0 && batch.some(isUnrelated)) pinnedKeys = [];
      if (used.some((key) => !pinnedKeys.includes(key)))
        pinnedKeys = [...new Set([...used, ...pinnedKeys])].slice(0, PINS_MAX);
      // Keep any keys that the page pinned itself, such as the bank's.
      if (alreadyPinned.length === 0 && pinnedKeys.join() !== before.join()) pin(pinnedKeys);
    },
  });
}

/** The keys that are locked, or that an open transaction is about to write. */
function keysInUse(world: World): Bytes[] {
  const open = world.transactions.list.filter(({ endedAt }) => endedAt === null);
  const written = open.flatMap(({ buffer }) => buffer.map(([key]) => key));
  return [...new Set([...heldLocks(world).map(({ key }) => key), ...written])].slice(0, PINS_MAX);
}

/** Whether the record is a command that has nothing to do with transactions. */
const isUnrelated = ({ event }: JournalRecord): boolean =>
  event.type === 'command/given' &&
  (event.command.type !== 'request' || isPlain(event.command.request));

function sceneStatus(): RemoteSceneStatus | null {
  const { scene, steps, phase, hasJustEnded, asking, failure } = useScene.getState();
  if (scene === null) return isInScene() ? STARTING : null;
  return {
    done: steps.length,
    steps: scene.script.length,
    busy: hasJustEnded || phase === 'coming' || phase === 'running',
    asking,
    failure: failure === null ? null : failureWords(failure),
    chapters: scene.script.map(({ chapter }) => (chapter ? sceneText(scene, chapter) : null)),
    isOpening: isStoryOpening(useScene.getState()),
  };
}
