// The first screen's headline. It needs no `World`, so the build can write it into the HTML before the narrator loads.

import { t } from '../../../language/translate.ts';
import { capital, counted } from '../../state/format.ts';

export const sameDataHeadline = (count: number): string =>
  t(
    '{count, plural, one {One computer keeps all the data.} other {{number} computers keep the same data.}}',
    { count, number: capital(counted(count)) },
  );
