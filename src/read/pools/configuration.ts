import type { NodeAmount, RolloutOptions } from '../../model/rollout.js';

export type PartialOptions = { readonly [Key in keyof RolloutOptions]?: RolloutOptions[Key] | undefined };

export const definedOptions = (options: PartialOptions): RolloutOptions =>
  Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));

export function parseAmount(text = ''): NodeAmount | undefined {
  if (/^\d+%$/.test(text)) return text;
  return /^\d+$/.test(text) ? Number(text) : undefined;
}
