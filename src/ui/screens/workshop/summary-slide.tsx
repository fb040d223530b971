// A workshop plan's last slide, which lists the chapters covered and what each one taught.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { isBrief, summarizeMeeting } from '../../../lessons/plan-summary.ts';
import type { Slot } from '../../../lessons/schedule.ts';
import { Sketch } from '../course/sketches.tsx';
import { ShrinkToFit, SlideFrame } from '../present/slide-frame.tsx';

export function SummarySlide({ schedule }: { readonly schedule: readonly Slot[] }): ReactNode {
  const chapters = summarizeMeeting(schedule);
  return (
    <SlideFrame title={t('What we saw today')}>
      <ShrinkToFit>
        <div
          className="slide-summary"
          data-chapters={chapters.length}
          data-brief={isBrief(chapters.length) || undefined}
        >
          {chapters.map(({ chapter, points }) => (
            <section key={chapter.id}>
              <header>
                <Sketch chapter={chapter.id} />
                <h2>{chapter.title()}</h2>
              </header>
              <ul>
                {points.map((point) => (
                  <li key={point}>{point}</li>
                ))}
              </ul>
            </section>
          ))}
        </div>
      </ShrinkToFit>
    </SlideFrame>
  );
}
