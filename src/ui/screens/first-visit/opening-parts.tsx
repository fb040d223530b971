// The first screen's components that need no cluster, shared by the live page and the static screen in index.html.

import type { MouseEvent, ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { NavLink } from '../../actions/lesson/exit-links.ts';
import { Button } from '../../components/button.tsx';
import { Icon, type IconName, Logo } from '../../components/icon.tsx';

export const Brand = ({ hasTagline }: { readonly hasTagline: boolean }): ReactNode => (
  <>
    <Logo />
    {/* Untranslated: This is the product's name. */}
    <span className="top-name">Loom</span>
    {hasTagline && <span className="learn-about">{t('a TiKV cluster in your browser')}</span>}
  </>
);

interface ColumnProps {
  readonly head: string;
  readonly text?: string | null;
  /** During the tour, the text keeps a fixed height, so that nothing jumps when it changes. */
  readonly isTouring?: boolean;
  readonly children?: ReactNode;
}

export const FirstColumn = ({ head, text, isTouring, children }: ColumnProps): ReactNode => (
  <section className="first-visit" aria-label={t('Now')} data-touring={isTouring || undefined}>
    <div className="first-visit-head" role="status">
      <h1>{head}</h1>
      {text && <p>{text}</p>}
    </div>
    <div className="first-visit-under">{children}</div>
  </section>
);

export interface NextWords {
  readonly icon: IconName;
  readonly label: string;
  readonly hint: string;
  readonly isWaiting?: true;
}

interface NextProps {
  readonly words: NextWords;
  readonly onClick?: (event: MouseEvent) => void;
}

export const NextButton = ({ words, onClick }: NextProps): ReactNode => (
  <button
    type="button"
    className="big-button big-primary big-next"
    aria-disabled={words.isWaiting}
    onClick={onClick}
  >
    <Icon name={words.icon} size={24} />
    <span>
      <strong>{words.label}</strong>
      <small>{words.hint}</small>
    </span>
  </button>
);

interface FooterProps {
  readonly links: readonly NavLink[];
  readonly acts: readonly string[];
  /** The index of the tour's current part (act), or −1 before the first. */
  readonly current: number;
}

/**
 * Renders the tour's links and progress. It lives here because index.html inlines this file's styles, and the tour may
 * load before the full style sheet.
 */
export const TourFooter = ({ links, acts, current }: FooterProps): ReactNode => (
  <>
    <div className="tour-links">
      {links.map(({ words, go }) => (
        <Button look="link" key={words} onClick={go}>
          {words}
        </Button>
      ))}
    </div>
    {current >= 0 && (
      <ol className="tour-acts" aria-label={t('The four acts')}>
        {acts.map((name, place) => (
          <li
            key={name}
            aria-current={place === current ? 'step' : undefined}
            data-reached={place <= current || undefined}
          >
            {name}
          </li>
        ))}
      </ol>
    )}
  </>
);
