/** Puts the cells of tables in languages other than English and Chinese into the English vocabulary. */
import type { Inventory } from '../../../model/inventory.js';
import { inEnglish, kindsInOtherLanguages, translateAction } from '../markdown/languages.js';
import { definiteTarget } from '../markdown/prose/steps.js';
import { namedTarget, paceOf, targetOf, withoutPace } from '../markdown/prose/targets.js';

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
