// The boundary around a part of the page. If the part cannot be loaded or drawn, only its place says so, with Try again.
// While its code is on the way, the part counts as pending work.

import { Component, Suspense, useEffect, useLayoutEffect, type ReactNode } from 'react';
import { retryDownloads, stall } from '../../browser/protocol/downloads.ts';
import { forgetFailedParts } from './later.ts';
import { PartFailed, type Place } from './part-failed.tsx';
import { beginWork } from '../../browser/protocol/pending-work.ts';

interface Props extends Place {
  readonly children: ReactNode;
  /** What the place shows. If this changes, a failure is forgotten. */
  readonly shows?: unknown;
  /** The boundary around this one waits for the part's code, so that a screen appears in one piece. */
  readonly withScreen?: boolean;
  readonly whileLoading?: ReactNode;
  /** It is drawn in place of the usual message. */
  readonly failed?: (error: unknown) => ReactNode;
}

interface State {
  readonly caught: { readonly error: unknown } | null;
}

const failedPlaces = new Set<Loading>();

/** Parts share their files, so this retries everything that has failed. */
export function tryAgain(): void {
  retryDownloads();
  for (const place of failedPlaces) place.reset();
}

/** The `failed` of a part that nobody asked for, and that the screen can do without. */
export const leaveOut = (): null => null;

function Stall(): null {
  useEffect(() => stall(tryAgain), []);
  return null;
}

/** The `failed` of a part that has no place of its own. */
export const tellInNotice = (): ReactNode => <Stall />;

/** React may keep a fallback for some time after the code has arrived, so counting the import is not enough. */
function Pending({ children }: { readonly children: ReactNode }): ReactNode {
  useLayoutEffect(() => beginWork('part'), []);
  return children;
}

export class Loading extends Component<Props, State> {
  override readonly state: State = { caught: null };

  static getDerivedStateFromError(error: unknown): State {
    return { caught: { error } };
  }

  override componentDidCatch(): void {
    failedPlaces.add(this);
  }

  override componentDidUpdate({ shows }: Props, { caught }: State): void {
    if (caught !== null && shows !== this.props.shows) this.reset();
  }

  override componentWillUnmount(): void {
    if (failedPlaces.delete(this)) forgetFailedParts();
  }

  reset(): void {
    failedPlaces.delete(this);
    forgetFailedParts();
    this.setState({ caught: null });
  }

  override render(): ReactNode {
    const { children, withScreen, whileLoading, failed, ...place } = this.props;
    const { caught } = this.state;
    if (caught !== null)
      return failed ? failed(caught.error) : <PartFailed {...place} {...caught} retry={tryAgain} />;
    if (withScreen) return children;
    return (
      <Suspense fallback={<Pending>{whileLoading ?? <span hidden />}</Pending>}>
        {children}
      </Suspense>
    );
  }
}
