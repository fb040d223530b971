// Documents of the house, drawn: headings, paragraphs, lists, tables and code, as our Markdown has them and no more.

import { Fragment, type ReactNode } from 'react';
import './markdown.css';

/** A document without its title. */
export function Markdown({ text }: { text: string }) {
  return (
    <div className="markdown">
      {blocksOf(text).map((block, i) => (
        // A document does not change.
        <Block key={i} block={block} />
      ))}
    </div>
  );
}

/** Paragraphs, headings, lists, tables, and code with its empty lines; without remarks and the title. */
export function blocksOf(text: string): string[] {
  const blocks = text.trim().match(/^```[^]*?^```$|^(?:(?!```).+\n?)+/gm) ?? [];
  return blocks.map((block) => block.trim()).filter((block) => !/^(?:# |<!--)/.test(block));
}

/** The rows of a table, without its head. */
export const rowsOf = (table: string): string[][] =>
  table
    .split('\n')
    .slice(2)
    .map((line) => cellsOf(line));

const cellsOf = (line: string): string[] =>
  line
    .slice(2, -1)
    .split(/(?<!\\)\| ?/)
    .map((cell) => cell.trim().replaceAll('\\|', '|'));

/** `title`: the heading right above a table names it. */
function Block({ block, title }: { block: string; title?: string }) {
  const [first = '', ...others] = block.split('\n');
  if (first.startsWith('```'))
    return (
      <pre tabIndex={0}>
        <code>{others.slice(0, -1).join('\n')}</code>
      </pre>
    );
  if (first.startsWith('#')) {
    const words = first.replace(/^#+ /, '');
    return (
      <>
        <h3>{words}</h3>
        {others.length > 0 && <Block block={others.join('\n')} title={words} />}
      </>
    );
  }
  if (first.startsWith('|'))
    return <Table head={cellsOf(first)} rows={rowsOf(block)} title={title} />;
  if (!first.startsWith('- ')) return <p>{inline([first, ...others].join(' '))}</p>;
  return (
    <ul>
      {[first, ...others].map((line) => (
        <li key={line}>{inline(line.slice(2))}</li>
      ))}
    </ul>
  );
}

interface TableProps {
  readonly head: string[];
  readonly rows: string[][];
  readonly title: string | undefined;
}

const Table = ({ head, rows, title }: TableProps) => (
  <table data-columns={head.length} aria-label={title}>
    <thead>
      <tr>
        {head.map((cell) => (
          <th key={cell} scope="col">
            {cell}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {rows.map(([first = '', ...cells]) => (
        <tr key={first}>
          <th scope="row">{inline(first)}</th>
          {cells.map((cell, i) => (
            <td key={head[i + 1]}>{inline(cell)}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

/** Words with code and links in them. */
function inline(text: string): ReactNode[] {
  return text.split(/(`[^`]+`|\[[^\]]+\]\(https:[^)]+\))/).map((part, i) => {
    const [, words, address] = /^\[([^\]]+)\]\((.+)\)$/.exec(part) ?? [];
    if (address !== undefined)
      return (
        <a key={i} href={address}>
          {words}
        </a>
      );
    return part.startsWith('`') ? (
      <code key={i}>{part.slice(1, -1)}</code>
    ) : (
      <Fragment key={i}>{part}</Fragment>
    );
  });
}
