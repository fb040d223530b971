// What happened, as a job of the side panel.

import { t } from '../../../language/translate.ts';
import { ActivityLines } from './activity-list.tsx';
import { JobFrame } from '../job-frame/job-frame.tsx';

export const ActivityJob = () => (
  <JobFrame title={t('What happened')}>
    <ActivityLines />
  </JobFrame>
);
