// What the stage and a handout give to every view.

import type { ViewName } from '../../projections/pictures/views/names.ts';
import type { HandoutQuestion } from '../../scenes/handout.ts';
import type { Scene } from '../../scenes/scene-format.ts';

export interface ViewProps {
  readonly name: ViewName;
  /** The size is in the drawing's own units. */
  readonly width: number;
  readonly height: number;
  /** The pixels of one unit. */
  readonly scale: number;
  readonly phone: boolean;
  /** Present draws the view beside its words, for a projector. */
  readonly isPresented?: boolean;
}

/** A view's text form describes the cluster at one question of a lesson. */
export interface TextProps {
  readonly question: HandoutQuestion;
  readonly scene: Scene;
}
