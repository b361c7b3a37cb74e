import { stringOf } from '../../../model/values.js';
import { withoutUrlCredentials } from './flags.js';
import { REDACTED } from './fields.js';

/** Directives whose arguments are kept. Others, such as `credentials` of the etcd plugin, keep only their name. */
const KEEPS_ARGUMENTS = new Set(
  'cache fallthrough forward health import kubernetes lameduck max_concurrent pods prometheus proxy ready reload ttl'.split(' '),
);
const QUOTED_OR_COMMENT = /"(?:\\[\s\S]|[^"\\])*"|#.*/g;

/** A Corefile with its server blocks, plugins and options, without comments and without arguments that could be credentials. */
export function trimCorefile(corefile: unknown): string {
  const text = stringOf(corefile).replace(QUOTED_OR_COMMENT, (match) => (match.startsWith('#') ? '' : REDACTED));
  return text.split('\n').map(trimLine).join('\n');
}

function trimLine(line: string): string {
  let directive: string | undefined;
  return line.trimEnd().replace(/\S+/g, (word) => {
    if (word === '{' || word === '}') {
      directive = undefined;
      return word;
    }
    const isKept = directive === undefined || KEEPS_ARGUMENTS.has(directive);
    directive ??= word;
    return isKept ? withoutUrlCredentials(word) : REDACTED;
  });
}
