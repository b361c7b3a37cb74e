import { type Place, token } from '../../../model/place.js';
import type { Statement } from '../../../source/conf/statement.js';
import type { Given } from '../../../input/read/fragment.js';

/** A directive with its place. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly place: Place;
  readonly body: readonly Directive[];
}

/** The `stream` configuration in one file. */
export interface NginxFile {
  readonly place: Place;
  /** The directives of the `stream` block. Undefined if the file has none. */
  readonly stream: readonly Directive[] | undefined;
  /** Top-level directives that belong to a `stream` block if the file is included in one. */
  readonly loose: readonly Directive[];
}

/** Keeps only the directives that may belong to `stream`. */
export function fileOf(statements: readonly Statement[], place: Place): NginxFile {
  const all = statements.map((one) => directive(one, place));
  const streams = all.filter(({ name }) => name === 'stream');
  // An upstream next to HTTP servers belongs to them, unless the text also has a `stream` block (nginx -T).
  const web = streams.length === 0 && all.some(({ name, body }) => name === 'server' && isWeb(body));
  return {
    place,
    stream: streams.length > 0 ? streams.flatMap(({ body }) => body) : undefined,
    loose: all.filter(({ name, body }) => (name === 'server' ? !isWeb(body) : /^(?:upstream|map)$/.test(name) && !web)),
  };
}

/** A server is an HTTP server unless it has a `proxy_pass` to something other than a URL. */
const isWeb = (body: readonly Directive[]): boolean => !body.some(({ name, args }) => name === 'proxy_pass' && !args[0]?.includes('://'));

function directive({ name, words, body }: Statement, above: Place): Directive {
  const place = { file: above.file, pointer: `${above.pointer}/${token(name)}` };
  return {
    name: words[0].value,
    args: words.slice(1).map(({ value }) => value),
    place,
    // Skip blocks that cannot contain stream settings.
    body: /^(?:http|mail|events|location|if)$/.test(words[0].value) ? [] : (body ?? []).map((one) => directive(one, place)),
  };
}

/** An argument with its place; undefined where there is none. */
export const argument = ({ args, place }: Directive, index: number): Given<string> | undefined =>
  args[index] === undefined ? undefined : { value: args[index], place: { file: place.file, pointer: `${place.pointer}/${index + 1}` } };

/** The effective argument of a directive: the last one in the innermost block that has it. */
export function setting(name: string, ...blocks: readonly (readonly Directive[])[]): Given<string> | undefined {
  for (const block of blocks) {
    const found = block.findLast((one) => one.name === name);
    if (found) return argument(found, 0);
  }
  return undefined;
}
