// Tests Help's Back button.

import { expect, test } from 'vitest';
import { goBack, goTo, noteScroll, useReader } from './reader-store.ts';

test('Back returns to where the reader had scrolled', () => {
  goTo('workbench');
  noteScroll(640);
  goTo('views');
  expect(useReader.getState().visit).toMatchObject({ place: 'views', scrollTop: null });
  goBack();
  expect(useReader.getState().visit).toMatchObject({ place: 'workbench', scrollTop: 640 });
});
