// Edits a link's latency, jitter, loss, duplication and reordering, in one direction or both, with presets. Each
// direction becomes one command, which is previewed above the button.

import { Popover } from 'radix-ui';
import { t } from '../../../language/translate.ts';
import { Slider } from '../../components/slider.tsx';
import { useState } from 'react';
import { Button } from '../../components/button.tsx';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { behaveAlike } from '../../../projections/topics/network/link.ts';
import { linkKey, newLink } from '../../../projections/state/world.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { linkWords } from '../../../projections/topics/network/link-words.ts';
import type { LinkProperties } from '../../../sim/network.ts';
import { useLive } from '../../state/cluster/live.ts';
import { setViewer, useViewer, type Entity } from '../../state/selection/viewer-store.ts';
import { restoreFocus, pointOf } from '../action-bar/open-menu.ts';
import { linkCommand } from '../../actions/tool-commands.ts';
import { issueAll } from '../../actions/apply-tool.ts';

type LinkTarget = Extract<Entity, { type: 'link' }>;

export function LinkEditor() {
  const opened = useViewer((viewer) => viewer.opened);
  if (opened?.what !== 'link' || opened.target.type !== 'link') return null;
  const { target } = opened;
  const close = () => setViewer({ opened: null });
  const title = t('Link {from} to {to}', { from: nodeName(target.from), to: nodeName(target.to) });
  return (
    <Popover.Root open onOpenChange={(open) => !open && close()}>
      <Popover.Anchor asChild>
        <span className="menu-anchor" style={pointOf(opened)} />
      </Popover.Anchor>
      <Popover.Portal>
        <Popover.Content
          className="link-editor floating"
          aria-label={title}
          sideOffset={8}
          collisionPadding={8}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            restoreFocus();
          }}
        >
          <Editor target={target} onDone={close} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

function Editor({ target, onDone }: { target: LinkTarget; onDone: () => void }) {
  const live = useLive();
  const { from, to } = target;
  const { world } = live.source;
  const [both, setBoth] = useState(target.both);
  const [normal] = useState(() => newLink(world, from, to));
  const [link, setLink] = useState<LinkProperties>(world.links[linkKey(from, to)] ?? normal);
  const commands = [linkCommand({ ...link, from, to })];
  if (both) commands.push(linkCommand({ ...link, from: to, to: from }));
  const set = (change: Partial<LinkProperties>) => setLink((old) => ({ ...old, ...change }));
  return (
    <>
      <div className="link-editor-head">
        <h2 className="small-heading">{t('Link (context: network)')}</h2>
        <div className="link-ways" role="group" aria-label={t('Direction')}>
          <Button look="chip" aria-pressed={!both} onClick={() => setBoth(false)}>
            {t('{from} to {to}', { from: nodeName(from), to: nodeName(to) })}
          </Button>
          <Button look="chip" aria-pressed={both} onClick={() => setBoth(true)}>
            {t('both ways')}
          </Button>
        </div>
      </div>
      <div className="link-presets" role="group" aria-label={t('Presets')}>
        {[{ name: t('Normal'), link: normal }, ...linkPresets()].map((preset) => (
          <button
            key={preset.name}
            type="button"
            className="link-preset"
            aria-pressed={behaveAlike(preset.link, link)}
            onClick={() => setLink(preset.link)}
          >
            <span>{preset.name}</span>
            <small>{linkWords(preset.link)}</small>
          </button>
        ))}
      </div>
      <SliderField
        name={t('Latency')}
        unit="ms"
        min={1}
        max={1000}
        value={link.latency / 1000}
        onChange={(ms) =>
          set({ latency: ms * 1000, jitter: Math.min(link.jitter, (ms - 1) * 1000) })
        }
      />
      <SliderField
        name={t('Jitter, up or down')}
        unit="ms"
        value={link.jitter / 1000}
        min={0}
        max={link.latency / 1000 - 1}
        onChange={(ms) => set({ jitter: ms * 1000 })}
      />
      {rateFields().map(({ name, property }) => (
        <SliderField
          key={property}
          name={name}
          unit="%"
          min={0}
          max={100}
          parts={10}
          value={link[property] / 10_000}
          onChange={(share) => set({ [property]: Math.round(share * 10_000) })}
        />
      ))}
      <p className="fine-print">{t('Only Raft messages can be duplicated or reordered.')}</p>
      <code className="link-line">{commands.map(printCommand).join('\n')}</code>
      <div className="dialog-actions link-done">
        <Button look="small" onClick={onDone}>
          {t('Cancel')}
        </Button>
        <Button
          look="small primary"
          icon="check"
          onClick={() => {
            issueAll(live, commands);
            onDone();
          }}
        >
          {t('Set')}
        </Button>
      </div>
    </>
  );
}

const rateFields = () =>
  [
    { name: t('Lost'), property: 'lossPerMillion' },
    { name: t('Duplicated'), property: 'duplicatePerMillion' },
    { name: t('Reordered'), property: 'reorderPerMillion' },
  ] as const;

interface SliderFieldProps {
  readonly name: string;
  readonly unit: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  /** The typed value is rounded to this many steps per unit. The slider moves in whole units. */
  readonly parts?: number;
  readonly onChange: (value: number) => void;
}

/** A slider with a number input beside it. */
function SliderField({ name, unit, value, min, max, parts = 1, onChange }: SliderFieldProps) {
  const clamp = (number: number) =>
    Math.min(Math.max(Math.round(number * parts) / parts, min), Math.max(min, max));
  const shown = clamp(value);
  const onInput = (text: string) => {
    const typed = Number(text);
    if (text !== '' && Number.isFinite(typed)) onChange(clamp(typed));
  };
  return (
    <div className="quality">
      <span className="quality-name">{name}</span>
      <Slider
        className="slider quality-slider"
        name={name}
        value={shown}
        valueText={`${shown} ${unit}`}
        min={min}
        max={Math.max(max, min + 1)}
        disabled={max <= min}
        onChoose={onChange}
      />
      <input
        className="input quality-number"
        type="number"
        min={min}
        max={max}
        aria-label={t('{name}, {unit}', { name, unit })}
        step={1 / parts}
        value={shown}
        onChange={({ target }) => onInput(target.value)}
      />
      <span className="fine-print">{unit}</span>
    </div>
  );
}

/** Takes latency and jitter in milliseconds, and the percentages of messages lost, duplicated and reordered. */
const quality = (
  [latency, jitter]: readonly [number, number],
  [lost, duplicated, reordered]: readonly [number, number, number] = [0, 0, 0],
): LinkProperties => ({
  latency: latency * 1000,
  jitter: jitter * 1000,
  lossPerMillion: lost * 10_000,
  duplicatePerMillion: duplicated * 10_000,
  reorderPerMillion: reordered * 10_000,
});

/** Loom's network is slower than a real one so that messages can be watched, but the presets keep realistic proportions. */
const linkPresets = () => [
  { name: t('LAN'), link: quality([2, 1]) },
  { name: t('Two cities'), link: quality([10, 2]) },
  { name: t('WAN'), link: quality([80, 15]) },
  { name: t('Satellite'), link: quality([300, 30]) },
  { name: t('Lossy Wi-Fi'), link: quality([12, 10], [5, 1, 2]) },
  { name: t('Bad day'), link: quality([200, 150], [20, 5, 10]) },
];
