// The three phases of a merge: as a list beside the picture, and as lanes of time below it. A click on a phase goes back
// to where it began.

import { clock } from '../../../projections/state/format.ts';
import type { MergePhase } from '../../../projections/pd/merge-words.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { leadTo } from '../../actions/lead-to.ts';
import { useLive, useLiveModel, useModel } from '../../world/live.ts';
import { mergeLanes, type MergeLanes as Lanes } from './merge-model.ts';

export function MergePhases({ phases }: { readonly phases: readonly MergePhase[] }) {
  const live = useLive();
  return (
    <ol className="merge-phases" aria-label="Phases of the merge">
      {phases.map(({ name, command, says, state, progress, from }, i) => (
        <li key={name} data-state={state} aria-current={state === 'now' ? 'step' : undefined}>
          <button type="button" disabled={from === null} onClick={() => leadTo(live, from ?? 0)}>
            <i aria-hidden="true">{i + 1}</i>
            <strong>
              {name} {command !== null && <code>{command}</code>}
            </strong>
            <b>{progress}</b>
            <span>{says}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

/** The lanes move in steps of this length, so that they are not rendered in every frame. */
const GRAIN: Micros = 10_000;
const coarse = (now: Micros): Micros => Math.ceil(now / GRAIN) * GRAIN;

/** `brief`: only the lane of the phases. */
export function MergeLanes({ brief }: { readonly brief: boolean }) {
  const live = useLive();
  const model = useLiveModel((world) => mergeLanes(world, coarse(world.at)), []);
  const shownAt = useModel((_, now) => coarse(now), []);
  if (model === null)
    return (
      <section className="merge-lanes" aria-label="The merge over time">
        <p>The phases of the merge will appear here.</p>
      </section>
    );
  return (
    <section className="merge-lanes" aria-label="The merge over time">
      <p>
        {brief && model.ordered ? model.ordered : `Click a phase to see it again. ${model.ordered}`}
      </p>
      {model.lanes.slice(0, brief ? 1 : 3).map(({ name, stretches }, lane) => (
        <div key={name} className="merge-lane">
          <span>{name}</span>
          <div>
            {stretches.map(({ words, from, to, look }) => {
              const shared = { 'data-look': look, title: words, style: spanOf(model, from, to) };
              return lane === 0 ? (
                <button key={from} type="button" {...shared} onClick={() => leadTo(live, from)}>
                  {words}
                </button>
              ) : (
                <span key={`${look} ${from}`} {...shared}>
                  {words}
                </span>
              );
            })}
            {shownAt <= model.to && <i style={spanOf(model, shownAt, shownAt)} />}
          </div>
        </div>
      ))}
      <p className="merge-times" aria-hidden="true">
        {[0, 0.5, 1].map((part) => (
          <span key={part}>{clock(model.from + part * (model.to - model.from))} s</span>
        ))}
      </p>
    </section>
  );
}

function spanOf({ from: start, to: end }: Lanes, from: Micros, to: Micros) {
  const percent = (length: Micros) => `${(100 * Math.max(0, length)) / (end - start)}%`;
  return { left: percent(from - start), width: percent(to - Math.max(from, start)) };
}
