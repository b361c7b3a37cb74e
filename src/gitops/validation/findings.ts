/** The findings about the validity of one object. Both sides report theirs, so a fault that the base had too is not new. */
import type { Finding } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import { type Place, token } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';
import type { ClusterChange } from '../clusters.js';
import type { DeployedObject } from '../delivery.js';
import { namespaceOf } from '../../input/read/desired-object.js';
import { shortName } from '../merge/sides.js';
import { admissionOf, type Objection } from './admission.js';
import type { Path } from '../../kubernetes/admission/fault.js';
import type { Side } from './surroundings.js';

const NAMED = 3;

const placeOf = ({ place }: DeployedObject, path: Path): Place => ({
  file: place.file,
  pointer: [place.pointer, ...path.map(token)].join('/'),
});

export function validationFindings(cluster: ClusterChange, side: Side, key: string): Finding[] {
  const { objections } = admissionOf(cluster, side, key);
  const findings = objections.filter(({ type }) => type !== 'pod-security').map((one) => findingOf(one, key, cluster[side].get(key)!));
  return [...findings, ...podSecurityFindings(cluster, side, key)];
}

function findingOf(
  { outcome, text, remark, field, type, path, isReleased, stillWorks }: Objection,
  key: string,
  object: DeployedObject,
): Finding {
  const name = shortName(key);
  const lead = {
    rejected: `the API server rejects ${name}`,
    'may-be-rejected': `the API server may reject ${name}`,
    warned: `the API server warns about ${name}`,
    dropped: `a setting of ${name} is dropped when it is applied`,
  }[outcome];
  const message = `${lead}: ${text}${remark}`;
  // The position in a list is left out, because it changes when an item is inserted.
  const wording = isReleased
    ? identified(message, 'rejected-object', key)
    : identified(message, 'manifest/invalid-field', key, field.replace(/\[\d+\]/g, ''), type);
  const rule = outcome === 'warned' || outcome === 'dropped' ? 'manifest/api-warning' : 'manifest/rejected';
  return problem(
    rule,
    placeOf(object, path),
    wording,
    outcome === 'dropped' ? 'has no effect' : 'invalid',
    stillWorks ? 'info' : outcome === 'rejected' ? 'error' : 'warning',
  );
}

/** One finding for the violations that both sides have, and one for those that only this side has. */
function podSecurityFindings(cluster: ClusterChange, side: Side, key: string): Finding[] {
  const { violated } = admissionOf(cluster, side, key);
  if (!violated) return [];
  const violationsOn = (one: Side): Objection[] => admissionOf(cluster, one, key).objections.filter(({ type }) => type === 'pod-security');
  const [object, other] = [cluster[side].get(key)!, side === 'head' ? 'base' : ('head' as const)] as const;
  const hasSameMode = admissionOf(cluster, other, key).violated?.isEnforced === violated.isEnforced;
  const known = new Set(hasSameMode ? violationsOn(other).map(({ text }) => text) : []);
  const [shared, own] = [true, false].map((isKnown) => violationsOn(side).filter(({ text }) => known.has(text) === isKnown));
  const isRefused = violated.isEnforced && key.startsWith('Pod ');
  const effect = isRefused
    ? `the API server rejects ${key}`
    : violated.isEnforced
      ? `the pods of ${key} cannot be created`
      : `the API server warns about ${key}`;
  return [shared!, own!].flatMap((group) => {
    if (group.length === 0) return [];
    const text = `${effect} under the Pod Security level ${violated.level} of Namespace ${namespaceOf(object)}: ${firstOf(
      group.map((one) => one.text),
      NAMED,
    )}`;
    const fields = group === own && known.size > 0 ? group.map(({ field }) => field) : [];
    const wording = identified(
      text,
      violated.isEnforced ? 'manifest/pod-security-enforced' : 'manifest/pod-security-warned',
      key,
      ...fields,
    );
    const more = group.slice(0, NAMED).map(({ path, reason }) => ({ place: placeOf(object, path), label: reason }));
    return [
      problem(
        'manifest/pod-security',
        placeOf(object, ['metadata', 'name']),
        wording,
        'violates the policy',
        isRefused ? 'error' : 'warning',
        more,
      ),
    ];
  });
}
