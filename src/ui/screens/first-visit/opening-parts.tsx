// The parts of the first screen that need no cluster. The live page and the screen in the HTML are both made of them.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Icon, Logo } from '../../components/icon.tsx';
import type { NextLabel } from './opening-words.ts';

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
  readonly children: ReactNode;
}

export const VisitColumn = ({ head, children }: ColumnProps): ReactNode => (
  <section className="first-visit" aria-label={t('Now')}>
    <div className="first-visit-head" role="status">
      <h1>{head}</h1>
    </div>
    <div className="first-visit-under">{children}</div>
  </section>
);

interface NextProps {
  readonly label: NextLabel;
  readonly onClick?: () => void;
}

export const NextButton = ({ label, onClick }: NextProps): ReactNode => (
  <button type="button" className="big-button big-primary big-next" onClick={onClick}>
    <Icon name={label.icon} size={24} />
    <span>
      <strong>{label.words}</strong>
      <small>{label.under}</small>
    </span>
  </button>
);
