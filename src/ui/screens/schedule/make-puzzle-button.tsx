// The button that turns the open schedule into a puzzle. Its dialog is loaded when it is first needed.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { lazily } from '../../components/lazy-component.ts';
import { Loading } from '../../components/loading.tsx';
import { TopButton } from '../../components/top-button.tsx';
import type { OpenSchedule } from './use-open-schedule.ts';

const PuzzleMaker = lazily(() => import('../puzzle-maker/puzzle-maker.tsx'), 'PuzzleMaker');

export function MakePuzzleButton({ open }: { readonly open: OpenSchedule }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  return (
    <>
      <TopButton icon="target" words={t('Make a puzzle')} onClick={() => setOpen(true)} />
      {isOpen && (
        <Loading onClose={close}>
          <PuzzleMaker plan={open.plan} example={open.example} onClose={close} />
        </Loading>
      )}
    </>
  );
}
