// A selected client, opened beside its card: its form, Why and More.

import { useRef, useState } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { t } from '../../../language/translate.ts';
import { generalActions } from '../../actions/table/table.ts';
import { elementOf } from '../../actions/thing-element.ts';
import { CloseButton } from '../../components/close-button.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { select, type Target } from '../../state/selection/viewer-store.ts';
import { ClientForm } from '../client-form/client-form.tsx';
import { boxIn, thingBox, useMeasuring } from './measure.ts';
import { ThingButtons } from './thing-buttons.tsx';
import { useActions } from './use-actions.ts';
import { useBarFocus } from './use-bar-focus.ts';

interface Props {
  readonly frame: Element;
  readonly thing: Extract<Target, { type: 'node' }>;
}

interface Placed {
  readonly left: number;
  readonly top: number;
}

const MARGIN = 8;

function placeOf(
  frame: Element,
  element: Element | null,
  form: HTMLElement,
  phone: boolean,
): Placed {
  const box = thingBox(frame, element?.closest('.actor') ?? element);
  const { clientWidth, clientHeight } = frame;
  const stage = boxIn(frame, frame.querySelector('.stage') ?? frame);
  const height = form.parentElement?.offsetHeight ?? 0;
  // A phone has little room, so there the form takes the place of the card.
  const below = box === null ? stage.y + MARGIN : box.y + (phone ? 0 : box.height + MARGIN);
  const top = box === null || below + height <= clientHeight ? below : box.y - MARGIN - height;
  return {
    left: Math.max(MARGIN, Math.min(box?.x ?? 0, clientWidth - form.offsetWidth - 2 * MARGIN)),
    top: Math.max(0, Math.min(top, clientHeight - height)),
  };
}

export function OpenClient({ frame, thing }: Props) {
  const { phone } = useScreenKind();
  const { node } = thing;
  const whole = useRef<HTMLElement>(null);
  const body = useRef<HTMLDivElement>(null);
  const element = useRef<Element | null>(null);
  const [placed, setPlaced] = useState<Placed | null>(null);
  const others = useActions((live) =>
    generalActions(live)
      .filter(
        ({ section, id }) =>
          id === 'add-client' || (section === 'clients' && id !== `form-${node}`),
      )
      .map((action) => ({ ...action, section: 'clients', heading: t('Clients') })),
  );
  useBarFocus(whole, element);
  useMeasuring(frame, () => {
    element.current = elementOf(thing, frame);
    const next = body.current && placeOf(frame, element.current, body.current, phone);
    if (!equalPlain(placed, next)) setPlaced(next);
  });
  return (
    <section
      ref={whole}
      className="thing-bar open-client"
      aria-label={t('Write or read with {client}', { client: node })}
      data-where={placed === null ? undefined : 'thing'}
      style={{ left: placed?.left, top: placed?.top }}
      onKeyDown={({ key, target }) => {
        // A field keeps single keys to itself, so the page's Esc does not reach it.
        if (key === 'Escape' && target instanceof HTMLInputElement) select(null);
      }}
    >
      <header className="open-client-head">
        <strong>{node}</strong>
        {t('client')}
        <CloseButton closes={t('Close')} onClose={() => select(null)} />
      </header>
      <div ref={body} className="open-client-body">
        <ClientForm client={node} />
        <ThingButtons thing={thing} more={others} />
      </div>
    </section>
  );
}
