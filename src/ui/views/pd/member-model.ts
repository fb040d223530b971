// What the pictures show of each member of a PD group. A lone PD has no members to draw.

import { t } from '../../../language/translate.ts';
import { isPdGroup, pdMembers } from '../../../projections/cluster/pd-group.ts';
import { canTalk } from '../../../projections/cluster/reach.ts';
import { nameIn } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { memberState, memberWords } from '../../../projections/pd/pd-group-words.ts';
import type { NodeId } from '../../../tikv/ids.ts';

export interface MemberModel {
  readonly node: NodeId;
  readonly name: string;
  /** `leader`, `down`, `cut off`. */
  readonly word: string;
  readonly look: 'leader' | 'follower' | 'election' | 'out';
  /** It can talk to no other member. */
  readonly isCutOff: boolean;
  readonly ariaLabel: string;
}

const LOOKS: Readonly<Record<string, MemberModel['look']>> = {
  leader: 'leader',
  follower: 'follower',
  candidate: 'election',
  elected: 'election',
};

export function memberModels(world: World): MemberModel[] {
  const members = isPdGroup(world) ? pdMembers(world) : [];
  return members.map((node) => {
    const name = nameIn(world, node);
    const state = memberWords(world, node);
    const look = LOOKS[memberState(world, node)] ?? 'out';
    const isCutOff = members.every((other) => other === node || !canTalk(world, node, other));
    const saysCut = isCutOff && look !== 'out' && look !== 'leader';
    return {
      node,
      name,
      isCutOff,
      word: saysCut ? t('cut off') : state,
      look: saysCut ? 'out' : look,
      ariaLabel: isCutOff
        ? t('Placement driver {name}, {state}, cut off', { name, state })
        : t('Placement driver {name}, {state}', { name, state }),
    };
  });
}
