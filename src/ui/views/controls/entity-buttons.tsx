// Renders a node's or Region's name as a button that selects it, or applies the active tool to it.

import type { ComponentProps } from 'react';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useTouch } from './use-touch.ts';

type NameProps = ComponentProps<'button'>;

export function NodeName({ node, className = '', ...rest }: NameProps & { node: NodeId }) {
  const { chooseNode } = useTouch();
  const isSelected = useViewer(
    ({ selection }) => selection?.type === 'node' && selection.node === node,
  );
  return (
    <button
      type="button"
      className={`named-thing ${className}`}
      data-node={node}
      aria-pressed={isSelected}
      onClick={({ shiftKey }) => chooseNode(node, shiftKey)}
      {...rest}
    />
  );
}

type RegionProps = NameProps & { region: RegionId };

export function RegionButton({ region, className = '', ...rest }: RegionProps) {
  const { chooseRegion } = useTouch();
  const isSelected = useViewer(
    ({ selection }) => selection?.type === 'region' && selection.region === region,
  );
  return (
    <button
      type="button"
      className={`named-thing ${className}`}
      data-region={region}
      aria-pressed={isSelected}
      onClick={({ shiftKey }) => chooseRegion(region, shiftKey)}
      {...rest}
    />
  );
}
