// The picture of a lesson or a challenge, with its marks and the place for its verdict.

import type { ReactNode } from 'react';
import { later } from '../../components/later.ts';
import { SceneMarks } from '../../views/highlights/scene-marks.tsx';
import { WithVerdict } from './with-verdict.tsx';

const ProgramStage = later(() => import('../../views/calls/program-stage.tsx'), 'ProgramStage');
// Untranslated: This is the name of an export.
const Stage = later(() => import('../../views/stage.tsx'), 'Stage');

export const ProgramPicture = ({ parts }: { readonly parts: ReactNode }): ReactNode => (
  <>
    <SceneMarks />
    <WithVerdict>
      <ProgramStage parts={parts} />
    </WithVerdict>
  </>
);

export const ScenePicture = ({ phone }: { readonly phone: boolean }): ReactNode => (
  <WithVerdict>
    <Stage phone={phone} />
  </WithVerdict>
);
