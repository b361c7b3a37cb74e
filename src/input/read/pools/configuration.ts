import type { NodeAmount, RolloutOptions } from '../../../model/rollout.js';

export type PartialOptions = { readonly [Key in keyof RolloutOptions]?: RolloutOptions[Key] | undefined };

export function parseAmount(text = ''): NodeAmount | undefined {
  if (/^\d+%$/.test(text)) return text;
  return /^\d+$/.test(text) ? Number(text) : undefined;
}

export const parseDuration = (text: string): string | undefined => (text === '0' ? '0s' : /^(?:\d+(?:ms|[hms]))+$/.exec(text)?.[0]);

/** What a platform's `descriptions.ts` exports: where its command line prints the facts of a node pool. Strings are paths. */
export interface PoolFormat {
  /** A key of `pools` of the platform. */
  readonly platform: string;
  readonly accepts: (document: unknown) => boolean;
  readonly name: string;
  readonly labels: string;
  readonly taints: string;
  readonly hasOtherLabels?: (document: unknown) => boolean;
  /** The field that wraps the pool. */
  readonly root?: string;
}
