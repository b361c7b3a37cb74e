/** A custom resource, and its definition with the given schema for `spec`. */
import { object } from '../pull-request.js';

export function definition(spec: object) {
  const schema = { openAPIV3Schema: { type: 'object', required: ['spec'], properties: { spec: { type: 'object', ...spec } } } };
  const own = { group: 'example.com', scope: 'Namespaced', names: { kind: 'Pet', plural: 'pets' } };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'pets.example.com' },
    spec: { ...own, versions },
  };
}

export const pet = (spec: object) => object('example.com/v1', 'Pet', 'rex', spec);
