// How an operation came to its answer: from the question through messages, entry and commit to what the client was told,
// each a line of the event list that leads to its moment.

import { useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import { wayOf } from '../../../projections/triggers/triggers.ts';
import { clock } from '../../../projections/state/format.ts';
import { lineKey, lineText, type Line } from '../../../projections/wording/line.ts';
import { useAllLines, useLive } from '../../state/cluster/live.ts';
import { useInSceneVoice } from '../../state/lesson/scene-voice.ts';
import { GlyphMark } from '../job-frame/glyph.tsx';

export function OperationWay({ op }: { op: number }) {
  const { source } = useLive();
  const lines = useInSceneVoice(useAllLines());
  const way = useMemo(() => wayOf({ ...source.told(), lines }, op), [source, lines, op]);
  if (way.length === 0) return null;
  return (
    <section className="job-part" aria-label={t('How it went')}>
      <h3 className="panel-heading">{t('How it went')}</h3>
      <ol>
        {way.map((line) => (
          <Step key={lineKey(line)} line={line} onGo={() => source.lookBack.toRecord(line.lastN)} />
        ))}
      </ol>
    </section>
  );
}

const Step = ({ line, onGo }: { line: Line; onGo: () => void }) => (
  <li className="event-row">
    <button type="button" className="job-row event-button" onClick={onGo}>
      <time className="event-time">{clock(line.at)}</time>
      <GlyphMark glyph={line.glyph} />
      <span className="event-text">{lineText(line)}</span>
    </button>
  </li>
);
