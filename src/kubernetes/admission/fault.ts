/** What validation finds in one object, before it is known which tool applies it. */
import { textAt, valueAtKeys } from '../../model/values.js';

export type Path = readonly (string | number)[];

/**
 * - `invalid`, `missing`: the API server refuses the object.
 * - `conditional`: it does so by default, but a newer version or a flag may allow the value.
 * - `unknown`: the schema has no such field. `newer`: the same, but a later version of Kubernetes may have it.
 * - `duplicate`, `null`: only server-side apply refuses it. `defaulted`: the same, because such an apply keeps a default.
 * - `warning`: the API server takes the object, with a warning.
 * - `pod-security`: the pods violate the policy of their namespace.
 */
export type FaultType =
  'invalid' | 'missing' | 'conditional' | 'unknown' | 'newer' | 'duplicate' | 'null' | 'defaulted' | 'warning' | 'pod-security';

export interface Fault {
  readonly type: FaultType;
  readonly path: Path;
  /** Continues the name of the field, as in `must not be negative`. It quotes no values except names and quantities. */
  readonly reason: string;
  /** When a `conditional` fault does no harm, if it is not a matter of the version or a flag. */
  readonly unless?: string;
  /** It is identified by its object and path alone, as released fingerprints require. Its reason is a whole clause. */
  readonly isReleased?: true;
  /** The warning is about a deprecated form that has its full effect. */
  readonly stillWorks?: true;
}

export type PodSecurityLevel = 'baseline' | 'restricted';

export interface PodSecurityPolicy {
  readonly level: PodSecurityLevel;
  /** The minor version of the standard. Infinity for the latest. */
  readonly minor: number;
  readonly isEnforced: boolean;
}

/** Such as `containers[web].resources.limits.memory`. What leads to a pod template is left out. */
export function fieldName(value: unknown, path: Path): string {
  const steps = path.map((step, index) => {
    if (typeof step === 'string') return /^[\w-]+$/.test(step) ? `.${step}` : `[${step}]`;
    return `[${textAt(valueAtKeys(value, path.slice(0, index + 1)), 'name') ?? step}]`;
  });
  return (
    steps
      .join('')
      .replace(/^\.spec(?:\.jobTemplate\.spec)?\.template\.spec(?=\.(?:containers|initContainers|volumes)\[)/, '')
      .slice(1) || 'it'
  );
}
