// The first screen before any script has arrived, which the build writes into index.html. It draws no stores, because the
// visitor's cluster has its own seed and has not elected a leader yet.

import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { noScriptAdvice, type Advice } from '../../../../grading/no-scripts.ts';
import { languageOf, type Catalog } from '../../../../language/catalog.ts';
import { ENGLISH, setLanguage, t } from '../../../../language/translate.ts';
import { killLeaderWords } from '../../../../projections/explanations/actions/first-step.ts';
import { Brand, NextButton, VisitColumn } from '../opening-parts.tsx';
import { sameDataHeadline } from '../../../../projections/explanations/narrator/same-data.ts';

/** The live page chooses its layout by script. Here each has a copy, and a media query shows one (early.css). */
const LAYOUTS = ['wide', 'tight', 'phone'] as const;
/** An address that asks for another number of stores does not get this screen. */
const STORES = 3;

function Layout({ layout }: { readonly layout: (typeof LAYOUTS)[number] }): ReactNode {
  const phone = layout === 'phone';
  return (
    <div
      className={`learn learn-plain ${phone ? 'learn-phone' : ''}`}
      data-for={layout}
      data-layout={phone ? 'phone' : 'desk'}
      data-tight={layout === 'tight' || undefined}
    >
      <header className="top-bar learn-bar" data-phone={phone || undefined}>
        <div className="top-left">
          <Brand hasTagline={!phone} />
        </div>
      </header>
      <VisitColumn head={sameDataHeadline(STORES)}>
        <NextButton words={{ icon: 'kill', ...killLeaderWords() }} />
      </VisitColumn>
      <main className="learn-picture">
        <p
          className="early-note"
          role="status"
          data-pressed={t('The leader will be killed as soon as the cluster is running.')}
        >
          {t('Loading the cluster…')}
        </p>
      </main>
      {/* This keeps the room for the buttons that come with the live page. */}
      {phone && (
        <div className="learn-parts">
          <span className="button button-plain" />
        </div>
      )}
    </div>
  );
}

/** What index.html shows in one language: the layouts inside `.early`, and the advice behind them. */
export function earlyWords(catalog?: Catalog): { screen: string; late: string; noScripts: Advice } {
  setLanguage(catalog === undefined ? ENGLISH : languageOf(catalog));
  return {
    screen: renderToStaticMarkup(LAYOUTS.map((layout) => <Layout key={layout} layout={layout} />)),
    late: t('Loom is still loading. If nothing happens, check the network and reload the page.'),
    noScripts: noScriptAdvice(),
  };
}
