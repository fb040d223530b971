// The Requests control: a slider for the rate, a menu for the kind of requests, and the way to Traffic. Where the strip
// is too narrow for them, it is a button that opens them in a bottom sheet.

import { DropdownMenu } from 'radix-ui';
import { memo, useState, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { skippedRate } from '../../../../projections/pictures/cluster/traffic-picture.ts';
import { perSecond } from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import {
  choiceWordings,
  optionsOf,
  RATE_SCALES,
  rateWords,
  shortRate,
  withRate,
  type Demand,
} from '../../../../projections/pictures/cluster/demand.ts';
import { requestsChoicesOf } from '../../../../projections/topics/requests/requests.ts';
import { perform } from '../../../actions/table/action.ts';
import { trafficAction } from '../../../actions/table/cluster-actions.ts';
import { Button } from '../../../components/button.tsx';
import { Icon } from '../../../components/icon.tsx';
import { Menu } from '../../../components/menu.tsx';
import { Modal } from '../../../components/modal.tsx';
import { useRoute } from '../../../navigation/navigate.ts';
import { useLive, useModel, useSessionState } from '../../../state/cluster/live.ts';
import { useScene } from '../../../state/lesson/scene-store.ts';
import { Skipped } from '../traffic/skipped.tsx';
import { RateSlider } from './rate-slider.tsx';
import { useDemand, type Steering } from './use-demand.ts';

/** The width for the words on the menu's button. */
const CHOICE_WIDTH = 140;

interface Props {
  readonly steers: Demand['type'];
  readonly isButton: boolean;
}

export const RequestsControl = memo(function RequestsControl(props: Props): ReactNode {
  const steering = useDemand(props.steers);
  const [isOpen, setOpen] = useState(false);
  const { rate } = steering.demand;
  if (!props.isButton)
    return (
      <>
        <strong aria-hidden="true">{t('Requests')}</strong>
        <Fields {...steering} />
      </>
    );
  return (
    <>
      <button
        type="button"
        className="requests-opener"
        aria-haspopup="dialog"
        aria-label={t('Requests: {rate}', { rate: rateWords(rate) })}
        onClick={() => setOpen(true)}
      >
        <strong>{t('Requests')}</strong>
        {rate === 0 ? rateWords(0) : perSecond(rate)}
      </button>
      <Modal
        open={isOpen}
        onClose={() => setOpen(false)}
        title={t('Requests')}
        className="requests-sheet"
      >
        <Fields {...steering} onLeave={() => setOpen(false)} />
      </Modal>
    </>
  );
});

function Fields(props: Steering & { readonly onLeave?: () => void }): ReactNode {
  const { demand, isPending, change, onLeave } = props;
  return (
    <div className="requests-fields" data-steers={demand.type} aria-busy={isPending}>
      <RateSlider
        rate={demand.rate}
        {...RATE_SCALES[demand.type]}
        onChange={(rate) => change(withRate(demand, rate))}
      >
        {!isPending && (demand.type === 'traffic' ? <SkippedTraffic /> : <Shortfall />)}
      </RateSlider>
      <ChoiceMenu {...props} />
      <TrafficButton onLeave={onLeave} />
    </div>
  );
}

const SkippedTraffic = (): ReactNode => <Skipped rate={useModel(skippedRate)} isShort />;

function Shortfall(): ReactNode {
  const done = useModel(shortRate);
  if (done === null) return null;
  return (
    <span
      className="requests-done"
      title={t('A client skips its turn while it still waits for an earlier request.')}
    >
      {t('{done, number} get done', { done })}
    </span>
  );
}

function ChoiceMenu({ demand, change }: Steering): ReactNode {
  const choices = useModel(requestsChoicesOf);
  const wordings = choiceWordings(demand);
  const opener = (
    <Button
      look="small"
      className="requests-choice"
      aria-label={t('Kind of requests: {kind}', { kind: wordings[0] ?? '' })}
    >
      {fitting(wordings, 14, CHOICE_WIDTH)}
      <Icon name="down" size={14} />
    </Button>
  );
  return (
    <Menu opener={opener} className="menu floating requests-menu" align="end">
      {optionsOf(demand, choices).map(({ name, options }) => (
        <DropdownMenu.Group key={name} aria-label={name}>
          {options.map(({ label, hint, isOn, demand: next }) => (
            <DropdownMenu.Item
              key={label}
              className="menu-item"
              role="menuitemradio"
              aria-checked={isOn}
              aria-label={label}
              aria-description={hint}
              onSelect={() => equalPlain(next, demand) || change(next)}
            >
              <span className="menu-check">{isOn && <Icon name="check" />}</span>
              <span>
                {label}
                <small>{hint}</small>
              </span>
            </DropdownMenu.Item>
          ))}
        </DropdownMenu.Group>
      ))}
    </Menu>
  );
}

/** A lesson, a slide or a watched run is tied to its cluster, so it has no such button. */
function TrafficButton({ onLeave }: { readonly onLeave: (() => void) | undefined }): ReactNode {
  const live = useLive();
  const state = useSessionState();
  const isTied = useScene(({ scene, watched }) => scene !== null || watched !== null);
  const isPresent = useRoute(({ present }) => present === true);
  if (isTied || isPresent) return null;
  const action = trafficAction(state);
  return (
    <Button
      look="text"
      className="requests-traffic"
      hint={action.unavailable ?? action.hint}
      onClick={({ detail }) => {
        // The second click of a double click would switch back.
        if (detail > 1) return;
        onLeave?.();
        perform(live, action);
      }}
    >
      {state.cluster?.isTraffic ? action.label : t('Traffic')}
    </Button>
  );
}
