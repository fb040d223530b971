// The activity, titled "What happened", newest first. A click on a line leads to its moment.

import { clock } from '../../projections/state/format.ts';
import { activityLines } from '../../projections/events/activity-words.ts';
import { useLive, useLiveModel, useLooking } from '../world/live.ts';
import { leadTo } from '../actions/lead-to.ts';
import { useScene } from '../world/scene-store.ts';
import { voiceAt } from '../world/scene-voice.ts';
import { useBrokenInvariants } from './use-violations.ts';

/** `brief`: without the explanations, for where "Now" gives them. */
export function ActivityList({ brief = false }: { readonly brief?: boolean }) {
  const live = useLive();
  const broken = useBrokenInvariants();
  const scene = useScene();
  const lines = useLiveModel(
    (world) => activityLines(world, broken, (at) => voiceAt(scene, at)),
    [broken, scene],
  );
  const looking = useLooking();
  const shown = looking === null ? undefined : lines.find(({ at }) => at <= looking.at);
  return (
    <section className="activity" aria-label="What happened">
      <h2 className="panel-heading">What happened</h2>
      {lines.length === 0 && <p className="panel-empty">Nothing yet.</p>}
      <ol aria-label="Newest first">
        {lines.map((line, i) => (
          <li key={lines.length - i}>
            <button
              type="button"
              aria-current={line === shown || undefined}
              onClick={() => leadTo(live, line.at)}
            >
              <time>{clock(line.at)}</time>
              <span>
                {line.text}
                {!brief && line.why !== null && <small> {line.why}</small>}
              </span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
