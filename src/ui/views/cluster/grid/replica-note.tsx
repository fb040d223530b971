// Draws the one line of text on a replica's card: whatever is unusual about it, its lock, its rate, or else its role.

import type { ReactNode } from 'react';
import { fitted, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import { clipBytes } from '../../../../projections/pictures/cluster/entry-label.ts';
import type { Tone } from '../../../../projections/pictures/cluster/parts.ts';
import { asksForVotes } from '../../../../projections/topics/raft/replica-status.ts';
import { Icon } from '../../../components/icon.tsx';
import type { CardProps } from '../parts/card-parts.tsx';
import { namesOf, styleOf } from '../parts/place.ts';
import { Timer } from '../parts/timer.tsx';
import type { CardSpace } from './card-space.ts';
import { ReplicaVotes } from './replica-votes.tsx';

interface Note {
  /** Alternatives, from longest to shortest. */
  readonly wordings: readonly string[];
  readonly kind: 'note' | 'lock' | 'rate' | 'role';
  readonly tone: Tone;
}

/** Alternative words for a replica's role. */
export function roleWordings({ status, role }: CardModel): string[] {
  if (status === 'down') return [t('down')];
  return status === 'pre-candidate' ? [role, t('pre-vote')] : [role];
}

export const lockedLabel = ([first = '', ...others]: readonly string[]): string =>
  others.length > 0 ? `${clipBytes(first)} +${others.length}` : clipBytes(first);

interface Props extends CardProps {
  readonly space: CardSpace;
  readonly moveWords: string | null;
}

function noteOf({ card, space: { note, data, size, roleIn }, moveWords }: Props): Note | null {
  const { notes, gap, status, lockedKeys, rates = [], amount, behind } = card;
  const role = roleWordings(card);
  const isCaption = note.kind === 'caption';
  if (moveWords !== null && !asksForVotes(status) && status !== 'down')
    return {
      wordings: [moveWords, ...notes.slice(0, 1), ...role, ''],
      kind: 'note',
      tone: 'replication',
    };
  if (notes.length + gap.length > 0) {
    const isCandidate = asksForVotes(status);
    const first = notes.slice(0, 1);
    const second = notes.slice(0, 2);
    const both = gap.map((words) => [...first, words].join(' · '));
    const wordings = [...both, ...gap, second.join(' · '), ...first].filter(Boolean);
    const tone = isCandidate ? 'election' : behind + gap.length > 0 ? 'lock' : 'plain';
    // The narrowest card leaves a note to its disc, its column's head and its accessible name, rather than cut it.
    const shortest = isCandidate
      ? [...role, '']
      : size === 'marks'
        ? [behind > 0 ? `−${behind}` : '', '']
        : [];
    return { wordings: [...wordings, ...shortest], kind: 'note', tone };
  }
  if (status === 'empty' && data.width === 0)
    return { wordings: [card.instead, ...role], kind: 'note', tone: 'replication' };
  if (status === 'empty' && note.kind === 'tag' && size === 'line')
    return { wordings: role, kind: 'note', tone: 'replication' };
  if (lockedKeys.length > 0 && data.width === 0)
    return {
      wordings: [`${lockedLabel(lockedKeys)} ${card.lockedChange}`.trim(), lockedLabel(lockedKeys)],
      kind: 'lock',
      tone: 'lock',
    };
  // A card without a disc or a line for its role names it here. A follower's rate of copies gives way to it.
  const served = rates.at(-1);
  if (roleIn === 'note' && status !== 'down' && rates.length > 0)
    return {
      wordings: served ? [`${card.role} · ${served}`, ...rates] : role,
      kind: 'rate',
      tone: 'plain',
    };
  const figures = size === 'marks' && amount ? [amount.words] : rates.filter(Boolean);
  if (figures.length > 0)
    return {
      wordings: [...figures, ...(rates.includes('') ? [''] : [])],
      kind: 'rate',
      tone: 'plain',
    };
  // What a reader found on a tile is written above that tile, in this line.
  if (size === 'marks' && card.parts.some(({ tiles }) => tiles.some(({ check }) => check)))
    return null;
  // The disc shows the role too, so its word is left out rather than cut.
  return isCaption && roleIn !== 'line'
    ? { wordings: [...role, ''], kind: 'role', tone: 'plain' }
    : null;
}

export function ReplicaNote(props: Props): ReactNode {
  const { card, space, hasTimer, hasNumbers } = props;
  const { kind: place, width, height } = space.note;
  const note = noteOf(props);
  // A caption beside the disc can wrap onto a second line.
  const wraps = place === 'caption' && height >= 34;
  // A rate does not wrap, and leaves the first line to the role.
  const namesRole = wraps && note?.kind === 'rate';
  const room =
    (wraps && !namesRole ? 1.6 * width : width) -
    (note?.kind === 'lock' ? 18 : place === 'tag' ? 14 : 0);
  // Under traffic, a rate is all that a large card has to say.
  const largest = note?.kind === 'rate' && place === 'below' && space.height >= 96 ? 18 : 14;
  const { text, size } = fitted(note?.wordings ?? [], [width < 110 ? 12 : 13, largest], room);
  const used = note?.kind === 'note' ? textWidth(text, size, true) : 0;
  // Where a caption has two lines, the countdown takes the second if the note leaves it free.
  const timerRoom = wraps && used > 0 ? (used > width ? 0 : width) : room - (used && used + 12);
  // Beside the disc, the votes take a line below the note's two.
  const votesRoom = place === 'below' ? width - used - 10 : height >= 44 && width >= 70 ? width : 0;
  const isServing = card.status === 'leader' || card.rates?.at(-1);
  return (
    <p
      className="replica-note"
      style={styleOf(space.note)}
      data-place={place}
      data-wraps={wraps || undefined}
      data-names={namesOf(card.rates !== undefined && Boolean(isServing) && 'mark:rate')}
    >
      {/* The countdown comes first, so that a style can hide what follows it. It is drawn last. */}
      {hasTimer && (
        <Timer card={card} showsAlways={hasNumbers && place === 'below'} room={timerRoom} />
      )}
      {namesRole && (
        <span className="replica-note-text" data-kind="role" data-tone="plain">
          {card.role}
        </span>
      )}
      {note && (
        <span
          className="replica-note-text"
          data-kind={note.kind}
          data-tone={note.tone}
          style={{ fontSize: size }}
        >
          {note.kind === 'lock' && <Icon name="lock" />}
          {text}
        </span>
      )}
      <ReplicaVotes votes={card.votes} room={votesRoom} />
    </p>
  );
}
