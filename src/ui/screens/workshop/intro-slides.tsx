// The slides that come before a plan's first lesson, and give the words that the lessons take for granted.

import type { ReactNode } from 'react';
import { rich, t } from '../../../language/translate.ts';
import { Emphasized } from '../../components/emphasized.tsx';
import { Fitted, SlideFrame } from '../present/slide-frame.tsx';
import { RegionsSketch, StoresSketch } from './intro-sketches.tsx';

interface Props {
  readonly title: string;
  readonly picture: ReactNode;
  readonly children: ReactNode;
}

const Illustrated = ({ title, picture, children }: Props): ReactNode => (
  <SlideFrame title={title}>
    <div className="slide-split slide-intro">
      <Fitted>
        <div>{children}</div>
      </Fitted>
      {picture}
    </div>
  </SlideFrame>
);

export const IntroSlide = ({ title }: { readonly title: string }): ReactNode => (
  <Illustrated title={title} picture={<StoresSketch />}>
    <p>
      <Emphasized
        parts={rich('<strong>TiKV</strong> is a database that runs on several computers.')}
      />
    </p>
    <p>
      <Emphasized
        parts={rich(
          'It keeps each value under a <strong>key</strong>. Here, the key ann has the value 100.',
        )}
      />
    </p>
    <p>
      <Emphasized
        parts={rich(
          'Each computer is a <strong>store</strong>. Three stores keep copies, so one can fail.',
        )}
      />
    </p>
    <p>
      <Emphasized
        parts={rich('A <strong>client</strong> is a program that reads and writes keys.')}
      />
    </p>
  </Illustrated>
);

export const PrimerSlide = ({ title }: { readonly title: string }): ReactNode => (
  <Illustrated title={title} picture={<RegionsSketch />}>
    <p>
      <Emphasized
        parts={rich(
          'The keys are spread over the stores in ranges, called <strong>Regions</strong>.',
        )}
      />
    </p>
    <p>
      <Emphasized
        parts={rich(
          'One copy of each Region is its <strong>leader</strong>. It takes the requests, and keeps the other copies up to date.',
        )}
      />
    </p>
    <p>
      <Emphasized
        parts={rich(
          'A service called <strong>PD</strong> hands out <strong>timestamps</strong>, each larger than the last.',
        )}
      />
    </p>
    <p>{t('Here, ann and bob are in different Regions, so no single write can change both.')}</p>
  </Illustrated>
);
