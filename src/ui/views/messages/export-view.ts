// Exports the main picture as SVG, the Messages diagram for Mermaid, and the journal for Perfetto.

import { t } from '../../../language/translate.ts';
import { mermaidOf } from '../../../projections/pictures/spacetime/mermaid.ts';
import { TraceWriter } from '../../../projections/pictures/spacetime/perfetto.ts';
import { clock, commas } from '../../../projections/state/format.ts';
import { svgOf } from '../../drawing/svg-export.ts';
import type { Live } from '../../state/cluster/live.ts';
import { download } from '../../actions/report-and-save.ts';
import { showStatus } from '../../state/selection/viewer-store.ts';
import { visibleMessages } from './messages-options.ts';

async function saveSvg({ source }: Live): Promise<void> {
  // A diagram with many lanes scrolls, so export it on its own, at its full height.
  const part = document.querySelector('.st-picture') ?? document.querySelector('.stage');
  if (part === null) return showStatus('export', t('No view is open.'), true);
  const at = clock(source.shownAt());
  const name = `loom-${at}s.svg`;
  download(await svgOf(part, t('Loom at {at} s', { at })), name, 'image/svg+xml');
  return showStatus('export', t('Saved the view as {name}.', { name }));
}

function saveMermaid(live: Live): void {
  const { diagram, range, span } = visibleMessages(live);
  download(mermaidOf(diagram, range), 'loom.mmd', 'text/plain');
  showStatus(
    'export',
    t('Saved {from} to {to}\u00a0s as loom.mmd. Choose the range in Messages.', {
      from: clock(span.from),
      to: clock(span.to),
    }),
  );
}

function savePerfetto({ session, source }: Live): void {
  const records = session.kept();
  const parts: string[] = [];
  const trace = new TraceWriter((text) => parts.push(text));
  trace.take(records, source.live);
  trace.end(Math.round(source.liveAt()));
  download(parts.join(''), 'loom-trace.json');
  const count = commas(records.length);
  showStatus(
    'export',
    records[0]?.n === 0
      ? t('Saved all {count} records as loom-trace.json. Open it in Perfetto or Chrome DevTools.', {
          count,
        })
      : t(
          'Saved the newest {count} records as loom-trace.json. Open it in Perfetto or Chrome DevTools.',
          { count },
        ),
  );
}

export const SAVE = { svg: saveSvg, mermaid: saveMermaid, perfetto: savePerfetto };
