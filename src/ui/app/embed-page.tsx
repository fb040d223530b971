// Starts the page in `?embed` mode. It replaces main.tsx, so it has no storage or offline copy.

import { createRoot } from 'react-dom/client';
import { must } from '../../base/assert.ts';
import { startKeys } from '../navigation/keys.ts';
import { onVisit, startNavigation } from '../navigation/navigate.ts';
import { useEncodingQuestions } from '../platform/encoding-questions.ts';
import { followLanguage } from '../platform/language.ts';
import { loadStyles } from '../screens/embed/embed-files.ts';
import { reloadOnUpdate, resumeEmbed } from '../screens/embed/embed-update.ts';
import { Embed } from '../screens/embed/embed.tsx';
import { setViewer } from '../state/selection/viewer-store.ts';
import * as extras from '../views/cluster/extras.ts';
import { setExtras } from '../views/cluster/use-extras.ts';
import { TEST_HOOKS } from './test-hooks.ts';
import { asWork } from '../../browser/protocol/pending-work.ts';

/** Follows the system color scheme, unless the script in index.html has set a theme from the URL. */
function followTheme(): void {
  const { dataset } = document.documentElement;
  const fixed = dataset['theme'];
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const show = (): void => {
    const isDark = fixed === undefined ? dark.matches : fixed === 'dark';
    const theme = isDark ? 'dark' : 'light';
    dataset['theme'] = theme;
    setViewer({ theme });
  };
  dark.addEventListener('change', show);
  show();
}

export async function startEmbed(): Promise<void> {
  followLanguage();
  followTheme();
  setExtras(extras);
  useEncodingQuestions.setState({ canAsk: false });
  startNavigation(undefined);
  startKeys();
  reloadOnUpdate();
  onVisit(resumeEmbed);
  window.loomTest = TEST_HOOKS;
  await asWork('styles', loadStyles());
  createRoot(must(document.getElementById('root'), 'the root')).render(<Embed />);
}
