// Keeps the last picture on screen while the next one is loaded or computed, under a thin progress bar.

import {
  Component,
  createContext,
  createRef,
  use,
  useLayoutEffect,
  useRef,
  useState,
  type ReactNode,
} from 'react';
import { t } from '../../language/translate.ts';

/** The bar runs along the top of the nearest positioned ancestor. */
export const PictureProgress = (): ReactNode => (
  <progress className="picture-progress" aria-label={t('Preparing the next picture')} />
);

/** A copy of an element, and the scroll positions within it, which can be restored only once it is in the page. */
interface Copy {
  readonly element: Element;
  readonly scrolled: readonly (readonly [element: Element, top: number])[];
}

const withDescendants = (element: Element): Element[] => [
  element,
  ...element.querySelectorAll('*'),
];

function copyOf(original: Element): Copy {
  const element = original.cloneNode(true) as Element;
  const tops = withDescendants(original).map(({ scrollTop }) => scrollTop);
  const parts = withDescendants(element);
  // Demos and tests read `data-phase` to learn that a lesson is ready, which a copy never is.
  for (const part of parts) part.removeAttribute('data-phase');
  for (const name of ['inert', 'data-copy']) element.setAttribute(name, '');
  element.setAttribute('aria-hidden', 'true');
  return { element, scrolled: parts.flatMap((part, i) => (tops[i] ? [[part, tops[i]]] : [])) };
}

const Keeper = createContext<{ readonly copies: readonly Copy[] }>({ copies: [] });

interface Props {
  /** Identifies the picture that may have to be waited for, or is null if there is none. */
  readonly awaited: string | null;
  readonly children: ReactNode;
}

/**
 * Copies its children's elements just before `awaited` changes, for a `LastPicture` inside it. The old components cannot
 * simply stay mounted, because the stores that they read have already moved on.
 */
export class KeepsPicture extends Component<Props> {
  copies: readonly Copy[] = [];
  // Two markers delimit the children, because a wrapper element would break their parent's layout.
  readonly #start = createRef<HTMLElement>();
  readonly #end = createRef<HTMLElement>();

  override getSnapshotBeforeUpdate(before: Props): null {
    const { awaited } = this.props;
    if (awaited !== before.awaited) this.copies = awaited === null ? [] : this.#drawn().map(copyOf);
    return null;
  }

  /** React requires this method wherever `getSnapshotBeforeUpdate` is defined. */
  override componentDidUpdate(): void {}

  #drawn(): Element[] {
    const elements: Element[] = [];
    let next = this.#start.current?.nextElementSibling;
    for (; next && next !== this.#end.current; next = next.nextElementSibling)
      if (!next.matches('[hidden], .picture-progress')) elements.push(next);
    return elements;
  }

  override render(): ReactNode {
    return (
      <Keeper value={this}>
        <span hidden ref={this.#start} />
        {this.props.children}
        <span hidden ref={this.#end} />
      </Keeper>
    );
  }
}

/** Shows what the enclosing `KeepsPicture` drew last. If it drew nothing, `children` are shown instead. */
export function LastPicture({ children }: { readonly children?: ReactNode }): ReactNode {
  const keeper = use(Keeper);
  const marker = useRef<HTMLElement>(null);
  const [isKept, setKept] = useState(false);
  // This runs after every render, because the copies are made between rendering and this effect.
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- Setting the same value again causes no further render.
  useLayoutEffect(() => {
    const { copies } = keeper;
    marker.current?.before(...copies.map(({ element }) => element));
    for (const [part, top] of copies.flatMap(({ scrolled }) => scrolled)) part.scrollTop = top;
    // oxlint-disable-next-line react/set-state-in-effect -- Whether there are copies is not known during rendering.
    setKept(copies.length > 0);
    return () => copies.forEach(({ element }) => element.remove());
  });
  return (
    <>
      <span hidden ref={marker} />
      {!isKept && children}
      <PictureProgress />
    </>
  );
}
