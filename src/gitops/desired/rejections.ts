/** Mistakes for which the API server refuses a whole object. test/lab/rejections.test.ts checks each against a real one. */
import { amountOf } from '../../kubernetes/quantity.js';
import { hasLabels } from '../../kubernetes/selector.js';
import type { Finding } from '../../model/finding.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../read/explain/problem.js';
import { type DesiredObject, keyOf } from './object.js';
import { type Json, listAt, numberAt, recordAt, textAt, valueAt } from '../../model/values.js';

/** A field below `spec`, and what is wrong with it. */
type Mistake = readonly [field: string, reason: string];
type Check = (spec: Json) => Mistake | false | undefined;

const bothLimits: Check = ({ minAvailable, maxUnavailable }) =>
  minAvailable != null && maxUnavailable != null && ['maxUnavailable', 'it sets both minAvailable and maxUnavailable'];

const mismatchedSelector: Check = (spec) => {
  const labelsAt = (path: string): Record<string, string> =>
    Object.fromEntries(Object.entries(recordAt(spec, path)).map(([key, value]) => [key, String(value)]));
  return (
    valueAt(spec, 'template.metadata.labels') !== undefined &&
    !hasLabels(labelsAt('template.metadata.labels'), labelsAt('selector.matchLabels')) && [
      'selector',
      'its selector does not match the labels of its pod template',
    ]
  );
};

const BOTH_ZERO = 'maxSurge and maxUnavailable are both 0';
const isZero = (limit: unknown): boolean => /^0%?$/.test(String(limit));

const impossibleStrategy: Check = (spec) => {
  const limits = valueAt(spec, 'strategy.rollingUpdate');
  if (limits && textAt(spec, 'strategy.type') === 'Recreate') return ['strategy', 'the strategy Recreate allows no rollingUpdate'];
  return isZero(valueAt(limits, 'maxSurge')) && isZero(valueAt(limits, 'maxUnavailable')) && ['strategy', BOTH_ZERO];
};

/** Exactly one limit of a DaemonSet is not 0. `maxUnavailable` defaults to 1, and `maxSurge` to 0. */
const impossibleDaemonStrategy: Check = (spec) => {
  const { maxSurge = null, maxUnavailable = null } = recordAt(spec, 'updateStrategy.rollingUpdate');
  const isKnown = spec.selector !== undefined && ![maxSurge, maxUnavailable].some((limit) => String(limit).includes('$'));
  if (!isKnown || textAt(spec, 'updateStrategy.type') === 'OnDelete' || isZero(maxSurge ?? 0) !== isZero(maxUnavailable ?? 1)) return false;
  return ['updateStrategy/rollingUpdate', isZero(maxUnavailable) ? BOTH_ZERO : 'maxSurge needs maxUnavailable: 0'];
};

/** A manifest without a selector is a patch, whose volumes and limits may be elsewhere. */
const inContainers =
  (check: (container: unknown, spec: Json) => string | undefined): Check =>
  (spec) =>
    spec.selector !== undefined &&
    ['initContainers', 'containers'].flatMap((key) =>
      listAt(spec, `template.spec.${key}`).flatMap((container, index): Mistake[] => {
        const reason = check(container, spec);
        return reason === undefined ? [] : [[`template/spec/${key}/${index}`, `container ${textAt(container, 'name')} ${reason}`]];
      }),
    )[0];

const undefinedVolume = inContainers((container, spec) => {
  const namesAt = (root: unknown, path: string, key = 'name') => listAt(root, path).flatMap((item) => textAt(item, key) ?? []);
  const volumes = [...namesAt(spec, 'template.spec.volumes'), ...namesAt(spec, 'volumeClaimTemplates', 'metadata.name')];
  const missing = namesAt(container, 'volumeMounts').find((name) => !volumes.includes(name));
  return missing && `mounts the volume ${missing}, which the pod does not have`;
});

const requestAboveLimit = inContainers((container) => {
  const amount = (list: string, name: string): number => amountOf(name, recordAt(container, `resources.${list}`)[name]) ?? Number.NaN;
  const resource = Object.keys(recordAt(container, 'resources.limits')).find((name) => amount('requests', name) > amount('limits', name));
  return resource && `requests more ${resource} than its limit`;
});

/** An IANA service name (RFC 6335, section 5.1). */
const MAX_PORT_NAME = 15;

const longPortName = inContainers((container) => {
  const names = listAt(container, 'ports').map((port) => textAt(port, 'name') ?? '');
  const name = names.find((one) => one.length > MAX_PORT_NAME && !one.includes('$'));
  return name && `has the port name ${name}, which is longer than ${MAX_PORT_NAME} characters`;
});

const unnamedPort: Check = (spec) => {
  const ports = listAt(spec, 'ports');
  return ports.length > 1 && ports.some((port) => !valueAt(port, 'name')) && ['ports', 'each of several ports needs a name'];
};

const invertedRange: Check = (spec) =>
  (numberAt(spec, 'minReplicas') ?? 1) > (numberAt(spec, 'maxReplicas') ?? Infinity) && ['maxReplicas', 'maxReplicas is below minReplicas'];

const OF_WORKLOADS = [mismatchedSelector, requestAboveLimit, longPortName];

/** From `pkg/apis/GROUP/validation/validation.go` in kubernetes. The mounts of a StatefulSet are validated only in its pods. */
const CHECKS: ReadonlyMap<string, readonly Check[]> = new Map([
  ['Deployment', [...OF_WORKLOADS, undefinedVolume, impossibleStrategy]],
  ['DaemonSet', [...OF_WORKLOADS, undefinedVolume, impossibleDaemonStrategy]],
  ['ReplicaSet', [...OF_WORKLOADS, undefinedVolume]],
  ['StatefulSet', [mismatchedSelector]],
  ['PodDisruptionBudget', [bothLimits]],
  ['Service', [unnamedPort]],
  ['HorizontalPodAutoscaler', [invertedRange]],
]);

export function mistakeOf(object: DesiredObject): Mistake | undefined {
  const spec = recordAt(object.value, 'spec');
  return CHECKS.get(keyOf(object).split(' ')[0]!)?.flatMap((check) => {
    const mistake = check(spec);
    return mistake ? [mistake] : [];
  })[0];
}

export function rejection(object: DesiredObject): Finding | undefined {
  const mistake = mistakeOf(object);
  if (!mistake) return undefined;
  const [field, reason] = mistake;
  const place = { file: object.place.file, pointer: `${object.place.pointer}/spec/${field}` };
  return problem(
    'manifest/rejected',
    place,
    identified(`the API server rejects ${keyOf(object)}: ${reason}`, 'rejected-object', keyOf(object)),
    'invalid',
  );
}
