// Details: everything that is known about the selected thing.

import { t } from '../../../language/translate.ts';
import { WholeLines } from '../../components/whole-lines.tsx';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { Inspector } from './inspector.tsx';
import { JobFrame, JobHead } from '../job-frame/job-frame.tsx';

export function DetailsJob() {
  const selection = useViewer((viewer) => viewer.selection);
  if (selection === null)
    return (
      <JobFrame title={t('Details')}>
        <p className="job-note">
          {t(
            'Nothing is selected. Choose a store, a client, a link, a message or a Region’s name.',
          )}
        </p>
      </JobFrame>
    );
  return (
    <section className="job" aria-label={t('Details')}>
      <JobHead />
      <WholeLines key={selection.type} className="job-body details">
        <Inspector selection={selection} />
      </WholeLines>
    </section>
  );
}
