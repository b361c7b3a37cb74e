/**
 * The groups of fields that `collect` began to keep in some release. A snapshot shows its groups, so that a field which an earlier release
 * dropped is not taken for one that the object lacks.
 */
import { type Json, listAt } from './values.js';

/** The groups that a snapshot lists under `features`. */
export const SNAPSHOT_FEATURES = ['published-changes', 'pod-admission'] as const;

/** `health` is a section of its own, and is not listed. */
export type SnapshotFeature = (typeof SNAPSHOT_FEATURES)[number] | 'health';

export const hasFeature = (snapshot: Json, feature: SnapshotFeature): boolean =>
  feature === 'health' ? snapshot.health !== undefined : listAt(snapshot, 'features').includes(feature);
