import { fromPlatforms } from '../../../kubernetes/platforms/names.js';
import { child, children, type Cursor, integer, originOf, pointerOf, text } from '../../../model/cursor.js';
import { milliseconds } from '../../../model/duration.js';
import { lazy } from '../../../model/memoize.js';
import type { Draft } from './draft.js';
import { type NamedObject, withName } from './objects.js';
import type { Kind } from './kind.js';
import { whole } from '../../../kubernetes/kept-fields.js';

/**
 * A MachineHealthCheck of Cluster API (v1beta1: unhealthyConditions with timeout; v1beta2: checks.unhealthyNodeConditions with
 * timeoutSeconds) or OpenShift. The shortest condition that a stopped node meets counts. Its selector matches Machines, which are not read.
 */
function readHealthCheck({ cursor, name }: NamedObject, draft: Draft): void {
  const spec = child(cursor, 'spec');
  const checks = child(spec, 'checks') ?? spec;
  const conditions = [...children(checks, 'unhealthyNodeConditions'), ...children(checks, 'unhealthyConditions')];
  const readiness = conditions.filter(holdsWhileDown);
  if (conditions.length > 0 && readiness.length === 0) return;
  const [timeout] = readiness
    .flatMap((condition) => durationOf(condition, 'timeout') ?? [])
    .sort((a, b) => milliseconds(a.text)! - milliseconds(b.text)!);
  const startup = checks && durationOf(checks, 'nodeStartupTimeout');
  const relativePointer = (field: DurationField | undefined): string => field?.pointer.slice(pointerOf(cursor).length + 1) ?? 'spec';
  draft.healthChecks.push({
    name,
    ...(timeout && { timeout: timeout.text }),
    ...(startup && { startupTimeout: startup.text }),
    at: originOf(cursor, {
      '': 'metadata/name',
      name: 'metadata/name',
      timeout: relativePointer(timeout),
      startupTimeout: relativePointer(startup),
    }),
  });
}

/** The node controller sets the kubelet's conditions to Unknown when a node stops reporting. */
function holdsWhileDown(condition: Cursor): boolean {
  const type = text(condition, 'type') ?? 'Ready';
  return type === 'Ready' || (type.endsWith('Pressure') && text(condition, 'status') === 'Unknown');
}

interface DurationField {
  readonly text: string;
  readonly pointer: string;
}

/** Reads the duration `key`, or the number `keySeconds`. */
function durationOf(cursor: Cursor, key: string): DurationField | undefined {
  const seconds = integer(cursor, `${key}Seconds`);
  if (seconds !== undefined) return { text: `${seconds}s`, pointer: `${pointerOf(cursor)}/${key}Seconds` };
  const field = text(cursor, key);
  return field !== undefined && milliseconds(field) !== undefined ? { text: field, pointer: `${pointerOf(cursor)}/${key}` } : undefined;
}

export const healthCheckKinds = lazy(() =>
  fromPlatforms(({ healthCheckGroup }) => healthCheckGroup).map(
    (group): Kind => ({
      group,
      kind: 'MachineHealthCheck',
      plural: 'machinehealthchecks',
      fields: { spec: whole('selector checks unhealthyConditions nodeStartupTimeout maxUnhealthy unhealthyRange remediation') },
      optional: true,
      read: withName(readHealthCheck),
    }),
  ),
);
