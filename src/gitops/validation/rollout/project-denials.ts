/** What an AppProject denies to one Application. */
import { sourcesOf } from '../../deployer-kinds.js';
import { isEqual, type Json, textAt, valueAt } from '../../../model/values.js';
import type { DeployedObject } from '../../delivery.js';
import { apiGroupOf, type DesiredObject, kindOf, nameOf } from '../../../input/read/desired-object.js';
import { isNamespacedKind } from '../surroundings.js';
import { permitsDestination, permitsKind, permitsSource } from './project-limits.js';

export interface Denial {
  readonly field: 'source' | 'destination' | 'resources' | 'project';
  /** Never the address of a repository, which may hold a credential. */
  readonly text: string;
  /** Tells denials apart that have the same text. */
  readonly detail?: string;
}

/** An object that an Application deploys, with the definition of its kind. */
export interface Content {
  readonly object: DeployedObject;
  readonly definition: Json | undefined;
}

/** `validateSyncPermissions` in argoproj/argo-cd `controller/sync.go`. If the scope of a kind is not known, both have to be denied. */
function objectDenial(project: Json, destination: unknown, { object, definition }: Content): string | undefined {
  const resource = { group: apiGroupOf(object), kind: kindOf(object), name: nameOf(object) };
  const namespace = textAt(object.value, 'metadata.namespace');
  const reasonIf = (isNamespaced: boolean): string | undefined => {
    if (!permitsKind(project, resource, isNamespaced)) return `${resource.kind} ${resource.name}`;
    return isNamespaced && namespace !== undefined && !permitsDestination(project, destination, namespace)
      ? `the namespace ${namespace}`
      : undefined;
  };
  const [ifNamespaced, ifNot] = [reasonIf(true), reasonIf(false)];
  if (ifNamespaced === ifNot) return ifNot;
  const isNamespaced = isNamespacedKind(object.value, definition);
  return isNamespaced === undefined ? ifNot && ifNamespaced : isNamespaced ? ifNamespaced : ifNot;
}

/** `ValidatePermissions` in `util/argo/argo.go`, then the objects. `contents` may include those of a namesake in another cluster. */
export function denialsOf(application: DesiredObject, project: Json, contents: readonly Content[]): Denial[] {
  const namespace = textAt(application.value, 'spec.destination.namespace') ?? '';
  const destination = application.registered ? { namespace } : valueAt(application.value, 'spec.destination');
  const sources = sourcesOf(application).flatMap((source): Denial[] => {
    const url = textAt(source, 'repoURL');
    return url === undefined || permitsSource(project, url) ? [] : [{ field: 'source', text: 'its repository', detail: url }];
  });
  if (!permitsDestination(project, destination, namespace)) {
    const text = `its destination${namespace && ` with the namespace ${namespace}`}`;
    return [...sources, { field: 'destination', text, detail: JSON.stringify(destination) }];
  }
  const own = contents.filter(({ object }) => isEqual(object.delivery.deployer.object?.value, application.value));
  const objects = own.flatMap((content) => objectDenial(project, destination, content) ?? []);
  return [...sources, ...objects.map((text): Denial => ({ field: 'resources', text }))];
}
