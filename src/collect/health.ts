import { HEALTH_REPORTS } from '../addons/health.js';
import { type FieldMap, whole } from '../read/kubectl/allow-lists/fields.js';
import { mergeFields, withRequests } from './requests.js';
import type { Resource } from './resources.js';

/** Messages are left out: they can quote a container's output. */
const CONTAINER: FieldMap = { state: { waiting: whole('reason'), running: whole('startedAt') } };
const POD: FieldMap = { status: { containerStatuses: CONTAINER, initContainerStatuses: CONTAINER } };

/** Adds the status fields that only `gate` reads. */
export const withHealthFields = (resources: readonly Resource[]): Resource[] =>
  withRequests(resources, HEALTH_REPORTS).map((resource) =>
    resource.name === 'pods' ? { ...resource, fields: mergeFields(resource.fields ?? {}, POD) } : resource,
  );
