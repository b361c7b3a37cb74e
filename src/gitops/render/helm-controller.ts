/** The HelmCharts of k3s and RKE2 (k3s-io/helm-controller `pkg/apis/helm.cattle.io/v1/types.go`). */
import { posix } from 'node:path';
import { type DesiredObject, nameOf, namespaceOf } from '../../input/read/desired-object.js';
import { recordAt, textAt } from '../../model/values.js';
import type { RenderContext } from './context.js';
import { renderRelease } from './helm.js';
import { parseValues } from './helm-values.js';

export function renderHelmChart(context: RenderContext, object: DesiredObject): DesiredObject[] {
  const spec = recordAt(object.value, 'spec');
  const reference = textAt(spec, 'chart') ?? nameOf(object);
  const repository = reference.startsWith('oci://') ? posix.dirname(reference) : textAt(spec, 'repo');
  return renderRelease(context, {
    name: nameOf(object),
    namespace: textAt(spec, 'targetNamespace') ?? namespaceOf(object),
    chart: { name: posix.basename(reference), repository, version: textAt(spec, 'version') },
    values: parseValues(textAt(spec, 'valuesContent')),
    parameters: Object.entries(recordAt(spec, 'set')).map(([path, value]) => ({ flag: 'set', path, value: String(value) })),
    hasUnknownValues: spec.valuesSecrets !== undefined,
    place: object.place,
    inputs: [],
  });
}
