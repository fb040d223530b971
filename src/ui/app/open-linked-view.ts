// Shows what the sender of a link had on the screen, once its run or lesson has opened. `actions/screen-link.ts` makes
// such links. A part that the run does not contain is left out, and a notice says so.

import { t } from '../../language/translate.ts';
import { lineKey, lineText, type ListLine } from '../../projections/topics/wording/line.ts';
import { openWhy } from '../actions/open-why.ts';
import { showLinkedPicture } from '../actions/lesson/show-linked-picture.ts';
import { comparisonLine } from '../actions/table/picture-actions.ts';
import { runLine } from '../actions/tools.ts';
import { wallClock } from '../clock/wall-clock.ts';
import { isCurrent, useNavigation } from '../navigation/navigate.ts';
import type { LinkedView } from '../navigation/route.ts';
import type { Live } from '../state/cluster/live.ts';
import { transferNamed } from '../state/selection/compare-store.ts';
import { isSelection, targetNamed } from '../state/selection/subject-names.ts';
import { select, showAnswer, type Selection } from '../state/selection/viewer-store.ts';
import type { WhyTarget } from '../state/selection/why-store.ts';
import { requestFocus } from '../state/view/view-focus.ts';
import { recordWords } from '../views/messages/messages-options.ts';

function isLineOf(line: ListLine, selection: Selection): boolean {
  if (selection.type === 'entry') return line.index === selection.index;
  if (selection.type === 'node') return line.nodes[0] === selection.node;
  return selection.type === 'event' && lineKey(line) === selection.key;
}

/** The words under which a record was chosen, in the list of events or in the Messages view. */
function wordsOf(live: Live, n: number, selection: Selection): string | undefined {
  const line = live.source.lines.find((each) => each.n === n && isLineOf(each, selection));
  return line === undefined ? recordWords(live, n) : lineText(line);
}

function find(live: Live, name: string | undefined): WhyTarget | null {
  if (name === undefined) return null;
  const target = targetNamed(name, live.source.live, (n, chosen) => wordsOf(live, n, chosen));
  if (target === null)
    showAnswer(
      t('The link points to `{name}`, which this run does not have.', { name: name.slice(0, 40) }),
      true,
    );
  return target;
}

export async function openLinkedView(live: Live, linked: LinkedView): Promise<void> {
  const { visit } = useNavigation.getState();
  // Make a round trip to the cluster first, so that all of its records have arrived.
  await live.session.run('hash');
  if (!isCurrent(visit)) return;
  showLinkedPicture(live, linked);
  const transfer = transferNamed(linked.focus ?? '');
  if (transfer !== null) await runLine(live.session, comparisonLine(transfer));
  if (!isCurrent(visit)) return;
  const question = find(live, linked.why);
  if (question !== null) openWhy(live, question, (linked.whyStep ?? 0) - 1);
  const selection = find(live, linked.select);
  if (selection !== null && isSelection(selection)) select(selection);
  // The view's choice comes last, because a view forgets it when Why moves to another moment.
  live.source.lookBack.frame(wallClock.now());
  requestFocus(linked.focus);
}
