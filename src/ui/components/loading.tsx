// Holds the place of a part whose code has not arrived. Nobody sees it, but demos and page tests wait until it is gone.

import { Suspense, type PropsWithChildren, type ReactNode } from 'react';

export const Loading = ({ children }: PropsWithChildren): ReactNode => (
  <Suspense fallback={<span hidden data-loading />}>{children}</Suspense>
);
