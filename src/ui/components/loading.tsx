// An error and Suspense boundary for one part of the page. If the part fails to load or render, only its area shows an
// error and a “Try again” button. While its code loads, it counts as pending work, which tests wait for.
//
// Mount a dialog only while it is open, and give its `Loading` an `onClose`, so that the user can dismiss a failure. If
// the whole screen cannot go on, call `reportFailure`, which also offers to save the cluster.

import { Component, Suspense, useEffect, useLayoutEffect, type ReactNode } from 'react';
import { retryDownloads, stall } from '../../browser/protocol/downloads.ts';
import { forgetFailedParts, onPartLoaded } from './lazy-component.ts';
import { PartFailed, type PartSlot } from './part-failed.tsx';
import { beginWork } from '../../browser/protocol/pending-work.ts';

interface Props extends PartSlot {
  readonly children: ReactNode;
  /** Identifies the content. When it changes, any failure is cleared. */
  readonly shows?: unknown;
  /** Makes the enclosing boundary wait for this part's code, so that the whole screen appears at once. */
  readonly withScreen?: boolean;
  readonly whileLoading?: ReactNode;
  /** Rendered instead of the default error message. */
  readonly failed?: (error: unknown) => ReactNode;
}

interface State {
  readonly caught: { readonly error: unknown } | null;
}

const failedBoundaries = new Set<Loading>();

/** Retries all failed downloads and resets all error boundaries, because several components may need the same chunk. */
export function tryAgain(): void {
  retryDownloads();
  for (const boundary of failedBoundaries) boundary.reset();
}

/** A `failed` handler for an optional part that the user did not ask for. */
export const renderNothing = (): null => null;

function Stall(): null {
  useEffect(() => stall(tryAgain), []);
  return null;
}

/** A `failed` handler for a part that has no area of its own on screen. */
export const reportInNotice = (): ReactNode => <Stall />;

interface PendingProps {
  readonly children: ReactNode;
  readonly retry: () => void;
}

/**
 * A Suspense fallback, which counts as pending work. It retries as soon as a part has loaded, because React by itself
 * would show the fallback for at least 300 ms.
 */
function Pending({ children, retry }: PendingProps): ReactNode {
  useLayoutEffect(() => beginWork('part'), []);
  useLayoutEffect(() => onPartLoaded(retry), [retry]);
  return children;
}

export class Loading extends Component<Props, State> {
  override readonly state: State = { caught: null };

  static getDerivedStateFromError(error: unknown): State {
    return { caught: { error } };
  }

  override componentDidCatch(): void {
    failedBoundaries.add(this);
  }

  override componentDidUpdate({ shows }: Props, { caught }: State): void {
    if (caught !== null && shows !== this.props.shows) this.reset();
  }

  override componentWillUnmount(): void {
    if (failedBoundaries.delete(this)) forgetFailedParts();
  }

  reset(): void {
    failedBoundaries.delete(this);
    forgetFailedParts();
    this.setState({ caught: null });
  }

  readonly #retry = (): void => this.forceUpdate();

  override render(): ReactNode {
    const { children, withScreen, whileLoading, failed, ...slot } = this.props;
    const { caught } = this.state;
    if (caught !== null)
      return failed ? failed(caught.error) : <PartFailed {...slot} {...caught} retry={tryAgain} />;
    if (withScreen) return children;
    return (
      <Suspense fallback={<Pending retry={this.#retry}>{whileLoading ?? <span hidden />}</Pending>}>
        {children}
      </Suspense>
    );
  }
}
