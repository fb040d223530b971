// The props that the main picture area and printed handouts pass to every view.

import type { ViewName } from '../../projections/pictures/views/names.ts';
import type { HandoutQuestion } from '../../scenes/handout.ts';
import type { Scene } from '../../scenes/scene-format.ts';

export interface ViewProps {
  readonly name: ViewName;
  /** The size is in the drawing's own units. */
  readonly width: number;
  readonly height: number;
  /** Pixels per drawing unit. */
  readonly scale: number;
  readonly phone: boolean;
  /** Whether the view is shown in presentation mode, beside the slide's text. */
  readonly isPresented?: boolean;
}

/** The props of a view's text-only form, which describes the cluster at one of a lesson's questions. */
export interface TextProps {
  readonly question: HandoutQuestion;
  readonly scene: Scene;
}
