// Translates a node's status for the labels in pictures.

import { t } from '../../language/translate.ts';

export const nodeStatusWord = (status: string): string =>
  t(
    '{status, select, up {up} down {down} paused {paused} destroyed {destroyed} other {{status}}}',
    { status },
  );
