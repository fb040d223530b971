// Renders the manual inside the Help dialog: the table of contents, the current page and the search.

import {
  useLayoutEffect,
  useMemo,
  useRef,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
} from 'react';
import { ENGLISH, languageNow, t } from '../../../language/translate.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { placeOf } from '../../../lessons/road.ts';
import { Button } from '../../components/button.tsx';
import { sentence } from '../../components/sentence.tsx';
import { openHelp, routeNow } from '../../navigation/navigate.ts';
import { useOffline } from '../../platform/offline.ts';
import { ownAddress } from '../../platform/own-files.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useWhy } from '../../state/selection/why-store.ts';
import { useSession } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { idOf, type Page } from './markdown.ts';
import { currentPlace } from './moved.ts';
import { allPages, groups, INDEX, isOnlyInEnglish } from './pages.ts';
import {
  enterManual,
  goBack,
  goTo,
  noteScroll,
  useReader,
  type ManualPosition,
} from './reader-store.ts';
import { placeFor, type HelpContext } from './screen-place.ts';
import { Search } from './search-field.tsx';
import { bestOf } from './search.ts';

/** Handles link clicks in pages, the table of contents and search results. Each link's destination is in `data-place`. */
function onLinkClick(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('[data-place]') : null;
  if (link === null) return;
  event.preventDefault();
  goTo(link.getAttribute('data-place') ?? INDEX);
}

function onKeyDown(event: KeyboardEvent): void {
  if (event.target instanceof HTMLInputElement || event.key !== 'Backspace') return;
  event.preventDefault();
  goBack();
}

function sceneKind(): HelpContext['scene'] {
  const { scene } = useScene.getState();
  if (scene === null) return null;
  const kind = placeOf(scene.id)?.kind;
  if (kind === 'story' || kind === 'drill') return kind;
  return scene.challenge === null ? 'lesson' : 'challenge';
}

const helpContext = (session: Session): HelpContext => ({
  route: routeNow(),
  view: useViewer.getState().view,
  scene: sceneKind(),
  isWhyOpen: useWhy.getState().open !== null,
  isPlayground: session.state().playground !== null,
});

export function Manual() {
  const { visit, earlier, query, contentsOpen } = useReader();
  const session = useSession();
  useLayoutEffect(() => {
    enterManual(currentPlace(routeNow().help ?? ''), placeFor(helpContext(session)));
    // The manual has its own Back button, so its pages share one browser history entry.
    const showPlace = (): void => {
      if (routeNow().help !== undefined) openHelp(useReader.getState().visit.place);
    };
    showPlace();
    return useReader.subscribe(showPlace);
  }, [session]);
  const [name] = visit.place.split('#');
  const page = allPages().find((each) => each.name === name) ?? allPages()[0];
  const searching = query.trim() !== '';
  return (
    <div
      className="help-manual"
      data-contents={contentsOpen}
      onClick={onLinkClick}
      onKeyDown={onKeyDown}
    >
      <div className="help-buttons">
        <Button look="plain" icon="left" disabled={earlier.length === 0} onClick={goBack}>
          {t('Back')}
        </Button>
        <Button
          look="plain"
          icon="list"
          className="help-contents-button"
          aria-expanded={contentsOpen}
          onClick={() => useReader.setState({ contentsOpen: !contentsOpen })}
        >
          {t('Contents')}
        </Button>
      </div>
      <Search />
      <Contents shown={page} />
      {page && visit.place !== '' && <Article page={page} visit={visit} hidden={searching} />}
    </div>
  );
}

const langOf = (page: Page): string | undefined => (isOnlyInEnglish(page) ? 'en' : undefined);

function Contents({ shown }: { shown: Page | undefined }) {
  const link = (place: string, text: string, current = false) => (
    <a href={`#/${place}`} data-place={place} aria-current={current ? 'page' : undefined}>
      {text}
    </a>
  );
  const sectionsOf = ({ name, sections }: Page) =>
    sections
      .filter(({ level }) => level === 2)
      .map(({ anchor, heading }) => <li key={anchor}>{link(`${name}#${anchor}`, heading)}</li>);
  return (
    <nav className="help-contents" aria-label={t('Contents')}>
      {groups().map(({ title, pages }) => (
        <div key={title}>
          {title !== '' && <p>{title}</p>}
          <ul aria-label={title || undefined}>
            {pages.map((page) => (
              <li key={page.name}>
                {link(page.name, page.title, page === shown)}
                {page === shown && page.name !== INDEX && (
                  <ul lang={langOf(page)}>{sectionsOf(page)}</ul>
                )}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </nav>
  );
}

/** A section can be a long table, so this marks the row or paragraph that matched and scrolls to it. */
function showMatch(heading: Element, query: string, article: HTMLElement): void {
  const parts = [heading];
  // Collect the blocks up to the next heading, which is the next element with an id.
  for (let block = heading.nextElementSibling; block?.id === ''; block = block.nextElementSibling)
    parts.push(...(block.matches('table, ul, ol') ? block.querySelectorAll('tr, li') : [block]));
  const texts = parts.map((part) => part.textContent);
  const match = parts[bestOf(texts, query)];
  if (match === undefined || match === heading) return;
  match.classList.add('help-found');
  const box = match.getBoundingClientRect();
  const view = article.getBoundingClientRect();
  if (box.bottom > view.bottom) article.scrollTop += box.top - view.top - view.height / 4;
}

function Article({ page, visit, hidden }: { page: Page; visit: ManualPosition; hidden: boolean }) {
  const article = useRef<HTMLElement>(null);
  const html = useMemo(() => ({ __html: page.html() }), [page]);
  useLayoutEffect(() => {
    const element = article.current;
    if (element === null) return;
    const [, anchor] = visit.place.split('#');
    const heading = anchor === undefined ? null : document.getElementById(idOf(anchor));
    const bannerHeight = element.querySelector('.help-only-english')?.clientHeight ?? 0;
    element.scrollTop = visit.scrollTop ?? (heading?.offsetTop ?? 0) - bannerHeight;
    element.querySelector('.help-found')?.classList.remove('help-found');
    if (heading && visit.foundBy && visit.scrollTop === null)
      showMatch(heading, visit.foundBy, element);
    noteScroll(element.scrollTop);
    // Focus the heading for keyboard and screen reader users, or the search field if the user went back to a search.
    heading?.setAttribute('tabindex', '-1');
    const { query, earlyQuery } = useReader.getState();
    if (earlyQuery !== null) useReader.setState({ query: earlyQuery, earlyQuery: null });
    const searching = query !== '' || earlyQuery !== null;
    const target = searching ? document.getElementById('manual-search') : (heading ?? element);
    target?.focus({ preventScroll: true });
  }, [visit]);
  return (
    <article
      className="help-page markdown"
      aria-label={page.title}
      data-hidden={hidden}
      tabIndex={0}
      ref={article}
      onScroll={(event) => noteScroll(event.currentTarget.scrollTop)}
    >
      {isOnlyInEnglish(page) && (
        <p className="help-only-english">{t('This part of the manual is only in English.')}</p>
      )}
      {/* The pages are Loom's own, and markdown-it escapes all of their text. */}
      <div lang={langOf(page)} dangerouslySetInnerHTML={html} />
      <Footer />
    </article>
  );
}

const offlineWords = () => ({
  'not-yet': t('Loom is still loading what it needs to work without a network.'),
  'until-reload': t(
    'Every lesson works without a network until you load the page again. Over https or on localhost it would also work after that.',
  ),
  always: t('Every lesson works without a network, also when you load the page again.'),
});

const CORRECTING = 'architecture.md#correcting-a-translation';

const linkToCorrecting = (words: ReactNode): ReactNode => (
  <a href={`#/${CORRECTING}`} data-place={CORRECTING}>
    {words}
  </a>
);

function Footer() {
  const works = useOffline((offline) => offline.works);
  return (
    <div className="help-colophon">
      {languageNow() !== ENGLISH && (
        <p>
          {sentence(
            'A language model made this translation, and <link>you can correct it</link>. Most of the manual is only in English.',
            { link: linkToCorrecting },
          )}
        </p>
      )}
      <p>{offlineWords()[works]}</p>
      <p>
        {t('Loom {version}, revision {revision}. Apache License 2.0.', {
          version: __VERSION__,
          revision: __BUILD_ID__,
        })}{' '}
        <a href={ownAddress('licenses.txt', 'text/plain;charset=utf-8')} target="_blank">
          {t('Licenses of the packages in it')}
        </a>
      </p>
    </div>
  );
}
