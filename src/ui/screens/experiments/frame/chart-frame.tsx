// The layout of the experiment and Odds screens: text on the left, and a chart with its header and footer on the right.
// On a phone they form one column, with the chart between the text and the buttons.

import type { ReactNode } from 'react';
import { lengthInLetters } from '../../../../language/text-width.ts';
import { t, type TextPart } from '../../../../language/translate.ts';
import { BigButton } from '../../../components/big-button.tsx';
import { Phrased } from '../../../components/phrased.tsx';
import { useScreenKind } from '../../../components/use-size.ts';
import { unbroken } from '../../../drawing/words.ts';
import type { NavLink } from '../../../actions/lesson/exit-links.ts';
import { LearnBar } from '../../bars/learn-bar.tsx';
import { Emphasized } from '../../../components/emphasized.tsx';
import { TopButton } from '../../../components/top-button.tsx';

interface FrameProps {
  readonly back: NavLink;
  readonly group?: string | undefined;
  readonly title: string;
  readonly onShare?: (() => void) | undefined;
  /** When the stage changes, its buttons disappear, so focus moves to the headline. */
  readonly stage: string;
  /** A line above the headline. */
  readonly kicker?: ReactNode;
  readonly headline: string;
  readonly words: ReactNode;
  readonly actions: ReactNode;
  readonly note?: ReactNode;
  /** A `ChartArea`. */
  readonly children?: ReactNode;
}

/** A longer headline uses a smaller font. */
const LONG_HEADLINE = 64;

/** Focuses `element` if focus was lost. A button that was just disabled counts too, as it briefly remains the active element. */
function takeLostFocus(element: HTMLElement | null): void {
  // Untranslated: this is a selector.
  if (document.activeElement?.matches('body, :disabled')) element?.focus();
}

export function ChartFrame(props: FrameProps): ReactNode {
  const { back, group, title, onShare, stage, kicker, headline, words, actions, note, children } =
    props;
  const { phone } = useScreenKind();
  return (
    <div className="plot-screen" data-stage={stage}>
      <LearnBar back={back} group={phone ? undefined : group} title={title}>
        {onShare !== undefined && <TopButton icon="upload" words={t('Share')} onClick={onShare} />}
      </LearnBar>
      <main className="plot-main">
        <div className="plot-words">
          {kicker}
          <h1
            className="lesson-head"
            key={stage}
            ref={takeLostFocus}
            tabIndex={-1}
            data-long={lengthInLetters(headline) > LONG_HEADLINE || undefined}
          >
            <Phrased text={headline} />
          </h1>
          {words}
          {phone && children}
          <div className="plot-actions">{actions}</div>
          {note}
        </div>
        {!phone && children}
      </main>
    </div>
  );
}

export const Paragraphs = ({ of }: { readonly of: readonly (readonly TextPart[])[] }): ReactNode =>
  of.map((parts, i) => (
    <p key={i}>
      <Emphasized parts={parts.map((part) => ({ ...part, text: unbroken(part.text) }))} />
    </p>
  ));

export const FootNote = ({ title, children }: { title: string; children: ReactNode }) => (
  <section className="plot-note">
    <h2>{title}</h2>
    {children}
  </section>
);

interface AreaProps {
  readonly title: string;
  readonly about: ReactNode;
  /** Controls shown beside the title. */
  readonly switches?: ReactNode;
  /** The footer shows the status on the left and the tools on the right. */
  readonly status: ReactNode;
  readonly tools: ReactNode;
  /** A `ChartViewport` or a `ChartTable`. */
  readonly children: ReactNode;
}

export const ChartArea = ({ title, about, switches, status, tools, children }: AreaProps) => (
  <section className="plot-area" aria-label={t('Chart')}>
    <div className="plot-head">
      <h2>{title}</h2>
      <div className="plot-tools">{switches}</div>
      <p>{about}</p>
    </div>
    {children}
    <div className="plot-foot">
      <div className="plot-status">{status}</div>
      <div className="plot-tools">{tools}</div>
    </div>
  </section>
);

/** The children are the table's head and body. */
export const ChartTable = ({ label, children }: { label: string; children: ReactNode }) => (
  <div className="plot-table" role="group" aria-label={label} tabIndex={0}>
    <table aria-label={label}>{children}</table>
  </div>
);

interface ProgressProps {
  readonly done: number;
  readonly total: number;
  readonly words: string;
  readonly onCancel: () => void;
}

export function RunProgress({ done, total, words, onCancel }: ProgressProps): ReactNode {
  return (
    <>
      <label className="plot-progress">
        <progress value={done} max={total} />
        {words}
      </label>
      {/* Cancel appears where the start button was, so the second click of a double click must be ignored. */}
      <BigButton onClick={({ detail }) => detail < 2 && onCancel()}>{t('Cancel')}</BigButton>
    </>
  );
}
