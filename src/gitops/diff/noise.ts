/** The labels and annotations that change with every version of a chart or its configuration, and tell a reviewer nothing. */
import type { FieldPath } from '../desired/changed-fields.js';

/** The labels with a version that `helm create` writes (helm/helm `pkg/chart/v2/util/create.go`), and the older `chart`. */
const CHART_LABEL = /^(?:helm\.sh\/chart|chart|app\.kubernetes\.io\/version)$/;
const CHECKSUM = /(?:^|[/._-])checksums?(?:$|[/._-])/i;

/** What a field is, if it is such a label or annotation. In a selector it is not. */
export function noiseOf(path: FieldPath): 'chart labels' | 'checksums' | undefined {
  const [parent, field, key = ''] = path.slice(-3);
  if (parent !== 'metadata') return undefined;
  if (field === 'labels' && CHART_LABEL.test(key)) return 'chart labels';
  return field === 'annotations' && CHECKSUM.test(key) ? 'checksums' : undefined;
}
