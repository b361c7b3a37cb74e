/** What a step asks of the API server, and the interface of the editor that judges it. `gitops/edits/` implements that editor. */
import type { ClusterEdit, PodLabelEdit } from '../../../model/cluster-edit.js';
import type { Finding } from '../../../model/finding.js';
import type { Place } from '../../../model/place.js';
import type { Json } from '../../../model/values.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Parsed } from '../../read/fragment.js';

/** An object as a command names it. The kind is spelled as in the command. */
export interface NamedObject {
  readonly kind: string;
  readonly name: string;
}

/** `merge` is an apply that removes no field. */
export type ManifestVerb = 'apply' | 'merge' | 'create' | 'replace' | 'delete';

/** The default field manager of `kubectl apply --server-side`. */
export const KUBECTL_MANAGER = 'kubectl';

export interface ManifestRequest {
  readonly verb: ManifestVerb;
  readonly manifests: readonly Json[];
  /** Set for an apply with `--server-side`. */
  readonly serverSide?: { readonly manager: string; readonly forcesConflicts: boolean };
}

interface PatchRequest {
  readonly verb: 'patch';
  readonly named: readonly NamedObject[];
  /** Returns undefined if it cannot be applied to the object. */
  readonly change: (object: Json) => Json | undefined;
  /** It changes nothing but the selectors of Services. */
  readonly isOfSelector?: boolean;
}

/** `namespace` is undefined for that of the kubeconfig context. */
export type EditRequest = { readonly namespace: string | undefined } & (
  | ManifestRequest
  | { readonly verb: 'delete'; readonly named: readonly NamedObject[] }
  /** `orphan` deletes workloads without their pods. */
  | { readonly verb: 'orphan'; readonly named: readonly NamedObject[] }
  | { readonly verb: 'undo'; readonly named: readonly NamedObject[] }
  | PatchRequest
);

export interface EditOutcome {
  readonly edit: ClusterEdit;
  /** The ids of the objects that the request names. */
  readonly ids: readonly string[];
  /** What was not judged, as phrases. */
  readonly unjudged: readonly string[];
  /** What is not simulated for later steps that stop pods, as phrases. */
  readonly unsimulated: readonly string[];
  /** The changed settings of applications, which are not judged and are no doubt. */
  readonly listed: readonly string[];
}

export interface EditingStep {
  readonly id: string;
  readonly place: Place;
  /** An earlier step has added nodes, or changed which pods they accept. */
  readonly followsNodeChange: boolean;
  /** An earlier step may have stopped or started pods, which changes the status of their objects. */
  readonly followsDisruption: boolean;
  /** An earlier step that is not read may have created or labelled pods. */
  readonly followsUnknownLabels: boolean;
}

/** What a step that is not judged does to selectors and to the labels of pods. */
export interface LabelOutcome {
  readonly edit: ClusterEdit;
  /** It changes no other selectors or labels. */
  readonly isComplete: boolean;
}

/** The objects of one cluster, as the steps of one plan change them in turn. */
export interface ObjectEditor {
  /** Undefined if the input lacks an object that the request needs. */
  readonly edit: (request: EditRequest, step: EditingStep) => EditOutcome | undefined;
  /** Records a change that another action simulates, such as `scale`. */
  readonly follow: (request: EditRequest, step: EditingStep) => void;
  /** Records the selectors and pod labels of a request for which `edit` has no outcome. */
  readonly followLabels: (request: EditRequest | PodLabelEdit, step: EditingStep) => LabelOutcome;
  /** The ids of the workloads that are deleted now, and whose pods still run. */
  readonly orphans: () => readonly string[];
  /** The harms of all edits. */
  readonly findings: () => Finding[];
}

export type OpenEditor = (inventory: Inventory, files: readonly Parsed[]) => ObjectEditor;
