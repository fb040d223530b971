// Holds the files whose encoding the user has yet to choose. The dialog that asks is `app/encoding-dialog.tsx`.

import { create } from 'zustand';
import type { EncodingPreview } from '../../lab/files/encodings.ts';

export interface EncodingQuestion {
  readonly name: string;
  readonly previews: readonly EncodingPreview[];
  /** Takes the chosen encoding, or null if the user chose none. */
  readonly answer: (encoding: string | null) => void;
}

interface EncodingQuestions {
  /** False in an embed, which has no dialogs. */
  readonly canAsk: boolean;
  readonly waiting: readonly EncodingQuestion[];
}

export const useEncodingQuestions = create<EncodingQuestions>()(() => ({
  canAsk: true,
  waiting: [],
}));
