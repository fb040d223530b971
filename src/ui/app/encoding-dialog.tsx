// Asks which encoding a file has, by showing how its names and words read in each one.

import type { ReactNode } from 'react';
import { t } from '../../language/translate.ts';
import { Button } from '../components/button.tsx';
import { Modal } from '../components/modal.tsx';
import type { EncodingQuestion } from '../platform/encoding-questions.ts';

export const EncodingDialog = ({ name, previews, answer }: EncodingQuestion): ReactNode => (
  <Modal
    title={t('Which of these looks right?')}
    about={t('{name} is not UTF-8, and does not say which encoding it has.', { name })}
    onClose={() => answer(null)}
  >
    <div className="encoding-choices">
      {previews.map(({ encoding, label, sample }) => (
        <button key={encoding} className="encoding-choice" onClick={() => answer(encoding)}>
          <span className="encoding-label">{label}</span> <bdi>{sample}</bdi>
        </button>
      ))}
    </div>
    <div className="dialog-actions">
      <Button onClick={() => answer(null)}>{t('None of these')}</Button>
    </div>
  </Modal>
);
