// What happened, newest first. A click on a line leads to its moment.

import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import { activityLines } from '../../../projections/explanations/events/activity-words.ts';
import { unbroken } from '../../drawing/words.ts';
import { useLive, useLiveModel, useLooking } from '../../state/cluster/live.ts';
import { leadTo } from '../../actions/lead-to.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { voiceAt } from '../../state/lesson/scene-voice.ts';
import { useBrokenInvariants } from '../../state/view/use-violations.ts';

/** The list with its heading, beside a lesson or the first screen. */
export const ActivityList = () => (
  <section aria-label={t('What happened')}>
    <h2 className="panel-heading">{t('What happened')}</h2>
    <ActivityLines />
  </section>
);

/** With `most`, only the newest lines are shown, each on one line and without its explanation. */
export function ActivityLines({ most }: { readonly most?: number }) {
  const live = useLive();
  const broken = useBrokenInvariants();
  const scene = useScene();
  const lines = useLiveModel(
    (world) => activityLines(world, broken, (at) => voiceAt(scene, at)).slice(0, most),
    [broken, scene, most],
  );
  const looking = useLooking();
  const isBrief = most !== undefined;
  const shown = looking === null ? undefined : lines.find(({ at }) => at <= looking.at);
  if (lines.length === 0)
    return <p className="activity panel-empty">{t('Nothing has happened yet.')}</p>;
  return (
    <ol className="activity" aria-label={t('Newest first')} data-brief={isBrief}>
      {lines.map((line, i) => (
        <li key={lines.length - i}>
          <button
            type="button"
            aria-current={line === shown || undefined}
            title={isBrief ? line.text : undefined}
            onClick={() => leadTo(live, line.at)}
          >
            <time>{shortClock(line.at)}</time>
            <span className={isBrief ? 'ellipsis' : undefined}>
              {unbroken(line.text)}
              {!isBrief && line.why !== null && <small> {line.why}</small>}
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
