// The first slide of a class review. It tells students how to submit, accepts their files, and shows only a count.

import type { ReactNode } from 'react';
import type { Review } from '../../../grading/review.ts';
import { t } from '../../../language/translate.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { sourcesOfFiles } from '../gradebook/dropped-files.ts';
import { FileButton } from '../gradebook/file-button.tsx';
import { addSources, useBusy } from '../gradebook/gradebook-store.ts';
import { CheckProgress } from '../gradebook/inbox.tsx';
import { NumberedSteps, SlideFrame } from '../present/slide-frame.tsx';

interface Props {
  readonly review: Review;
  /** Whether the review was restored from the cache after a reload, which discards the submitted files. */
  readonly isKept: boolean;
  /** Whether files are being dragged over the page. */
  readonly isOver: boolean;
}

const addFiles = (files: File[]): void =>
  void addSources(sourcesOfFiles(files)).catch(reportFailure);

export function HandInSlide({ review, isKept, isOver }: Props): ReactNode {
  const isBusy = useBusy();
  const steps = [
    t('Go back to your list of tasks.'),
    t('Press “{button}”.', { button: t('Save a file to hand in') }),
    t('Send the file to the presenter, even if you haven’t finished.'),
  ];
  return (
    <SlideFrame title={t('Hand in your work')}>
      <div className="slide-split">
        <NumberedSteps steps={steps} />
        <div className="review-inbox" data-over={isOver || undefined}>
          <div role="status">{isBusy ? <CheckProgress /> : <Counts review={review} />}</div>
          <small>
            {isKept
              ? t('The page was reloaded. To add a hand-in, drop all the files again.')
              : t('Drop files, a folder or a zip here.')}
          </small>
          <FileButton onFiles={addFiles}>{t('Choose files')}</FileButton>
        </div>
      </div>
      <p className="slide-note">{t('These slides show no names and no scores.')}</p>
    </SlideFrame>
  );
}

function Counts({ review: { people, leftOut } }: Pick<Props, 'review'>): ReactNode {
  return (
    <>
      <strong>
        {t(
          '{people, plural, =0 {No hand-ins yet} one {# person has handed in} other {# people have handed in}}',
          { people },
        )}
      </strong>
      {leftOut.otherAssignment > 0 && (
        <p className="review-left-out">
          {t('{count, plural, one {# hand-in is} other {# hand-ins are}} for another assignment.', {
            count: leftOut.otherAssignment,
          })}
        </p>
      )}
      {leftOut.unreadable > 0 && (
        <p className="review-left-out">
          {t(
            '{count, plural, one {# file has} other {# files have}} no work that Loom can read. The Gradebook says why.',
            { count: leftOut.unreadable },
          )}
        </p>
      )}
    </>
  );
}
