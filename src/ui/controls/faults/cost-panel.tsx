// What the tool in hand would cost: a sentence, a part of the right panel, and on a phone a sheet that asks first.

import { useEffect } from 'react';
import type { Cost, CostPoint } from '../../../projections/status/cost-words.ts';
import { Button } from '../../kit/button.tsx';
import { Icon, type IconName } from '../../kit/icon.tsx';
import { useLive } from '../../world/live.ts';
import { setViewer } from '../../viewer/viewer-store.ts';
import { useAim, useCost } from './aim.ts';
import { toolKind } from './tool-work.ts';
import { applyTool, EMPTY_HAND } from './touch.ts';

const ICONS: Readonly<Record<CostPoint['tone'], IconName>> = {
  bad: 'close',
  change: 'restart',
  good: 'check',
};

export const CostSentence = ({ cost }: { readonly cost: Cost }) => (
  <span>
    {cost.summary.map(({ text, tone }, i) => (
      <span key={i} className={tone === 'strong' && cost.isHarmful ? 'cost-harm' : undefined}>
        {text}
      </span>
    ))}
  </span>
);

function Points({ cost }: { readonly cost: Cost }) {
  return (
    <>
      <ul>
        {cost.points.map(({ tone, title, text }) => (
          <li key={title} data-tone={tone}>
            <Icon name={ICONS[tone]} />
            <strong>{title}</strong>
            <span>{text}</span>
          </li>
        ))}
      </ul>
      {cost.note !== null && <p>{cost.note}</p>}
    </>
  );
}

export const CostPanel = ({ cost }: { readonly cost: Cost }) => (
  <section className="cost" aria-label={cost.heading}>
    <h2>{cost.heading}</h2>
    <Points cost={cost} />
  </section>
);

export function CostSheet() {
  const live = useLive();
  const cost = useCost();
  useEffect(() => {
    useAim.setState({ asksFirst: true });
    return () => useAim.setState({ asksFirst: false });
  }, []);
  if (cost === null) return null;
  return (
    <section className="sheet cost cost-sheet" aria-label={cost.heading}>
      <h2 role="status">
        <CostSentence cost={cost} />
      </h2>
      <Points cost={cost} />
      <div className="cost-choice">
        <Button onClick={() => setViewer(EMPTY_HAND)}>Cancel</Button>
        <Button
          look="primary"
          icon={toolKind(cost.loss).icon}
          onClick={() => applyTool(live, { type: 'node', node: cost.store })}
        >
          {cost.action}
        </Button>
      </div>
    </section>
  );
}
