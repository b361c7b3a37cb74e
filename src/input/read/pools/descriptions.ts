/** What a provider's command line prints about a node pool, or about a list of them. */
import { registered } from '../../../model/registry.js';
import { readingOf } from '../balancers/reading.js';
import { pathKeys, textAt, valueAt } from '../../../model/values.js';
import { identified } from '../../../model/wording.js';
import { poolTraitsOf } from '../../../kubernetes/platforms/rollouts.js';
import { problem } from '../explain/problem.js';
import type { Adapter } from '../fragment.js';
import type { PoolFormat } from './configuration.js';
import { labelsIn, taintsIn } from './label-fields.js';
import { readApiFields } from './settings.js';

const formatOf = (item: unknown): PoolFormat | undefined =>
  registered('platformDescriptions').find(({ name, accepts }) => textAt(item, name) !== undefined && accepts(item));

const itemsOf = (document: unknown): readonly unknown[] => (Array.isArray(document) ? document : [document]);

export const poolDescriptions: Adapter = {
  accepts: (document) => itemsOf(document).length > 0 && itemsOf(document).every(formatOf),
  read(document, index, { file }) {
    const results = itemsOf(document).map((item, position) => {
      const format = formatOf(item)!;
      const pointer = Array.isArray(document) ? `/${index}/${position}` : `/${index}`;
      const pointerOf = (path: string): string => pathKeys(path).join('/');
      const name = textAt(item, format.name)!;
      const [labels, taints] = [labelsIn(valueAt(item, format.labels)), taintsIn(valueAt(item, format.taints))];
      if (!labels || !taints) {
        const [field, expected] = labels
          ? [format.taints, 'a list of taints with a key and an effect']
          : [format.labels, 'a map of strings'];
        const message = identified(`${field} of the pool ${name} must be ${expected}`, 'pools/invalid-field', field, name);
        return problem('input/schema', { file, pointer: `${pointer}/${pointerOf(field)}` }, message, 'save the description again');
      }
      const { options, unsimulated } = readApiFields(poolTraitsOf(format.platform), valueAt(item, format.root ?? ''));
      return {
        platform: format.platform,
        name,
        template: { labels, taints, hasOtherLabels: format.hasOtherLabels?.(item) ?? false },
        settings: options,
        unsimulated,
        at: { file, pointer, fields: { '': pointerOf(format.name) } },
      };
    });
    const problems = results.filter((result) => 'rule' in result);
    if (problems.length > 0) return { fragments: [], plans: [], problems, invalid: true };
    const pools = results.filter((result) => 'template' in result);
    return readingOf({ format: 'pools', authority: 'dumped', at: { file, pointer: `/${index}` }, pools, problems: [] });
  },
};
