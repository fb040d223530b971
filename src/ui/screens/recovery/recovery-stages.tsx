// A dialog that shows the stages and losses of the latest unsafe recovery, however it started, and can abort it.

import { t, paragraph } from '../../../language/translate.ts';
import { clock } from '../../../projections/state/format.ts';
import { isRecovering } from '../../../projections/state/recovery.ts';
import type { World } from '../../../projections/state/world.ts';
import {
  forgottenWords,
  planSentences,
  stageWords,
} from '../../../projections/topics/recovery/recovery-words.ts';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import { useLive, useLiveModel } from '../../state/cluster/live.ts';
import { act } from '../../actions/tools.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import { ABORT_RECOVERY } from '../../../projections/explanations/actions/lost-majority.ts';
import { lossSentences } from './recovery-model.ts';

const close = (): void => setViewer({ recoveryStagesOpen: false });

const stagesOf = ({ recovery }: World) => ({
  isRunning: isRecovering(recovery),
  isForgotten: recovery.run?.isForgotten === true,
  stages: (recovery.run?.stages ?? []).map((mark) => ({
    when: `${clock(mark.at)} s · ${mark.stage}`,
    words: stageWords(mark),
    plans: mark.plans.flatMap(planSentences),
  })),
});

export function RecoveryStages() {
  const { session } = useLive();
  const { isRunning, isForgotten, stages } = useLiveModel(stagesOf);
  const losses = useLiveModel(lossSentences);
  return (
    <Modal
      onClose={close}
      className="recovery-shown"
      title={isRunning ? t('PD is recovering the cluster') : t('The last unsafe recovery')}
      closes={null}
    >
      {losses.length > 0 && <p className="recovery-problem">{paragraph(losses)}</p>}
      <ol className="recovery-stages" aria-label={t('Stages')} aria-live="polite" tabIndex={0}>
        {stages.map(({ when, words, plans }, i) => (
          <li key={i}>
            <strong>{t('{clause}.', { clause: words })}</strong> {paragraph(plans)}
            <small>{when}</small>
          </li>
        ))}
      </ol>
      {isForgotten && <p className="recovery-problem">{forgottenWords()}</p>}
      {isRunning && <p>{t('If you abort it, what is already lost stays lost.')}</p>}
      <div className="dialog-actions">
        {isRunning && (
          <Button onClick={() => void act(session, ABORT_RECOVERY)}>
            {t('Abort the recovery')}
          </Button>
        )}
        <Button onClick={close}>{t('Close')}</Button>
      </div>
    </Modal>
  );
}
