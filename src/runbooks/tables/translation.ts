/** Puts the cells of tables in languages other than English and Chinese into the English vocabulary. */
import type { Inventory } from '../../model/inventory.js';
import { inEnglish } from '../markdown/languages.js';
import { paceOf, withoutPace } from '../markdown/prose/quantities.js';
import { definiteTarget } from '../markdown/prose/steps.js';
import { namedTarget, targetOf } from '../markdown/prose/targets.js';
import { kindsInOtherLanguages, translateAction } from '../markdown/prose/translated-actions.js';

export const nodesInEnglish = (text: string): string => inEnglish(text);

/** The English for a cell that only asks for one action on nodes. Any other cell stays as it is. */
export function actionInEnglish(text: string, inventory: Inventory): string {
  if (kindsInOtherLanguages(text).length === 0) return text;
  const named = namedTarget(text, inventory);
  const words = inEnglish(named?.rest ?? text);
  const target = named ? { ...named, rest: withoutPace(words) } : definiteTarget({ target: targetOf(withoutPace(words), inventory) });
  const verb = (target?.rest ?? withoutPace(words))
    .replaceAll(/[\s,、`]+/g, ' ')
    .replace(/(?<=node) (?=[を을를])/, '')
    .trim();
  const sentence = [verb, `${verb} node`, `node ${verb}`, `node${verb}`].find((one) => translateAction(one) !== one);
  if (sentence === undefined) return text;
  const batch = paceOf(words, target?.nodes.length ?? Number.NaN) ?? (target?.kind === 'each' ? 1 : undefined);
  const object = `${target?.nodes.join(' ') ?? ''}${batch ? ` ${batch} at a time` : ''}`;
  return translateAction(sentence).replace('the node', () => object);
}
