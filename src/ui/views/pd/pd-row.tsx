// PD's members on one line under a picture, and what the group is doing. Tools and menus work on them as on stores.

import { Fragment, memo } from 'react';
import { t } from '../../../language/translate.ts';
import { pdLeader } from '../../../projections/cluster/pd-group.ts';
import { canTalk } from '../../../projections/cluster/reach.ts';
import type { World } from '../../../projections/state/world.ts';
import { groupWords } from '../../../projections/pd/pd-group-words.ts';
import { useTouch } from '../controls/use-touch.ts';
import { useModel } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { memberModels } from './member-model.ts';

/** In the units of the drawing. */
export const PD_ROW = 52;

function rowOf(world: World) {
  const members = memberModels(world);
  const [what, then] = groupWords(world);
  const cuts = members.map(({ node }, i) => !canTalk(world, members[i - 1]?.node ?? node, node));
  return { members, cuts, what, then, hasLeader: pdLeader(world) !== null };
}

export const PdRow = memo(function PdRow() {
  const { members, cuts, what, then, hasLeader } = useModel(rowOf);
  const { chooseNode } = useTouch(null);
  const chosen = useViewer(({ selection }) => (selection?.type === 'node' ? selection.node : null));
  return (
    <div
      className="pd-row"
      role="group"
      aria-label={t('PD’s members')}
      data-many={members.length > 3}
    >
      <p className="pd-row-head">
        <strong>PD</strong> <span>{t('{count} members', { count: members.length })}</span>
      </p>
      {members.map(({ node, name, word, look, isCutOff, ariaLabel }, i) => (
        <Fragment key={node}>
          {i > 0 && <span className="pd-row-link" data-cut={cuts[i]} />}
          <button
            type="button"
            className="pd-member"
            data-node={node}
            data-look={look}
            data-cut={isCutOff}
            aria-pressed={node === chosen}
            aria-label={ariaLabel}
            onClick={({ shiftKey }) => chooseNode(node, shiftKey)}
          >
            <strong>{name}</strong> <span>{word}</span>
          </button>
        </Fragment>
      ))}
      <p className="pd-row-words" data-out={!hasLeader} title={`${what} ${then}`}>
        <strong>{what}</strong> <span>{then}</span>
      </p>
    </div>
  );
});
