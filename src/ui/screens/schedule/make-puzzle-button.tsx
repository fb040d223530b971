// The button that turns the open schedule into a puzzle. Its dialog is loaded when it is first needed.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { later } from '../../components/later.ts';
import { Loading } from '../../components/loading.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import type { OpenSchedule } from './use-open-schedule.ts';

const PuzzleMaker = later(() => import('../puzzle-maker/puzzle-maker.tsx'), 'PuzzleMaker');

export function MakePuzzleButton({ open }: { readonly open: OpenSchedule }): ReactNode {
  const { phone } = useScreenKind();
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  return (
    <>
      <Button
        look={phone ? 'bare' : 'plain'}
        icon="target"
        aria-label={t('Make a puzzle')}
        onClick={() => setOpen(true)}
      >
        {!phone && t('Make a puzzle')}
      </Button>
      {isOpen && (
        <Loading onClose={close}>
          <PuzzleMaker plan={open.plan} example={open.example} onClose={close} />
        </Loading>
      )}
    </>
  );
}
