// Draws one opened round of the figure Election.

import { curveLinearClosed, line } from 'd3';
import { Ballot, Label, Thing, Tile } from '../kit/sheet.tsx';
import type { Panel, PlacedBallot } from './stacks-layout.ts';

const outline = line().curve(curveLinearClosed);

/** It lies below the lanes. */
export function RoundBand({ panel: { band, box, isNewest } }: { panel: Panel }) {
  return (
    <g className="election-round" data-newest={isNewest || undefined}>
      <path d={outline(band) ?? ''} />
      <rect {...box} rx={10} />
    </g>
  );
}

const STATES = {
  counted: 'given',
  'on-its-way': 'on-its-way',
  uncounted: 'on-its-way',
  refused: 'refused',
  asked: 'missing',
  silent: 'missing',
} as const;

function StackedBallot({ ballot }: { ballot: PlacedBallot }) {
  const { vote, box, words, mark, isMarked } = ballot;
  const hue = vote.state === 'refused' ? 'fault' : 'election';
  const drawn =
    isMarked && vote.state !== 'asked' ? (
      <>
        <Tile {...box} hue={hue} look="solid" />
        {words !== null && (
          <Label
            x={words.x}
            y={words.y}
            size={words.size}
            weight={700}
            anchor="middle"
            hue={hue}
            ink="on"
          >
            {words.text}
          </Label>
        )}
      </>
    ) : (
      <>
        {isMarked && <Tile {...box} hue="cloth" look="dashed" isMarked />}
        <Ballot {...box} state={STATES[vote.state]} size={words?.size ?? 0}>
          {words?.text ?? ''}
        </Ballot>
      </>
    );
  return mark === null ? drawn : <Thing refs={[mark]}>{drawn}</Thing>;
}

interface RoundPanelProps {
  readonly panel: Panel;
  readonly isMarked: (ref: string) => boolean;
}

export function RoundPanel({ panel, isMarked }: RoundPanelProps) {
  const { round, isNewest, caption, title, stacks, majority } = panel;
  const term = `term:${round.term}`;
  return (
    <>
      {caption !== null && (
        <Label
          x={caption.x}
          y={caption.y}
          size={caption.size}
          weight={600}
          anchor="middle"
          hue="election"
          ink="hue"
        >
          {caption.text}
        </Label>
      )}
      <Thing refs={[term]}>
        <text
          className="figure-label election-result"
          x={title.x}
          y={title.y}
          fontSize={title.size}
        >
          {title.parts.map(({ text, tone }, i) => (
            <tspan
              key={i}
              data-violet={(tone === 'strong' ? isNewest : isMarked(term)) || undefined}
            >
              {text}
            </tspan>
          ))}
        </text>
      </Thing>
      {stacks.map(({ base, name, hasWon, ballots }) => (
        <g key={base.x}>
          <line
            className="election-base"
            x1={base.x}
            x2={base.x + base.width}
            y1={base.y}
            y2={base.y}
          />
          {name !== null && (
            <Label
              x={name.x}
              y={name.y}
              size={name.size}
              weight={hasWon ? 700 : 400}
              anchor="middle"
            >
              {name.text}
            </Label>
          )}
          {ballots.map((ballot) => (
            <StackedBallot key={ballot.vote.voter} ballot={ballot} />
          ))}
        </g>
      ))}
      {majority !== null && (
        <Thing refs={['mark:majority']}>
          <path
            className="election-majority"
            data-marked={(isNewest && isMarked('mark:majority')) || undefined}
            d={`M${majority.line.x} ${majority.line.y}h${majority.line.width}`}
          />
          {majority.words !== null && (
            <Label
              x={majority.words.x}
              y={majority.words.y}
              size={majority.words.size}
              weight={600}
              hue="election"
              ink="hue"
            >
              {majority.words.text}
            </Label>
          )}
        </Thing>
      )}
    </>
  );
}
