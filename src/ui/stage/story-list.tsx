// The explanations of the last minutes, newest first. A click on one leads to its moment.

import { clock } from '../../projections/state/format.ts';
import { useLive, useLooking } from '../session/live.ts';
import { leadTo, useStory } from './story.ts';
import './story.css';

export function StoryList() {
  const live = useLive();
  const told = useStory((story) => story.told);
  const looking = useLooking();
  const shown = looking === null ? undefined : told.find(({ at }) => at <= looking.at);
  return (
    <section className="story" aria-label="What happened">
      <h2 className="panel-heading">What happened</h2>
      <ol aria-label="Newest first">
        {told.map((each, i) => (
          <li key={`${each.at} ${each.what}`}>
            <button
              type="button"
              aria-current={each === shown || undefined}
              onClick={() => leadTo(live, each.at)}
            >
              <time>{clock(each.at)}&nbsp;s</time>
              {/* What goes on from there does not say it again. */}
              {(each.then === null || told[i + 1]?.what !== each.what) && (
                <strong>{each.what}</strong>
              )}
              {each.then !== null && <span>{each.then}</span>}
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
