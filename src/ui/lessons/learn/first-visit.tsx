// One's own cluster, plain: one sentence, one button that is worth pressing now, and three stores that hold the same data.

import { useEffect } from 'react';
import { canDecide, isAlive, leaderOf, storesOf } from '../../../projections/facts/questions.ts';
import { nodeName, nodeNames } from '../../../projections/state/format.ts';
import { plainMoment } from '../../../projections/words/plain-moment.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { Icon, type IconName } from '../../kit/icon.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { openSceneNamed } from '../../player/scene-player.ts';
import { useLive, useModel } from '../../session/live.ts';
import { act } from '../../session/tools.ts';
import { useViewer } from '../../session/viewer-store.ts';

interface Next {
  readonly icon: IconName;
  readonly words: string;
  readonly under: string;
  /** Null: a lesson is opened. */
  readonly command: Command | null;
}

interface Plain {
  readonly head: string;
  readonly say: string | null;
  readonly next: Next | null;
  /** Beside the next thing: what is down can be brought back. */
  readonly back: NodeId | null;
}

const NUMBERS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven'];
const word = (count: number): string => NUMBERS[count] ?? `${count}`;
const LESSON: Next = {
  icon: 'book',
  words: 'Find out why',
  under: '4-minute lesson',
  command: null,
};

const kill = (node: NodeId, words: string, under: string): Next => ({
  icon: 'kill',
  words,
  under,
  command: { type: 'kill', node },
});

export function plainVisit(world: World, _now: Micros, region: RegionId): Plain {
  const stores = storesOf(world);
  const down = stores.filter((node) => !isAlive(world, node));
  const leader = leaderOf(world, region)?.store ?? null;
  const up = stores.filter((node) => !down.includes(node));
  const [first] = down;
  const killed = Object.values(world.timeline.faults).some(
    ({ command }) => command.type === 'kill',
  );
  if (first !== undefined && !canDecide(world, region, (node) => isAlive(world, node)))
    return {
      head: `${word(down.length)} of ${word(stores.length).toLowerCase()} are down.`,
      say: 'Nothing can be read or written.',
      next: {
        icon: 'restart',
        words: `Bring ${nodeName(first)} back`,
        under: 'Its disk still has everything',
        command: { type: 'restart', node: first },
      },
      back: null,
    };
  if (leader === null)
    return {
      head: first === undefined ? 'There is no leader yet.' : `${nodeName(first)} is down.`,
      say: null,
      next: null,
      back: null,
    };
  if (first !== undefined) {
    const led = world.timeline.terms[region]?.some((span) => span.leader === first) ?? false;
    return led
      ? {
          head: 'Nothing is lost.',
          say: `${nodeNames(up)} still have everything, and ${nodeName(leader)} has taken over.`,
          next: LESSON,
          back: first,
        }
      : {
          head: `${nodeNames(down)} ${down.length === 1 ? 'is' : 'are'} down.`,
          say: `Nobody has to wait: ${word(stores.length - down.length).toLowerCase()} of ${word(stores.length).toLowerCase()} are enough.`,
          next: kill(leader, 'Kill the leader too', 'See what happens then'),
          back: first,
        };
  }
  if (killed)
    return {
      head: 'All computers are back.',
      say: `They follow ${nodeName(leader)} now.`,
      next: LESSON,
      back: null,
    };
  return {
    head: `${word(stores.length)} computers keep the same data.`,
    say: null,
    next: kill(leader, 'Kill the leader', 'See whether anything is lost'),
    back: null,
  };
}

export function FirstVisit() {
  const { session } = useLive();
  const { phone } = useScreenKind();
  const { head, say, next, back } = useModel(plainVisit);
  const kills = next?.command?.type === 'kill' ? next.command : null;
  useEffect(() => {
    if (kills === null) return undefined;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'k' || event.ctrlKey || event.metaKey || event.altKey) return;
      const taken = event.target instanceof Element && event.target.closest('[role="dialog"]');
      if (taken || useViewer.getState().selection !== null) return;
      event.preventDefault();
      event.stopPropagation();
      void act(session, kills);
    };
    addEventListener('keydown', onKey, { capture: true });
    return () => removeEventListener('keydown', onKey, { capture: true });
  }, [kills, session]);
  return (
    <section className="first-visit" aria-label="Now">
      <div className="first-visit-head" role="status">
        <h1>{head}</h1>
      </div>
      <div className="first-visit-under">
        {phone && <Moment />}
        {say !== null && <p>{say}</p>}
        {next !== null && (
          <button
            type="button"
            className="big-button big-primary big-next"
            onClick={() =>
              next.command === null
                ? void openSceneNamed('lose-the-leader')
                : void act(session, next.command)
            }
          >
            <Icon name={next.icon} size={24} />
            <span>
              <strong>{next.words}</strong>
              <small>{next.under}</small>
            </span>
          </button>
        )}
        {back !== null && (
          <button
            type="button"
            className="big-button"
            onClick={() => void act(session, { type: 'restart', node: back })}
          >
            <Icon name="restart" />
            <strong>Bring {nodeName(back)} back</strong>
          </button>
        )}
      </div>
    </section>
  );
}

const makeMoment = (world: World, _now: Micros, region: RegionId) => plainMoment(world, region);

/** On a phone there is no room for it between the stores. */
function Moment() {
  const { title, lines } = useModel(makeMoment);
  return (
    <p>
      <strong>{title}.</strong> {lines.join(' ')}
    </p>
  );
}
