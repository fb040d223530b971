// Earlier revisions of built-in challenges, oldest first. Nobody plays them any more, but hand-ins that were made with them
// are still graded by them. Before changing what decides a challenge's grade, copy the challenge here as it is:
// revisions.test.ts fails if a revision that was released is gone.

import type { SceneSource } from '../../lab/scene-format.ts';

export const RETIRED: readonly SceneSource[] = [];
