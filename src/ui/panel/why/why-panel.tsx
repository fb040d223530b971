// Why, as a job of the side panel.

import { t } from '../../../language/translate.ts';
import { closeWhy } from '../../actions/open-why.ts';
import { WhyAnswerView } from '../../controls/console/why-answer.tsx';
import { CloseButton } from '../../kit/close-button.tsx';
import { useWhy } from '../../viewer/why-store.ts';

export function WhyPanel() {
  const open = useWhy((state) => state.open);
  if (open === null) return null;
  return (
    <section aria-label={t('Why')}>
      <CloseButton closes={t('Close Why')} onClose={closeWhy} />
      <WhyAnswerView answer={open.answer} />
    </section>
  );
}
