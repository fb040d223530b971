// The banners over the stage: a rule that you broke, and a violation that Loom found.

import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import type { Objection } from '../../../browser/protocol/session-types.ts';
import type { World } from '../../../projections/state/world.ts';
import { capital, clock } from '../../../projections/state/format.ts';
import { brokenWords } from '../../../projections/rules/mutation-words.ts';
import { actorSubject, secretRuleWords } from '../../../projections/wording/voice.ts';
import { CloseButton } from '../../kit/close-button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { useModel, useSession, useSessionState } from '../../world/live.ts';
import { isCaseOpen, useScene, useVisitorActs } from '../../world/scene-store.ts';
import { act } from '../../actions/tools.ts';
import { Witnesses } from './witnesses.tsx';

const brokenOf = (world: World): readonly string[] => world.broken;

export function RuleBanners() {
  const broken = useModel(brokenOf);
  const { violations } = useSessionState();
  const newest = violations.at(-1);
  const [closed, setClosed] = useState<Objection | null>(null);
  return (
    <div className="rule-banners" role="status">
      {broken.map((rule) => (
        <BrokenOnPurpose key={rule} rule={rule} />
      ))}
      {newest !== undefined && newest.violation.record !== closed?.violation.record && (
        <Found objection={newest} onClose={() => setClosed(newest)} />
      )}
    </div>
  );
}

function BrokenOnPurpose({ rule }: { rule: string }) {
  const session = useSession();
  const isSecret = useScene(isCaseOpen);
  const who = actorSubject(useVisitorActs() ? 'you' : 'lesson');
  return (
    <div className="rule-banner rule-banner-purpose" data-mutation={rule}>
      <Icon name="close" />
      <p>
        {isSecret ? (
          secretRuleWords()
        ) : (
          <>
            <strong>{who} broke a rule on every node.</strong> {brokenWords(rule)}
          </>
        )}
      </p>
      <Button look="small" onClick={() => void act(session, { type: 'mutate', rule, on: false })}>
        Restore the rule
      </Button>
    </div>
  );
}

function Found({ objection, onClose }: { objection: Objection; onClose: () => void }) {
  const { violation } = objection;
  const { playing } = useSessionState();
  return (
    <section className="rule-banner rule-banner-found" aria-label="A rule was broken">
      <Icon name="close" />
      <div>
        <p>
          <strong>
            {capital(violation.name).replaceAll('-', ' ')} was broken at {clock(violation.at)}.
          </strong>{' '}
          {violation.text} {playing ? '' : 'Time is stopped.'}
        </p>
        <Witnesses objection={objection} />
      </div>
      <CloseButton closes="Close: the rule stays broken" onClose={onClose} />
    </section>
  );
}
