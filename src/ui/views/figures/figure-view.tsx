// Renders a figure (a lesson's explanatory diagram), in the main view or in presentation mode: its drawing, its draggable
// controls, its summary line, and its text version for screen readers.

import {
  useEffect,
  useLayoutEffect,
  useMemo,
  type ComponentType,
  type SyntheticEvent,
} from 'react';
import type {
  FigureDef,
  FigureOptions,
  Hue,
} from '../../../projections/pictures/figures/kit/figure.ts';
import { figureRequestOf, figureStepFor, shownParts } from '../../../scenes/scene-picture.ts';
import {
  figureOf,
  resolveView,
  type FigureName,
} from '../../../projections/pictures/views/names.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { PictureFrame, ScrollArea } from '../../drawing/picture-frame.tsx';
import { VerdictLine } from '../../drawing/verdict-line.tsx';
import { expectHandle, prepareHandles } from '../../actions/lesson/scene-moves.ts';
import { useMarks } from '../../state/selection/marks-store.ts';
import {
  isPremisePlaying,
  isQuestionOpen,
  pictureShown,
  stepShown,
  useScene,
} from '../../state/lesson/scene-store.ts';
import { useRegionShown } from '../../state/view/regions-shown.ts';
import type { ViewProps } from '../../drawing/view-props.ts';
import type { DrawingProps } from './kit/drawing.ts';
import { Track, TRACK } from './kit/track.tsx';
import { figureHandlesOf, useFacts } from './use-figure.ts';
import { demoViewOf, useViewer } from '../../state/selection/viewer-store.ts';

/** Below this width a figure uses its narrow layout. */
const WIDE = 700;
/** Below this width a figure scrolls sideways. */
const NARROWEST = 340;
const WIDEST = 1100;

interface FigureViewProps extends ViewProps {
  readonly name: FigureName;
  readonly figure: FigureDef;
  readonly Drawing: ComponentType<DrawingProps<never>>;
}

export function useFigureOptions(name: FigureName): FigureOptions {
  const state = useScene();
  const region = useRegionShown();
  const { phone } = useScreenKind();
  const { scene, steps, world } = state;
  const isStepFigure = scene !== null && figureOf(pictureShown(state)) === name;
  const demo = useViewer(demoViewOf);
  const step = scene === null ? undefined : figureStepFor(scene, stepShown(state));
  const highlight = (world?.step ?? steps.at(-1))?.highlight;
  return useMemo(
    () => ({
      ...figureRequestOf(
        resolveView(demo).parts ?? (isStepFigure ? shownParts(scene, step) : []),
        highlight ?? [],
        region,
      ),
      isUnscripted: !isStepFigure,
      // Only a phone keeps the headline's second sentence while a figure is open.
      standsAlone: scene === null && !phone,
    }),
    [demo, isStepFigure, scene, step, highlight, region, phone],
  );
}

/** Publishes the colors of the figure's marks, so that the lesson's text can highlight its words to match. */
function useHues(figure: FigureDef, facts: unknown): void {
  const marks = Object.entries(figure.marks).map(([mark, { hue }]) => [`mark:${mark}`, hue]);
  const hues = JSON.stringify({ ...Object.fromEntries(marks), ...figure.hues?.(facts) });
  useLayoutEffect(() => {
    useMarks.setState({ hues: JSON.parse(hues) as Record<string, Hue> });
    return () => useMarks.setState({ hues: {} });
  }, [hues]);
}

/** Creates a figure's view. Each drawing passes its own `FigureDef`, so that a page downloads only the figures it shows. */
export const figureView =
  (name: FigureName, figure: FigureDef, Drawing: FigureViewProps['Drawing']) =>
  (props: ViewProps) => <FigureView {...props} name={name} figure={figure} Drawing={Drawing} />;

function FigureView({ Drawing, figure, ...view }: FigureViewProps) {
  const { name, width, height } = view;
  const state = useScene();
  const options = useFigureOptions(name);
  const facts = useFacts(figure, options);
  useHues(figure, facts);
  const isSecret = isQuestionOpen(state);
  const handles = figureOf(pictureShown(state)) === name ? figureHandlesOf(state) : [];
  useEffect(prepareHandles, [handles.length, state.steps]);
  const prepare = ({ target }: SyntheticEvent): void => {
    const handleName = (target as Element).closest('[data-handle]')?.getAttribute('data-handle');
    expectHandle(handleName ?? handles[0]?.name ?? '');
  };
  const tracks = handles.filter(({ place }) => place === null);
  const narrow = width < WIDE;
  const margin = narrow ? 10 : 36;
  const top = narrow ? 6 : 20;
  const verdictHeight = narrow ? 46 : 60;
  const space = {
    width: Math.max(NARROWEST, Math.min(WIDEST, Math.floor(width - 2 * margin))),
    height: Math.floor(height - top - verdictHeight - tracks.length * TRACK),
  };
  const showsHighlight = state.phase !== 'running' && !state.touched;
  const refusal = state.refused && {
    parts: [{ text: state.refused, tone: 'strong' as const }],
    hues: ['fault' as const],
  };
  return (
    <PictureFrame
      view={view}
      className="figure"
      aria-label={figure.title()}
      aria-busy={state.moves !== state.drawnMoves}
      onPointerOver={prepare}
      onFocus={prepare}
      data-narrow={narrow || undefined}
      style={{ gridTemplateRows: `minmax(0, 1fr) auto ${verdictHeight}px` }}
    >
      <ScrollArea style={{ paddingTop: top }} aria-label={figure.title()}>
        <Drawing
          facts={facts as never}
          space={space}
          narrow={narrow}
          isMarked={(ref) => showsHighlight && options.highlight.includes(ref)}
          isSecret={isSecret}
          handles={handles.filter(({ place }) => place !== null)}
        />
        <ul className="unseen">
          {figure.text(facts, isSecret).map((line, i) => (
            <li key={i}>{line}</li>
          ))}
        </ul>
      </ScrollArea>
      <div>
        {tracks.map((handle) => (
          <Track key={handle.name} control={handle} width={space.width} narrow={narrow} />
        ))}
      </div>
      <figcaption aria-live={handles.length > 0 ? 'polite' : 'off'}>
        <VerdictLine
          verdict={isSecret || isPremisePlaying(state) ? null : refusal || figure.verdict(facts)}
        />
      </figcaption>
    </PictureFrame>
  );
}
