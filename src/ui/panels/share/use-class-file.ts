// The state of a button that saves a file for a class, which takes a moment.

import { useState } from 'react';
import type { ClassContent } from '../../../grading/class-file.ts';
import { t } from '../../../language/translate.ts';

interface ClassFileSaving {
  /** What is happening, or what came of it. It is empty at first. */
  readonly said: string;
  /** It does nothing while a file is being packed. */
  readonly save: (content: ClassContent, stem: string) => void;
}

export function useClassFile(): ClassFileSaving {
  const [isPacking, setPacking] = useState(false);
  const [outcome, setOutcome] = useState('');
  const pack = async (content: ClassContent, stem: string): Promise<void> => {
    setPacking(true);
    try {
      const { saveForClass } = await import('../../actions/save-for-class.ts');
      setOutcome(await saveForClass(content, stem));
    } finally {
      setPacking(false);
    }
  };
  return {
    said: isPacking ? t('Packing Loom into one file.') : outcome,
    save: (content, stem) => void (isPacking || pack(content, stem)),
  };
}
