// Extra controls for a lesson about a real bug (a “true story”). Investigation tools appear once the bug strikes. The
// last step offers a rerun with the fix, and links to the real reports.

import { t } from '../../../language/translate.ts';
import { STORIES } from '../../../lessons/stories/all.ts';
import type { TrueStory } from '../../../lessons/stories/true-story.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { parseNodeId } from '../../../tikv/ids.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { askWhy } from '../../actions/open-why.ts';
import { openWhatIf } from '../../actions/open-what-if.ts';
import { useLive } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { openEventList } from '../../actions/lesson/lesson-panel.ts';

export function StoryTools() {
  const { scene, steps, phase } = useScene();
  const story = STORIES.find((each) => each.scene.id === scene?.id);
  if (story === undefined || phase !== 'standing') return null;
  if (steps.length === story.scene.script.length) return <Ending story={story} />;
  return steps.at(-1)?.id === story.clue.step ? <Tools about={story.clue.about} /> : null;
}

function Tools({ about }: { about: string }) {
  const live = useLive();
  const why = (): void => {
    const txn = live.source.world.transactions.list.find(({ name }) => name === about);
    askWhy(
      live,
      txn ? { type: 'transaction', startTs: txn.startTs } : { type: 'node', node: about },
    );
  };
  return (
    <div className="button-row story-tools" role="group" aria-label={t('Detective’s tools')}>
      <Button onClick={why}>
        {t('Ask {name} why', { name: parseNodeId(about) === null ? about : nodeName(about) })}
      </Button>
      <Button
        onClick={() =>
          openWhatIf(live.session, { at: live.source.shownAt(), world: live.source.live })
        }
      >
        {t('What if')}
      </Button>
      <Button onClick={openEventList}>{t('What happened')}</Button>
    </div>
  );
}

function Ending({ story: { guard, reports } }: { story: TrueStory }) {
  const { session, source } = useLive();
  const compare = (rule: string): void =>
    openWhatIf(session, {
      at: source.shownAt(),
      command: { type: 'mutate', rule, on: true },
      question: t('What if the guard had been in place?'),
    });
  return (
    <>
      {guard !== null && (
        <BigButton icon="branch" onClick={() => compare(guard)}>
          {t('See the same run with the guard')}
        </BigButton>
      )}
      <div className="lesson-rule story-reports">
        <small>{t('This really happened')}</small>
        {reports.map(({ name, address }) => (
          <a key={name} href={address} target="_blank" rel="noreferrer">
            {name}
          </a>
        ))}
      </div>
    </>
  );
}
