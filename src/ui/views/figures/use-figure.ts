// Hooks that compute a figure's data (its facts) for the displayed time, and the handles that the lesson step offers.

import { useMemo, useState } from 'react';
import type { FigureDef, FigureOptions } from '../../../projections/pictures/figures/kit/figure.ts';
import { isDrawnFrom, type FigureRun } from '../../../projections/pictures/figures/kit/run.ts';
import type { World } from '../../../projections/state/world.ts';
import { forkOf } from '../../../scenes/scene-try.ts';
import { sceneTextRenderer } from '../../../scenes/scene-words.ts';
import { hasLabelList } from '../../../scenes/scene-texts.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { moveHandle } from '../../actions/lesson/scene-moves.ts';
import { useIsPast, useLive, useStageModel, type Live } from '../../state/cluster/live.ts';
import { tryShown, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import type { HandleRef } from './kit/drawing.ts';

/** Creates a function that returns the records that figures need, up to a given world. It reads each record once. */
function journalReader({ session, source }: Live): (world: World) => readonly JournalRecord[] {
  let history = -1;
  let nextRecord = 0;
  let records: JournalRecord[] = [];
  return (world) => {
    const kept = session.kept();
    const first = kept[0]?.n ?? 0;
    if (history !== source.history) {
      history = source.history;
      nextRecord = 0;
      records = [];
    }
    for (const record of kept.slice(Math.max(0, nextRecord - first)))
      if (isDrawnFrom(record)) records.push(record);
    nextRecord = first + kept.length;
    if ((records[0]?.n ?? first) < first) records = records.filter(({ n }) => n >= first);
    return records.slice(0, records.findLastIndex(({ n }) => n < world.records) + 1);
  };
}

/** Returns the trial run produced by dragging a handle, if it should be drawn instead of the live cluster. */
export function useTriedRun(): FigureRun | undefined {
  const isPast = useIsPast();
  return useScene(({ tried, touched }) => (touched || isPast ? undefined : tried?.run));
}

export function useFacts(figure: FigureDef, options: FigureOptions): unknown {
  const live = useLive();
  const records = useMemo(() => journalReader(live), [live]);
  const liveFacts = useStageModel(
    (world, now) => figure.facts({ world, records: records(world), now }, options),
    [figure, records, options],
  );
  const run = useTriedRun();
  const tried = useMemo(() => run && figure.facts(run, options), [figure, run, options]);
  // Keep the previous data while the lesson replays from its start.
  const isLoading = useScene(({ scene, phase }) => scene !== null && phase === 'coming');
  const facts = tried ?? liveFacts;
  const [last, setLast] = useState({ figure, facts });
  if (isLoading && last.figure === figure) return last.facts;
  if (last.figure !== figure || last.facts !== facts) setLast({ figure, facts });
  return facts;
}

export function figureHandlesOf(state: SceneState): HandleRef[] {
  const { scene, steps, moves } = state;
  const tried = tryShown(state);
  if (scene === null || tried === null) return [];
  const fork = Math.round((steps[forkOf(scene, steps.length - 1) - 1]?.at ?? 0) * 1000);
  return tried.handles.map(({ name, on, values, start, label }) => {
    const [place = null, of = null] = on?.split(':') ?? [];
    return {
      name,
      place,
      of,
      values,
      value: moves.findLast((move) => move.name === name)?.value ?? start ?? null,
      fork,
      label: (value) =>
        sceneTextRenderer(scene, { ...steps.at(-1)?.bound, [name]: value })(
          hasLabelList(label) ? (label[values.indexOf(value)] ?? '') : label,
        ),
      move: (value) => moveHandle({ name, value }),
    };
  });
}
