// Loads the experiment that the URL names and shows it, or explains why it cannot be opened.

import { useEffect, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { newExperiment } from '../../../lessons/experiments/new-experiment.ts';
import { BigButton } from '../../components/big-button.tsx';
import { openList } from '../../navigation/navigate.ts';
import { experimentAt, type FoundExperiment } from '../../actions/lesson/experiment-address.ts';
import { ExperimentScreen } from './experiment-screen.tsx';
import { ChartFrame } from './frame/chart-frame.tsx';

export function ExperimentPage({ source }: { readonly source: string }): ReactNode {
  const [found, setFound] = useState<FoundExperiment | null>(null);
  useEffect(() => void experimentAt(source).then(setFound), [source]);
  if (found === null) return null;
  if (found.ok)
    return <ExperimentScreen experiment={found.experiment} isNew={source === newExperiment.id} />;
  return (
    <ChartFrame
      back={{ words: t('Course'), go: openList }}
      title={t('Experiment')}
      stage="refused"
      headline={t('Loom could not open this experiment.')}
      words={<p className="rule-refusal">{found.reason}</p>}
      actions={
        <BigButton isPrimary onClick={openList}>
          {t('Open the course')}
        </BigButton>
      }
    />
  );
}
