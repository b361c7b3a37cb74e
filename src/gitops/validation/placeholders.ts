/** Values that something replaces before the API server sees them. */

/** Stands for a value that cannot be judged: a placeholder, or one whose type has been reported as wrong. */
export const UNKNOWN = Symbol('unknown');

export const containsUnknown = (value: unknown): boolean =>
  value === UNKNOWN || (typeof value === 'object' && value !== null && Object.values(value).some(containsUnknown));

/** Variables of Flux, envsubst and kustomize, templates, SOPS ciphertext, and the references of vals and argocd-vault-plugin. */
const PLACEHOLDER = /\$[{(A-Z_a-z]|\{\{|^ENC\[|^(?:secret)?ref\+\w+:\/\/|<path:|^<[^<>\n]+>$/;
/** Flux substitutes in the text of a manifest, so a variable may become a list, a mapping, a number, null or a quoted string. */
const PARSED_AGAIN = /^(?:["'[{]|-?\d*\.?\d+$(?<!^\d+)|null$|$)/;

export const isPlaceholder = (text: string, isSubstituted: boolean): boolean =>
  PLACEHOLDER.test(text) || (isSubstituted && PARSED_AGAIN.test(text));
