/** Tells a restart from an edit of a pod template, although a snapshot keeps only a part of that template. */
import { type FieldMap, OTHER_FIELDS } from '../../kubernetes/kept-fields.js';
import { type Json, recordOf, stringOf, valueAt } from '../../model/values.js';

/** The times in the annotations of a workload's pod template. Absent in a snapshot of an earlier version. */
export const RESTART_MARK = 'premortem.dev/restartMark';

/** `kubectl rollout restart` writes an RFC 3339 time. Scripts also write the output of `date`, or a Unix time, whose last digits suffice. */
const TIME = /(?:\d{4}-\d\d-\d\d[T ])?\d\d:\d\d:\d\d|(?<=^[12]\d{6}(?:\d{3})?)\d{3}$/g;

function restartMarkOf(workload: unknown): Json {
  // With this strategy, a new revision can be an old edit that only the drain has applied.
  if (valueAt(workload, 'spec.updateStrategy.type') === 'OnDelete') return {};
  const values = Object.values(recordOf(valueAt(workload, 'spec.template.metadata.annotations')));
  return {
    [RESTART_MARK]: values.flatMap((value) => stringOf(value).match(TIME) ?? []).join(' '),
  };
}

export const WITH_RESTART_MARK: FieldMap = { [OTHER_FIELDS]: restartMarkOf };
