// The static first screen that the build writes into index.html, shown before any script has loaded. It draws no stores,
// because the user's cluster has its own seed and has not elected a leader yet.

import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { noScriptAdvice, type NoScriptAdvice } from '../../../../grading/no-scripts.ts';
import { languageOf, type Catalog } from '../../../../language/catalog.ts';
import { ENGLISH, setLanguage, t } from '../../../../language/translate.ts';
import { killLeaderWords } from '../../../../projections/explanations/actions/first-step.ts';
import { Brand, NextButton, FirstColumn } from '../opening-parts.tsx';
import { sameDataHeadline } from '../../../../projections/explanations/narrator/same-data.ts';

/** The live page chooses its layout in JavaScript. Here every layout is rendered, and a media query shows one (early.css). */
const LAYOUTS = ['wide', 'tight', 'phone'] as const;
/** The default number of stores. The static screen is skipped if the URL asks for a different number. */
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
      <FirstColumn head={sameDataHeadline(STORES)}>
        <NextButton words={{ icon: 'kill', ...killLeaderWords() }} />
      </FirstColumn>
      <main className="learn-picture">
        <p
          className="early-note"
          role="status"
          data-pressed={t('The leader will be killed as soon as the cluster is running.')}
        >
          {t('Loading the cluster…')}
        </p>
      </main>
      {/* Reserves space for the buttons that the live page adds. */}
      {phone && (
        <div className="learn-parts">
          <span className="button button-plain" />
        </div>
      )}
    </div>
  );
}

/** Renders index.html's content in one language: the layouts inside `.early`, and the fallback advice behind them. */
export function earlyWords(catalog?: Catalog): {
  screen: string;
  late: string;
  noScripts: NoScriptAdvice;
} {
  setLanguage(catalog === undefined ? ENGLISH : languageOf(catalog));
  return {
    screen: renderToStaticMarkup(LAYOUTS.map((layout) => <Layout key={layout} layout={layout} />)),
    late: t('Loom is still loading. If nothing happens, check the network and reload the page.'),
    noScripts: noScriptAdvice(),
  };
}
