// Lists all cluster settings under their TiKV and PD names, with the current value, Loom's default and TiKV's default.
// Settings that can change at runtime are editable, with errors shown next to the field.

import { useState, type FormEvent } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { commas } from '../../../projections/state/format.ts';
import { settingsInUse } from '../../../projections/state/pd.ts';
import { changeableSettings } from '../../../tikv/changeable-settings.ts';
import { settingDescription } from '../../../projections/topics/cluster/setting-words.ts';
import { SETTINGS, type Setting, type SettingName } from '../../../tikv/config.ts';
import { TUNED_ONLY } from '../../../tikv/tuning.ts';
import { useLive, useModel, useSession } from '../../state/cluster/live.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { closeDialog } from '../../state/selection/dialogs.ts';
import { goToTune } from '../../actions/open-tune.ts';
import { issueLogged } from '../../actions/tools.ts';

const NAMES = Object.keys(SETTINGS) as SettingName[];
const GROUPS = [...new Set(NAMES.map((name) => name.split('.')[0] ?? ''))];
/** Tune changes the election timeout by the length of a tick, but people look for it under the number of ticks. */
const isTuned = (name: SettingName): boolean =>
  name in TUNED_ONLY || name === 'raftstore.raft-election-timeout-ticks';

export function SettingList() {
  const [filter, setFilter] = useState('');
  const query = filter.trim().toLowerCase();
  const matches = (name: SettingName) =>
    query === '' || `${name} ${settingDescription(name)}`.toLowerCase().includes(query);
  const namesIn = (group: string) =>
    NAMES.filter((name) => name.startsWith(`${group}.`) && matches(name));
  const groups = GROUPS.filter((group) => namesIn(group).length > 0);
  return (
    <>
      <input
        className="input settings-filter"
        type="search"
        aria-label={t('Find a setting')}
        placeholder={t('Find a setting')}
        value={filter}
        onChange={({ target }) => setFilter(target.value)}
      />
      {groups.length === 0 && <p className="panel-empty">{t('No setting matches.')}</p>}
      {groups.map((group) => (
        <section key={group} aria-label={group}>
          <h3 className="settings-group small-heading">{group}</h3>
          <ul>
            {namesIn(group).map((name) => (
              <SettingRow key={name} name={name} />
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}

function unitOf({ unit }: Setting): string {
  if (unit === 'bytes') return t('bytes');
  return unit === 'ms' ? unit : '';
}

function valueWords(setting: Setting, value: number | boolean): string {
  if (typeof value === 'boolean') return value ? t('on') : t('off');
  const unit = unitOf(setting);
  return unit === '' ? commas(value) : `${commas(value)}\u00a0${unit}`;
}

function SettingRow({ name }: { name: SettingName }) {
  const setting: Setting = SETTINGS[name];
  const value = useModel((world) => settingsInUse(world)[name], [name]);
  const isDefault = useModel(({ settings }) => settings[name] === setting.teach, [name]);
  return (
    <li className="setting">
      <div className="setting-words">
        <p className="setting-name">{name}</p>
        <p className="setting-what">{settingDescription(name)}</p>
        <p className="fine-print setting-defaults">
          {paragraph([
            isDefault
              ? null
              : t('Loom’s default is {value}.', { value: valueWords(setting, setting.teach) }),
            t('TiKV: {value}.', { value: valueWords(setting, setting.tikv) }),
          ])}
        </p>
      </div>
      {changeableSettings.includes(name) ? (
        <SettingForm key={String(value)} name={name} value={value} />
      ) : isTuned(name) ? (
        <TunedValue>{valueWords(setting, value)}</TunedValue>
      ) : (
        <p className="setting-fixed" title={t('It cannot change while the cluster runs.')}>
          {valueWords(setting, value)}
        </p>
      )}
    </li>
  );
}

/** A lesson has no Tune button, so there the value stands alone. */
function TunedValue({ children }: { readonly children: string }) {
  const live = useLive();
  const isInScene = useInScene();
  const open = (): void => {
    closeDialog();
    goToTune(live);
  };
  return (
    <div className="setting-form">
      <p className="setting-fixed">{children}</p>
      {!isInScene && (
        <Button look="text" onClick={open}>
          {t('Change it in Tune')}
        </Button>
      )}
    </div>
  );
}

function SettingForm({ name, value }: { name: SettingName; value: number | boolean }) {
  const session = useSession();
  const setting: Setting = SETTINGS[name];
  const [text, setText] = useState(String(value));
  const [problem, setProblem] = useState<string | null>(null);
  const set = async (next: number | boolean): Promise<void> => {
    const result = await issueLogged(session, { type: 'config-set', name, value: next });
    setProblem(result.ok ? null : result.reason);
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const next = Number(text.replaceAll(',', ''));
    if (text.trim() === '' || Number.isNaN(next)) return setProblem(t('Enter a number.'));
    return void set(next);
  };
  const problemId = problem === null ? undefined : `problem-${name}`;
  return (
    <form className="setting-form" onSubmit={submit}>
      {typeof value === 'boolean' ? (
        <label className="setting-switch">
          <input
            type="checkbox"
            aria-label={name}
            checked={value}
            onChange={() => void set(!value)}
            aria-describedby={problemId}
          />
          {value ? t('on') : t('off')}
        </label>
      ) : (
        <>
          <input
            className="input setting-value"
            aria-label={name}
            inputMode="decimal"
            aria-invalid={problem !== null}
            value={text}
            onChange={({ target }) => {
              setText(target.value);
              setProblem(null);
            }}
            aria-describedby={problemId}
          />
          <span className="fine-print setting-unit">{unitOf(setting)}</span>
          <Button type="submit" look="small" disabled={text === String(value)}>
            {t('Set')}
          </Button>
        </>
      )}
      {problem !== null && (
        <p className="setting-problem" id={problemId} role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}
