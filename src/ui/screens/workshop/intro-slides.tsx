// The slides before a workshop plan's first lesson, which introduce the terms that the lessons assume.

import type { ReactNode } from 'react';
import { rich, type TextPart } from '../../../language/translate.ts';
import { Emphasized } from '../../components/emphasized.tsx';
import { ShrinkToFit, SlideFrame } from '../present/slide-frame.tsx';
import { RegionsSketch, StoresSketch } from './intro-sketches.tsx';

interface Props {
  readonly title: string;
  readonly picture: ReactNode;
  readonly paragraphs: readonly (readonly TextPart[])[];
}

const Illustrated = ({ title, picture, paragraphs }: Props): ReactNode => (
  <SlideFrame title={title}>
    <div className="slide-split slide-intro">
      <ShrinkToFit>
        <div>
          {paragraphs.map((parts, i) => (
            <p key={i}>
              <Emphasized parts={parts} />
            </p>
          ))}
        </div>
      </ShrinkToFit>
      {picture}
    </div>
  </SlideFrame>
);

export const IntroSlide = ({ title }: { readonly title: string }): ReactNode => (
  <Illustrated
    title={title}
    picture={<StoresSketch />}
    paragraphs={[
      rich('<strong>TiKV</strong> is a database that runs on several computers.'),
      rich(
        'It keeps each value under a <strong>key</strong>. Here, the key ann has the value 100.',
      ),
      rich('Each computer is a <strong>store</strong>. Three stores keep copies, so one can fail.'),
      rich('A <strong>client</strong> is a program that reads and writes keys.'),
    ]}
  />
);

export const PrimerSlide = ({ title }: { readonly title: string }): ReactNode => (
  <Illustrated
    title={title}
    picture={<RegionsSketch />}
    paragraphs={[
      rich('The keys are spread over the stores in ranges, called <strong>Regions</strong>.'),
      rich(
        'One copy of each Region is its <strong>leader</strong>. It takes the requests, and keeps the other copies up to date.',
      ),
      rich(
        'A service called <strong>PD</strong> hands out <strong>timestamps</strong>, each larger than the last.',
      ),
      rich('Here, ann and bob are in different Regions, so no single write can change both.'),
    ]}
  />
);
