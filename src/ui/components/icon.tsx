// Loom's own icons: 16 by 16, drawn in the text color with a stroke width of 1.5 and round caps.

export const PATHS = {
  play: 'M5 3.5v9l7.5-4.5z',
  pause: 'M5.5 3.5v9M10.5 3.5v9',
  step: 'M4 4v8l5.5-4zM12 4v8',
  'step-back': 'M12 4v8L6.5 8zM4 4v8',
  next: 'M3 4v8l5-4zM8 4v8l5-4z',
  previous: 'M13 4v8L8 8zM8 4v8L3 8z',
  kill: 'M8 2v5.5M4.6 4.4a5 5 0 1 0 6.8 0',
  freeze:
    'M3.5 2.5h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1zM6.2 5.5v5M9.8 5.5v5',
  restart: 'M12.8 6.2A5.2 5.2 0 1 0 13.2 9M13 2.8v3.6H9.4',
  cut: 'M3.4 5.2 13 10.6M3.4 10.8 13 5.4M2 4.2a1.7 1.7 0 1 0 3.4 0 1.7 1.7 0 1 0-3.4 0M2 11.8a1.7 1.7 0 1 0 3.4 0 1.7 1.7 0 1 0-3.4 0',
  merge: 'M8 2.5v11M1.5 8h4M3.6 5.6 6 8l-2.4 2.4M14.5 8h-4M12.4 5.6 10 8l2.4 2.4',
  heal: 'M1.5 8h3M11.5 8h3M4.5 5.5h2a2.5 2.5 0 0 1 0 5h-2zM11.5 5.5h-1.2a2.5 2.5 0 0 0 0 5h1.2z',
  send: 'M2.5 8h10.5M9 4l4 4-4 4',
  undo: 'M6 3 2.8 6.2 6 9.4M3 6.2h6.2a3.6 3.6 0 0 1 0 7.2H7',
  close: 'M4 4l8 8M12 4l-8 8',
  alert: 'M2 8a6 6 0 1 0 12 0A6 6 0 1 0 2 8M8 4.8v3.8M8 11.1v.1',
  info: 'M2 8a6 6 0 1 0 12 0A6 6 0 1 0 2 8M8 7.4v3.8M8 4.9v.1',
  question: 'M4.8 5.2a3.2 3.2 0 1 1 4.6 3.1C8.4 8.8 8 9.4 8 10.2M8 13.8v.1',
  branch: 'M2 11.5h12M4 11.5c4 0 3-7 7-7h3',
  check: 'M3 8.5 6.3 12 13 4.5',
  moon: 'M13 9.6A5.6 5.6 0 0 1 6.4 3a5.4 5.4 0 1 0 6.6 6.6z',
  sun: 'M5 8a3 3 0 1 0 6 0 3 3 0 1 0-6 0M8 1.2v1.6M8 13.2v1.6M1.2 8h1.6M13.2 8h1.6M3.2 3.2l1.1 1.1M11.7 11.7l1.1 1.1M3.2 12.8l1.1-1.1M11.7 4.3l1.1-1.1',
  language:
    'M1.5 3.5h8M5.5 2v1.5M7.8 3.5C7.2 6.5 5 9 2 10.2M3.4 5.5c.8 1.8 2.2 3.2 4 4.1M8.5 14l3-7 3 7M9.5 11.8h4',
  help: 'M2 8a6 6 0 1 0 12 0A6 6 0 1 0 2 8M6.2 6.2a1.9 1.9 0 1 1 2.6 2c-.6.3-.8.6-.8 1.2M8 11.6v.1',
  book: 'M8 3.6C6.6 2.7 4.7 2.5 2.5 2.6v9.8c2.2-.1 4.1.1 5.5 1 1.4-.9 3.3-1.1 5.5-1V2.6C11.3 2.5 9.4 2.7 8 3.6zM8 3.6v9.8',
  panels: 'M2.5 3h11v10h-11zM6.5 3v10M6.5 9.5h7',
  console: 'M2.5 4.5 6 8l-3.5 3.5M8 12h5.5',
  trace: 'M2.5 4h5M5.5 8h5.5M9 12h4.5',
  filter: 'M2.5 4.5h11M4.5 8h7M6.5 11.5h3',
  more: 'M3.5 8v.01M8 8v.01M12.5 8v.01',
  grip: 'M5.5 3v.01M10.5 3v.01M5.5 8v.01M10.5 8v.01M5.5 13v.01M10.5 13v.01',
  down: 'M4.5 6.5 8 10l3.5-3.5',
  up: 'M4.5 9.5 8 6l3.5 3.5',
  search: 'M2.5 7a4.5 4.5 0 1 0 9 0 4.5 4.5 0 1 0-9 0M10.3 10.3 13.5 13.5',
  legend: 'M2.5 3h3v3h-3zM2.5 10h3v3h-3zM8.5 4.5h5M8.5 11.5h5',
  flag: 'M4 14V2.5M4 3h8.5l-2 2.8 2 2.7H4',
  left: 'M9.5 4 5.5 8l4 4',
  right: 'M6.5 4l4 4-4 4',
  add: 'M8 3v10M3 8h10',
  retire: 'M6.5 2.5h-3v11h3M6.5 8h7M10.5 5l3 3-3 3',
  trash: 'M3 4.5h10M6 4.5V3h4v1.5M4.3 4.5l.6 8.5h6.2l.6-8.5M6.8 7v4M9.2 7v4',
  download: 'M8 2.5v8M4.8 7.5 8 10.7l3.2-3.2M3 13.5h10',
  upload: 'M8 10.7v-8M4.8 5.7 8 2.5l3.2 3.2M3 13.5h10',
  disk: 'M3 4.2c0-1 2.2-1.7 5-1.7s5 .7 5 1.7-2.2 1.7-5 1.7-5-.7-5-1.7zM3 4.2v7.6c0 1 2.2 1.7 5 1.7s5-.7 5-1.7V4.2',
  print: 'M4.5 6V2.5h7V6M4.5 11.5h-2V6h11v5.5h-2M4.5 9.5h7v4h-7z',
  stage: 'M2.5 3.5h11v7.5h-11zM8 11v2.5M5 13.5h6',
  list: 'M2.5 4.5h11M4.5 8h7M6.5 11.5h3',
  drop: 'M1.5 8h7M10 5.5l4.5 5M14.5 5.5 10 10.5',
  clock: 'M2.5 8a5.5 5.5 0 1 0 11 0 5.5 5.5 0 1 0-11 0M8 4.8V8l2.2 1.6',
  twin: 'M2.5 9.5a3.5 3.5 0 1 0 7 0 3.5 3.5 0 1 0-7 0M7.4 4.7a3.5 3.5 0 1 1 2.2 5.9',
  hold: 'M2.5 8a5.5 5.5 0 1 0 11 0 5.5 5.5 0 1 0-11 0M6.6 6v4M9.4 6v4',
  slow: 'M5 2.5h6v2.6L8 8l3 2.9v2.6H5v-2.6L8 8 5 5.1z',
  lossy: 'M1.5 8H4M6 8h2.2M10.2 6l4 4M14.2 6l-4 4',
  unlock: 'M8.6 7V4.6a2.4 2.4 0 0 1 4.8 0v1M3 7h8v6H3z',
  lock: 'M5.2 7V5.2a2.8 2.8 0 0 1 5.6 0V7M4 7h8v6H4z',
  messages: 'M2.5 4h11v7h-6l-3 2.5V11h-2zM5.5 6.6h5M5.5 8.6h3',
  versions: 'M2.5 4h6M4.5 8h9M2.5 12h4M9 12h4.5',
  map: 'M2.5 3.5h11v9h-11zM2.5 6.5h11M2.5 9.5h11',
  zigzag: 'M2 3h12M2 13h12M3.5 3 8 13l4.5-10',
  'zoom-in': 'M2.5 7a4.5 4.5 0 1 0 9 0 4.5 4.5 0 1 0-9 0M10.3 10.3 13.5 13.5M5 7h4M7 5v4',
  'zoom-out': 'M2.5 7a4.5 4.5 0 1 0 9 0 4.5 4.5 0 1 0-9 0M10.3 10.3 13.5 13.5M5 7h4',
  folder: 'M2.5 3.5h4L8 5.5h5.5v7h-11z',
  inbox: 'M2.5 9 4.5 3h7l2 6v4h-11zM2.5 9h3.2a2.4 2.4 0 0 0 4.6 0h3.2',
  link: 'M6.8 9.2a2.6 2.6 0 0 0 3.7 0l2-2a2.6 2.6 0 0 0-3.7-3.7l-1 1M9.2 6.8a2.6 2.6 0 0 0-3.7 0l-2 2a2.6 2.6 0 0 0 3.7 3.7l1-1',
  eye: 'M1.8 8C3.4 5.2 5.5 3.8 8 3.8S12.6 5.2 14.2 8c-1.6 2.8-3.7 4.2-6.2 4.2S3.4 10.8 1.8 8zM6.2 8a1.8 1.8 0 1 0 3.6 0 1.8 1.8 0 1 0-3.6 0',
  flask: 'M5.5 2.5h5M6.5 2.5v4L3 13.5h10L9.5 6.5v-4M4.8 10.5h6.4',
  target: 'M8 2v3M8 11v3M2 8h3M11 8h3M4.5 8a3.5 3.5 0 1 0 7 0 3.5 3.5 0 1 0-7 0',
} as const;

export type IconName = keyof typeof PATHS;

const FILLED: readonly IconName[] = ['play'];

/** Renders an icon, hidden from screen readers because the surrounding control has its own accessible name. */
export function Icon({ name, size = 16 }: { name: IconName; size?: number }) {
  return (
    <svg
      className="icon"
      viewBox="0 0 16 16"
      style={{ width: `calc(${size} * var(--px))`, height: `calc(${size} * var(--px))` }}
      fill={FILLED.includes(name) ? 'currentColor' : 'none'}
      stroke="currentColor"
      strokeWidth={name === 'more' ? 2.4 : 1.5}
      strokeLinecap="round"
      strokeLinejoin="round"
      aria-hidden="true"
    >
      <path d={PATHS[name]} />
    </svg>
  );
}

/** A CSS cursor with an icon beside the pointer. It is dark with a light halo, so it shows on any background. */
export function iconCursor(name: IconName): string {
  // Untranslated: it is SVG.
  const lines = (color: string, width: number) =>
    `<g fill="none" stroke="${color}" stroke-width="${width}" stroke-linecap="round" stroke-linejoin="round"><path d="M1 1l6 2-4 4z"/><path transform="translate(9 9)" d="${PATHS[name]}"/></g>`;
  // Untranslated: it is SVG.
  const picture = `<svg xmlns="http://www.w3.org/2000/svg" width="28" height="28" viewBox="0 0 28 28">${lines('#fbfaf7', 5)}${lines('#1b1f24', 1.7)}</svg>`;
  return `url("data:image/svg+xml,${encodeURIComponent(picture)}") 1 1`;
}

/** Loom's logo: three threads woven through three others. */
export function Logo({ size = 22 }: { size?: number }) {
  return (
    <svg
      viewBox="0 0 32 32"
      style={{ width: `calc(${size} * var(--px))`, height: `calc(${size} * var(--px))` }}
      fill="none"
      stroke="currentColor"
      strokeWidth="3"
      strokeLinecap="round"
      aria-hidden="true"
    >
      <path d="M9 4v8.5M9 19.5V28M16 4v1.5M16 12.5v7M16 26.5V28M23 4v8.5M23 19.5V28" />
      <path d="M4 9h1.5M12.5 9h7M26.5 9H28M4 16h8.5M19.5 16H28M4 23h1.5M12.5 23h7M26.5 23H28" />
    </svg>
  );
}

/** The six-dot drag handle, in an 8 by 14 box. It must be stroked with round caps. */
export const GRIP_PATH = 'M1.5 2v0M6.5 2v0M1.5 7v0M6.5 7v0M1.5 12v0M6.5 12v0';
