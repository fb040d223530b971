// Opens a new workbench cluster that runs a student's rule, or replays the run in which that rule failed.

import type { Done } from '../../../browser/protocol/session-types.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import type { RuleReproduction } from '../../../exercises/verdict.ts';
import { writeLink } from '../../../lab/recording/moment-link.ts';
import { t } from '../../../language/translate.ts';
import { askWhy } from '../../actions/open-why.ts';
import { chooseScreen } from '../../actions/cluster-screen.ts';
import { returnOffer, type ReturnOffer } from '../../actions/return-offer.ts';
import type { Live } from '../../state/cluster/live.ts';
import { showNotice } from '../../platform/notices.ts';
import { DESELECTED, setViewer, showStatus } from '../../state/selection/viewer-store.ts';
import { closeSheet, showSide } from '../../state/selection/panels.ts';
import { asActor } from '../../state/lesson/staged-commands.ts';

const PLAN = { stores: 3, clients: 2, seed: 3, settings: {} };

/** Switches from the exercise to the cluster, or reports why that failed. */
function enter(done: Done, { warning }: ReturnOffer): boolean {
  if (!done.ok) {
    showStatus('rule', done.reason, true);
    return false;
  }
  chooseScreen('bench');
  setViewer({ ...DESELECTED, region: null });
  closeSheet();
  if (warning !== null) showNotice(warning);
  else showStatus('rule', t('This is a new cluster. Yours is under All clusters.'));
  return true;
}

export async function runLive({ session }: Live, { rule }: Exercise, text: string): Promise<void> {
  const offer = await returnOffer(session);
  const created = await session.clusters.create({ name: t('Your rule'), ...PLAN });
  if (!enter(created.ok ? await session.give({ type: 'write-rule', rule, text }) : created, offer))
    return;
  showSide('rules');
  session.play();
}

/** Opens the failing run at its end, and explains why the student's rule gave the wrong answer. */
export async function explainReproduction(
  live: Live,
  { recording, hash, decision }: RuleReproduction,
): Promise<void> {
  const link = writeLink({ recording, hash, build: __BUILD_ID__ });
  const { session } = live;
  const offer = await returnOffer(session);
  const opened = link.ok
    ? await asActor(session, 'referee', () => session.openLink(link.fragment))
    : link;
  if (!enter(opened, offer) || decision === null) return;
  // Wait for a round trip to the cluster, to make sure that the page has received all of its records.
  await session.run('hash');
  askWhy(live, { type: 'event', key: `${decision.seq}` });
}
