// Highlights what a lesson step refers to in the picture, by injecting CSS rules. Hovering over an entity or over its
// name in the text lights up both.
// Untranslated file: its strings are CSS.

import { useEffect } from 'react';
import { targetOf } from '../../actions/entity-element.ts';
import { lazily } from '../../components/lazy-component.ts';
import { renderNothing, Loading } from '../../components/loading.tsx';
import { useMarks } from '../../state/selection/marks-store.ts';
import { highlightShown, useScene } from '../../state/lesson/scene-store.ts';
import { selectorOf } from './mark-places.ts';

const ActionTarget = lazily(() => import('./action-target.tsx'), 'ActionTarget');

/** A link gets thicker, and everything else gets an outline. */
const MARKED = `outline: 3px solid var(--mark, var(--ink)); outline-offset: var(--mark-offset, 1px); --wire: 5px;`;
const LIT = `${MARKED} box-shadow: 0 0 7px 6px var(--replication); --wire: 8px;`;

function cssRule(ref: string, declarations: string): string {
  const selector = selectorOf(ref);
  return selector === null ? '' : `${selector} { ${declarations} }`;
}

/** Returns the name of the innermost entity that contains this element and is also highlighted in the text (as a chip). */
function chipFor(target: Element): string | null {
  const chips = [...document.querySelectorAll<HTMLElement>('.mark-chip')].flatMap(({ dataset }) => {
    const ref = dataset['ref'] ?? '';
    const selector = selectorOf(ref);
    return selector === null ? [] : [{ ref, selector }];
  });
  for (let entity: Element | null = target; entity !== null; entity = entity.parentElement) {
    const chip = chips.find(({ selector }) => entity.matches(selector));
    if (chip !== undefined) return chip.ref;
  }
  // Check for a store separately, because its header and cards are drawn over its frame but are not its DOM children.
  const [hovered] = targetOf(target.closest('[data-cell], [data-node]')) ?? [];
  if (hovered?.type !== 'node') return null;
  return chips.find(({ ref }) => ref === `store:${hovered.node}`)?.ref ?? null;
}

/** Tracks the pointer over pictures other than figures. Chips and figures handle their own hover. */
function followPointer(): () => void {
  let lastLit: string | null = null;
  const onOver = ({ target }: PointerEvent): void => {
    if (!(target instanceof Element)) return;
    const handlesOwnHover = target.closest('.mark-chip, .figure-thing') !== null;
    const hovered = handlesOwnHover || target.closest('.stage') === null ? null : chipFor(target);
    if (hovered !== lastLit && !handlesOwnHover) useMarks.setState({ hovered });
    lastLit = hovered;
  };
  addEventListener('pointerover', onOver);
  return () => {
    removeEventListener('pointerover', onOver);
    // Clear the hover state, because a chip that is removed under the pointer gets no pointer-leave event.
    useMarks.setState({ hovered: null });
  };
}

/** Set `isAlone` if there is no lesson column beside the picture. */
export function SceneMarks({ isAlone = false }) {
  const hasAction = useScene(
    ({ scene, steps }) => scene?.script[steps.length]?.action !== undefined,
  );
  return (
    <>
      <Highlights />
      <Loading failed={renderNothing}>{hasAction && <ActionTarget isAlone={isAlone} />}</Loading>
    </>
  );
}

function Highlights() {
  const highlight = useScene(highlightShown);
  const lit = useMarks((marks) => marks.hovered);
  // Use the stronger, glowing style in a demo, whose caption has no highlighted words to draw the eye.
  const style = useScene(({ pointed }) => (pointed.length > 0 ? LIT : MARKED));
  useEffect(() => (highlight.length > 0 ? followPointer() : undefined), [highlight]);
  if (highlight.length === 0) return null;
  const rules = [...highlight.map((ref) => cssRule(ref, style)), cssRule(lit ?? '', LIT)];
  return <style data-highlight={highlight.join(' ')}>{`@layer fits { ${rules.join(' ')} }`}</style>;
}
