// The components of every view. `projections/views/registry.ts` has the names. (architecture.md#adding-a-view)

import type { ComponentType, ReactNode } from 'react';
import { named, familyOf, type ViewName, type FigureName } from '../../projections/views/names.ts';
import { later } from '../components/later.ts';
import { Loading } from '../components/loading.tsx';
import type { TextProps, ViewProps } from '../drawing/view-props.ts';
import { ClusterText } from './cluster/cluster-text.tsx';
import { ClusterView } from './cluster/cluster-view.tsx';
import { FigureText } from './figures/figure-text.tsx';
import type { DrawingProps } from './figures/kit/drawing.ts';
import { InsideText } from './inside/inside-text.tsx';
import { KeyPicture } from './keys/key-picture.tsx';
import { ClientMapText, MapText, RowsOnDiskText } from './keys/keys-text.tsx';
import { TraceText } from './trace/trace-text.tsx';
import type { PictureProps } from './keys/picture-parts.tsx';

interface ViewParts {
  /** This is not a component, so that views with the same frame keep it, and the focus in it, when one replaces another. */
  readonly draw: (props: ViewProps) => ReactNode;
  /** Handouts print this text form, or else the cluster's. */
  readonly Text?: ComponentType<TextProps>;
  /** This takes the side panel below the headline. */
  readonly Panel?: ComponentType;
  /** The same, but only while an event is selected. A view of events lists no transactions there. */
  readonly EventPanel?: ComponentType;
}

const FigureView = later(() => import('./figures/figure-view.tsx'), 'FigureView');

const plain = (Drawing: ComponentType<ViewProps>, rest?: Omit<ViewParts, 'draw'>): ViewParts => ({
  draw: (props) => <Drawing {...props} />,
  ...rest,
});

const figure = (Drawing: ComponentType<DrawingProps<never>>): ViewParts => ({
  draw: (props) => <FigureView {...props} name={props.name as FigureName} Drawing={Drawing} />,
  Text: FigureText,
});

const ofKeys = (
  Text: ComponentType<TextProps>,
  Drawing: ComponentType<PictureProps>,
): ViewParts => ({
  draw: (props) => <KeyPicture {...props} View={Drawing} />,
  Text,
});

export const VIEW_PARTS: Readonly<Record<ViewName, ViewParts>> = {
  logs: figure(later(() => import('./figures/logs/logs-drawing.tsx'), 'LogsDrawing')),
  election: figure(
    later(() => import('./figures/election/election-drawing.tsx'), 'ElectionDrawing'),
  ),
  majority: figure(
    later(() => import('./figures/majority/majority-drawing.tsx'), 'MajorityDrawing'),
  ),
  timestamps: figure(
    later(() => import('./figures/timestamps/timestamps-drawing.tsx'), 'TimestampsDrawing'),
  ),
  race: figure(later(() => import('./figures/race/race-drawing.tsx'), 'RaceDrawing')),
  merge: figure(later(() => import('./figures/merge/merge-drawing.tsx'), 'MergeDrawing')),
  freshness: plain(
    later(() => import('./figures/freshness/freshness-view.tsx'), 'FreshnessView'),
    { Text: FigureText },
  ),
  // The workbench opens with one of these two, so they load with it.
  ring: plain(ClusterView),
  weave: plain(ClusterView),
  inside: plain(
    later(() => import('./inside/inside-view.tsx'), 'InsideView'),
    { Text: InsideText },
  ),
  map: ofKeys(
    MapText,
    later(() => import('./keys/map-view.tsx'), 'MapView'),
  ),
  versions: ofKeys(
    RowsOnDiskText,
    later(() => import('./keys/rows-on-disk-view.tsx'), 'RowsOnDiskView'),
  ),
  'range-or-hash': ofKeys(
    MapText,
    later(() => import('./keys/range-or-hash-view.tsx'), 'RangeOrHashView'),
  ),
  'client-map': ofKeys(
    ClientMapText,
    later(() => import('./keys/client-map-view.tsx'), 'ClientMapView'),
  ),
  chronicle: plain(
    later(() => import('./versions/versions-view.tsx'), 'VersionsView'),
    { Panel: later(() => import('./versions/versions-panel.tsx'), 'VersionsPanel') },
  ),
  spacetime: plain(
    later(() => import('./messages/messages-view.tsx'), 'MessagesView'),
    { EventPanel: later(() => import('./messages/messages-panel.tsx'), 'MessagesPanel') },
  ),
  calls: plain(later(() => import('./calls/program-stage.tsx'), 'CallsView')),
  trace: plain(
    later(() => import('./trace/trace-view.tsx'), 'TraceView'),
    { Text: TraceText },
  ),
  compare: plain(
    later(() => import('./commit-paths/compare-view.tsx'), 'CompareView'),
    { Panel: later(() => import('./commit-paths/compare-panel.tsx'), 'ComparePanel') },
  ),
};

/** Each frame has its own boundary, because React would keep the last view mounted while the next one loads. */
export const View = (props: ViewProps): ReactNode => (
  <Loading key={familyOf(props.name) ?? props.name} shows={props.name}>
    {VIEW_PARTS[props.name].draw(props)}
  </Loading>
);

export function ViewText(props: TextProps): ReactNode {
  const { Text = ClusterText } = VIEW_PARTS[named(props.question.picture).view];
  return <Text {...props} />;
}
