// Tracks the progress of packing Loom into a single file for a class.

import { useState } from 'react';
import type { ClassContent } from '../../../grading/class-file.ts';
import { t } from '../../../language/translate.ts';

interface ClassFileSaving {
  /** The progress or result message, initially empty. */
  readonly status: string;
  /** Packs and downloads the file, unless packing is already under way. */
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
    status: isPacking ? t('Packing Loom into one file.') : outcome,
    save: (content, stem) => void (isPacking || pack(content, stem)),
  };
}
