// Wraps the Keys view's pictures in a shared frame, and passes them the lesson's state, such as whether a question is open.

import type { ComponentType } from 'react';
import { t } from '../../../language/translate.ts';
import { keysSwitch } from '../../actions/table/keys-switch.ts';
import { PictureSwitch } from '../controls/picture-switch.tsx';
import { PictureFrame } from '../../drawing/picture-frame.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { useRoute } from '../../navigation/navigate.ts';
import {
  isQuestionOpen,
  useInScene,
  useScene,
  type SceneState,
} from '../../state/lesson/scene-store.ts';
import { useModel } from '../../state/cluster/live.ts';
import type { PictureProps } from './picture-parts.tsx';
import { orderedMap } from '../../../projections/topics/pd/ordered-map.ts';

import type { ViewName } from '../../../projections/pictures/views/names.ts';
import type { ViewProps } from '../../drawing/view-props.ts';
import { PictureProgress } from '../../components/last-picture.tsx';
import { Loading } from '../../components/loading.tsx';

function questionOf(state: SceneState): PictureProps['question'] {
  const { scene, steps, touched, phase } = state;
  if (scene === null || touched) return null;
  if (isQuestionOpen(state) || phase === 'coming') return 'open';
  return scene.script.slice(steps.length).some(({ ask }) => ask !== null) ? 'ahead' : null;
}

interface KeyPictureProps extends ViewProps {
  readonly View: ComponentType<PictureProps>;
}

export function KeyPicture({ View, ...view }: KeyPictureProps) {
  const question = useScene(questionOf);
  const step = useScene(({ scene, steps }) => `${scene?.id} ${steps.length}`);
  const inScene = useInScene();
  const projected = view.isPresented === true;
  const tools = useRoute((route) => !inScene || route.tools === true) && !projected;
  return (
    <PictureFrame view={view} className="keys">
      {tools && <KeysHeader name={view.name} />}
      {/* The header's switch must stay on screen while a picture loads, or it would lose the focus. */}
      <Loading withScreen={!tools} whileLoading={<PictureProgress />}>
        <View {...view} question={question} step={step} tools={tools} projected={projected} />
      </Loading>
    </PictureFrame>
  );
}

function KeysHeader({ name }: { readonly name: ViewName }) {
  const { phone } = useScreenKind();
  const { keys, regions } = useModel(orderedMap);
  const choices = keysSwitch(name);
  // Show no header for lesson-only pictures, which the switch does not offer.
  if (!choices.some(({ isOn }) => isOn)) return null;
  const control = <PictureSwitch name={t('What Keys shows')} choices={choices} />;
  if (phone) return <PictureHead>{control}</PictureHead>;
  return (
    <PictureHead
      title={t('{keys, plural, =0 {No keys} one {# key} other {# keys}}', { keys })}
      about={t('in {regions, plural, one {# Region} other {# Regions}}', {
        regions: regions.length,
      })}
    >
      {control}
    </PictureHead>
  );
}
