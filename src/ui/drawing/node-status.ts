// A node's status, as a picture labels it.

import { t } from '../../language/translate.ts';

export const nodeStatusWord = (status: string): string =>
  t(
    '{status, select, up {up} down {down} paused {paused} destroyed {destroyed} other {{status}}}',
    { status },
  );
