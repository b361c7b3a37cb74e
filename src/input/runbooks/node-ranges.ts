/** Ranges of node names, such as `worker-1..4` and `10.0.0.11 - 10.0.0.13`. A range is taken whole or refused. */

const NAME = String.raw`[a-z\d]+(?:[-_.][a-z\d]+)*`;
const SYMBOL = String.raw` ?(?:\.{2,3}|[…~～〜–—至到]) ?`;
/** These also occur between a name and an unrelated number, so the last name must be written in full. */
const WORD = String.raw` - | (?:to|through|thru) |, ?(?:\.{3}|…),? ?`;
const RANGE = new RegExp(String.raw`(?<![\w.-])(${NAME})(?=(?:(${WORD})|(${SYMBOL}))(${NAME}))`, 'gi');
const UNIT = /^(?: ?(?:(?:min(?:ute)?|sec(?:ond)?|hour)s?\b|[smh]\b|[分秒%]|小时)|:\d)/i;

/** The first name of a range, split around the number that counts. */
interface Series {
  readonly prefix: string;
  readonly suffix: string;
  readonly first: string;
  readonly last: string;
}

/** Undefined unless the names differ in exactly one number. A bare number replaces the last number of the first name. */
function seriesOf(from: string, to: string): Series | undefined {
  const parts = from.split(/(\d+)/);
  const others = /^\d+$/.test(to) ? parts.with(Math.max(0, parts.length - 2), to) : to.split(/(\d+)/);
  const differing = [...parts.keys()].filter((index) => parts[index]!.toLowerCase() !== others[index]?.toLowerCase());
  const [index = 0] = differing;
  if (parts.length !== others.length || differing.length !== 1 || index % 2 === 0) return undefined;
  return { prefix: parts.slice(0, index).join(''), suffix: parts.slice(index + 1).join(''), first: parts[index]!, last: others[index]! };
}

/** All names of the series, or only the first one that is not a node. */
function namesOf({ prefix, suffix, first, last }: Series, isNode: (name: string) => boolean): string[] {
  const [from, to] = [Number(first), Number(last)];
  const width = from < to || first.startsWith('0') ? first.length : last.length;
  const names: string[] = [];
  for (let offset = 0; offset <= Math.abs(to - from); offset++) {
    const name = prefix + String(from + offset * Math.sign(to - from)).padStart(width, '0') + suffix;
    if (!isNode(name)) return [name];
    names.push(name);
  }
  return names;
}

/**
 * Writes out the ranges of nodes in a phrase. If a member is not a node, only that name remains, so that the phrase is reported like any
 * other with an unknown node. Ends that form no series are joined by a word that no instruction accepts.
 */
export function expandNodeRanges(text: string, isNode: (name: string) => boolean): string {
  let result = '';
  let position = 0;
  for (const { index, 1: from = '', 2: word, 3: symbol, 4: to = '' } of text.matchAll(RANGE)) {
    if (index < position || !(isNode(from) || isNode(to))) continue;
    const end = index + from.length + (word ?? symbol!).length + to.length;
    const isQuantity = /^\d+$/.test(to) && (word !== undefined || UNIT.test(text.slice(end, end + 10)));
    const series = isQuantity ? undefined : seriesOf(from, to);
    // `cp-1..x` would otherwise pass for a fully qualified name of cp-1.
    if (!series && !(isNode(from) && isNode(to)) && !symbol?.includes('..')) continue;
    result += text.slice(position, index) + (series ? namesOf(series, isNode).join(' ') : `${from} through ${to}`);
    position = end;
  }
  return result + text.slice(position);
}
