// Lists the outermost fields of a YAML or JSON text. It does not parse the text, so that it works on a broken or cut file too.
// Untranslated file: it holds only patterns.

/** Maps each field's name to the first word of its value, which is empty for a list or an object. */
export type TopFields = ReadonlyMap<string, string>;

const QUOTE = `["'“”‘’]?`;
const NAME_AND_WORD = String.raw`${QUOTE}([\w-]{1,40})${QUOTE}\s{0,9}[:：]\s{0,99}${QUOTE}([\w/-]*)`;
const BLOCK_FIELD = new RegExp(String.raw`^(\s*)${NAME_AND_WORD}`);
const FLOW_FIELD = new RegExp(String.raw`\s*${NAME_AND_WORD}`, 'y');
/** Strings are matched so that the punctuation inside them is skipped. */
const FLOW_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|[{}[\],]/g;

export function topFieldsOf(text: string): TopFields {
  const bare = text.replace(/[\u200B\uFEFF]/g, '').replace(/^(?:[ \t]*#|---|%YAML).*$/gm, '');
  return /^\s*\{/.test(bare) ? flowFields(bare) : blockFields(bare);
}

function flowFields(text: string): TopFields {
  const fields = new Map<string, string>();
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(FLOW_TOKEN)) {
    if (token === '{' || token === '[') depth += 1;
    if (token === '}' || token === ']') depth -= 1;
    if (depth !== 1 || (token !== '{' && token !== ',')) continue;
    FLOW_FIELD.lastIndex = index + 1;
    const [, name, word = ''] = FLOW_FIELD.exec(text) ?? [];
    if (name !== undefined) fields.set(name, word);
  }
  return fields;
}

/** The first field sets the indentation, because a file that was copied from a page may be indented as a whole. */
function blockFields(text: string): TopFields {
  const fields = new Map<string, string>();
  let outermost: number | undefined;
  for (const line of text.split(/\r\n?|\n/)) {
    const [, indent = '', name, word = ''] = BLOCK_FIELD.exec(line) ?? [];
    if (name === undefined) continue;
    outermost ??= indent.length;
    if (indent.length <= outermost && !fields.has(name)) fields.set(name, word);
  }
  return fields;
}
