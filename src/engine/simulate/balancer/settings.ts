import type { BalancerSetting } from '../../../kubernetes/balancers/traits.js';
import type { ScenarioChoices } from '../engine/choices.js';
import { isDirectApiPath } from '../nodes/population.js';
import type { Balancer } from './balancers.js';

/** The declared value of a setting, or else the option that this scenario explores. */
export function resolveSetting<T extends boolean | number | 'none'>(
  choices: ScenarioChoices,
  balancer: Balancer,
  setting: BalancerSetting<T>,
  options: readonly T[],
  words: readonly string[],
): T {
  if (setting.value !== undefined) return setting.value;
  const place = balancer.placeOf(setting.field);
  const name = isDirectApiPath(balancer.name) ? 'the load balancer in front of the API servers' : balancer.name;
  const index = choices.pick({
    key: `${balancer.name}/${setting.field}`,
    kind: 'fact',
    options: words,
    ...(setting.clauses && { clauses: options.map((option) => setting.clauses![String(option)]!) }),
    likely: Math.max(0, options.indexOf(setting.default)),
    what: setting.what ?? `${setting.field.replaceAll('/', '.')} of ${name}`,
    place,
  });
  return options[index]!;
}

export function closesAtMarkDown(choices: ScenarioChoices, balancer: Balancer): boolean {
  const { closes } = balancer.traits;
  return resolveSetting(choices, balancer, closes, [false, true], [closes.words.false ?? 'keeps them', closes.words.true ?? 'closes them']);
}
