/** The type of kubernetes-schemas.json, so that the compiler does not read it. src/tooling/kubernetes-schemas.ts writes that file. */
import type { Schema } from './schema.js';

declare const table: {
  /** The minor version of Kubernetes, such as `1.34`. */
  readonly version: string;
  /** By API version and kind, such as `apps/v1 Deployment`. */
  readonly kinds: Readonly<Record<string, { readonly $ref: string; readonly namespaced: boolean }>>;
  readonly definitions: Readonly<Record<string, Schema>>;
};
export = table;
