// Opens the Odds page (“When was it decided?”) for the current run. The URL contains the run if it fits.

import type { Session } from '../../browser/protocol/session-types.ts';
import type { Actor } from '../../projections/topics/wording/perspective.ts';
import type { Recording } from '../../sim/recording.ts';
import { isCurrent, navigate, useNavigation, type Navigation } from '../navigation/navigate.ts';
import { reportFailure, showStatus } from '../state/selection/viewer-store.ts';
import { isCaseOpen, useScene, type SceneState } from '../state/lesson/scene-store.ts';
import { perspectiveAt } from '../state/lesson/scene-perspective.ts';

export interface OddsRun {
  readonly recording: Recording;
  readonly hash: string;
  /** The actor who issued the run's last kill, whom the headline may mention. */
  readonly actor: Actor;
  /** The screen that the page was opened from, or null if it was opened by a link. */
  readonly from: Navigation | null;
}

let openedRun: { readonly visit: string; readonly run: OddsRun } | null = null;

export const oddsRunFor = (visit: string): OddsRun | null =>
  openedRun?.visit === visit ? openedRun.run : null;

/** Whether the Odds page may open. Its chart lists the commands, which would reveal the answer to an unsolved case study. */
export const canAskOdds = (scene: SceneState): boolean => !isCaseOpen(scene);

async function open(session: Session, outcome: string | undefined): Promise<void> {
  const from = useNavigation.getState();
  const scene = useScene.getState();
  // Pause the user's own cluster, which would keep running behind the chart. Lessons pause by themselves.
  if (scene.live === null) session.stop();
  const [text, { readRecording }, { writeLink }] = await Promise.all([
    session.exportRecording(),
    import('../../lab/recording/recording-format.ts'),
    import('../../lab/recording/moment-link.ts'),
  ]);
  if (!isCurrent(from.visit)) return;
  const read = readRecording(text);
  if (!read.ok) return showStatus('odds', read.reason, true);
  const { recording } = read;
  const hash = read.hash ?? '';
  const link = writeLink({ recording, hash, build: __BUILD_ID__ });
  const kill = recording.commands.findLast(({ command }) => command.type === 'kill');
  const { actor } = perspectiveAt(scene, kill?.at ?? Infinity);
  navigate({ screen: 'odds', outcome, link: link.ok ? link.fragment : undefined });
  openedRun = { visit: useNavigation.getState().visit, run: { recording, hash, actor, from } };
}

/** Opens the Odds page. `outcome` defaults to the most severe one in the run. */
export const openOdds = (session: Session, outcome?: string): void =>
  void open(session, outcome).catch(reportFailure);
