// The error of a part of the conductor's code that did not arrive.

import { t } from '../../language/translate.ts';

export const laterPart = <Module>(loading: Promise<Module>): Promise<Module> =>
  loading.catch((cause: unknown) => {
    throw new Error(
      t('A part of Loom could not be loaded. Check your network, then reload the page.'),
      { cause },
    );
  });
