import type { Description } from './rule-description.js';

const DOCS = 'https://kubernetes.io/docs';
const SOURCES: readonly (readonly [rules: RegExp, source: string])[] = [
  [/^upgrade-blocked/, `${DOCS}/tasks/run-application/configure-pdb/`],
  [/^rejected/, 'https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/apps/validation/validation.go'],
  [/^api-warning/, 'https://github.com/kubernetes/kubernetes/blob/master/pkg/api/pod/warnings.go'],
  [/^pod-security/, 'https://github.com/kubernetes/pod-security-admission/tree/master/policy'],
  [/^project-/, 'https://github.com/argoproj/argo-cd/blob/master/pkg/apis/application/v1alpha1/app_project_types.go'],
  [/^dependency-/, `${DOCS}/tasks/configure-pod-container/configure-pod-configmap/`],
  [/^(?:data|volume)-/, `${DOCS}/concepts/storage/persistent-volumes/`],
  [/^network-/, `${DOCS}/concepts/extend-kubernetes/compute-storage-net/network-plugins/`],
  [/^release-/, 'https://github.com/fluxcd/helm-controller/blob/main/docs/spec/v2/helmreleases.md'],
  [/^values-/, 'https://github.com/helm/helm/blob/main/pkg/chart/common/util/jsonschema.go'],
  [/^rollout-/, `${DOCS}/concepts/workloads/controllers/deployment/`],
  [/minor|^nodes-/, 'https://kubernetes.io/releases/version-skew-policy/'],
];

const rule = (name: string, severity: string, text: Required<Pick<Description, 'meaning' | 'what' | 'why' | 'fix'>>): Description => ({
  id: `manifest/${name}`,
  severity,
  grade: severity,
  confidence: 'high',
  sources: SOURCES.flatMap(([pattern, source]) => (pattern.test(name) ? [source] : [])),
  ...text,
});

/**
 * The checks that do not fit rules/manifest. They are parts of the summary of a merge, concern a version bump instead of a cluster's
 * objects, or report a failure to render.
 */
export const MANIFEST_RULES: readonly Description[] = [
  rule('rejected', 'error', {
    meaning: 'harm',
    what: 'The API server rejects a manifest',
    why: 'The manifest is invalid, or it changes an immutable field of an existing object, such as the selector of a Deployment. The change is not applied, and Flux applies nothing else of that Kustomization. This is a warning if it depends on the version of the cluster or on the tool that applies the manifest, and for a Job that may no longer exist.',
    fix: 'Correct the reported field; in a patch, set an unwanted field to null. To change an immutable field, create an object with a new name and delete the old one afterwards.',
  }),
  rule('api-warning', 'warning', {
    meaning: 'harm',
    what: 'A manifest is applied, but a part of it has no effect or not the intended one',
    why: 'The API server answers with a warning that a GitOps controller only logs, as for a memory limit of 768m. Flux, Helm and Argo CD can also drop a misspelled or misplaced field without an error.',
    fix: 'Correct, move or remove the reported field.',
  }),
  rule('pod-security', 'warning', {
    meaning: 'harm',
    what: 'Pods violate the Pod Security level of their namespace',
    why: 'The API server takes the workload and refuses its pods if the level is enforced, so the rollout never finishes. This is an error for a bare Pod. Exemptions in the admission configuration are not known.',
    fix: 'Set the reported fields in the security context, or run the workload in a namespace with a lower level.',
  }),
  rule('project-denied', 'error', {
    meaning: 'harm',
    what: 'An AppProject does not permit one of its Applications',
    why: 'Argo CD does not sync an Application whose repository, destination or objects its project does not permit. This is a doubt if a global project, or a repository or cluster that is scoped to the project, may extend it.',
    fix: 'Add the repository, destination or kind to the AppProject, or move the Application to another project.',
  }),
  rule('volume-conflict', 'warning', {
    meaning: 'harm',
    what: 'More pods need a claim than its access mode allows',
    why: 'A ReadWriteOnce volume attaches to one node, and a ReadWriteOncePod volume to one pod. Further replicas wait for it, and so does the additional pod of a rolling update. This is an error for ReadWriteOncePod, and if anti-affinity keeps the pods on different nodes.',
    fix: 'Use one replica with the strategy Recreate, a StatefulSet with a claim template, or a ReadWriteMany volume.',
  }),
  rule('dependency-broken', 'error', {
    meaning: 'harm',
    what: 'A change deletes or alters something that is still needed',
    why: 'An object, key, port, route or DNS zone is gone or unreachable, and something still refers to it. Running pods often survive until their next restart. This is a warning if the need is inferred or new, or if a chart or operator in the same change may create what is missing.',
    fix: 'Change or remove the reference in the same change, or keep its target until nothing uses it.',
  }),
  rule('data-deleted', 'error', {
    meaning: 'harm',
    what: 'A change deletes a PersistentVolumeClaim, or an upgrade of a release deletes a CustomResourceDefinition',
    why: 'The claim is pruned, recreated, or deleted with its Namespace or owner. A provisioned volume is deleted with its claim, unless its reclaim policy is Retain. A definition takes all its objects along, also if the chart only moves it to crds/. This is a warning unless the data is known to be deleted.',
    fix: 'Back up the data, set the reclaim policy of the volume to Retain, or exclude the claim from pruning. Give a definition the annotation helm.sh/resource-policy: keep in an earlier release.',
  }),
  rule('volume-replaced', 'warning', {
    meaning: 'harm',
    what: 'A change replaces the volume claim of a data store with a temporary volume, or with none',
    why: 'The new pods start without the data, and lose what they write whenever they are replaced. This is an error if the image is that of a known store whose data is meant to last.',
    fix: 'Keep the claim mounted. If the data is disposable, say so with the annotation premortem.dev/loses-data: "false".',
  }),
  rule('network-removed', 'error', {
    meaning: 'harm',
    what: 'A change or a step removes the network plugin or kube-proxy from all nodes',
    why: 'Without the agent of the network plugin, new pods get no network. Without kube-proxy, Services keep sending traffic to their former pods. The nodes can stay Ready. For a change without a snapshot this is a warning, because something outside the repository may take over.',
    fix: 'Keep the DaemonSet until its replacement runs on every node.',
  }),
  rule('release-reinstalled', 'warning', {
    meaning: 'harm',
    what: 'A change uninstalls a Helm release and installs it again',
    why: 'A release cannot be renamed or moved. Its pods stop, and the new release may start with empty volumes.',
    fix: 'Keep the name, releaseName, targetNamespace and storageNamespace, or migrate the data first.',
  }),
  rule('moved-object-pruned', 'warning', {
    meaning: 'harm',
    what: 'An object moves to another Kustomization, Application or release, and the former one may delete it',
    why: 'Each controller prunes what it no longer declares, unless the new owner has taken the object over by then. Renaming an owner moves all of its objects. A Namespace takes its contents along, and a claim its data.',
    fix: 'Turn off pruning for the former owner, or for the object, in a change of its own. Then move the object, and turn pruning on again afterwards.',
  }),
  rule('deployed-twice', 'warning', {
    meaning: 'harm',
    what: 'Two Kustomizations, Applications or releases deploy the same object',
    why: 'Each overwrites what the other has applied, and may delete the object when it no longer declares it.',
    fix: 'Rename one of the objects, or declare the object only once.',
  }),
  rule('not-listed', 'warning', {
    meaning: 'harm',
    what: 'A new manifest lies beside a kustomization that does not list it',
    why: 'kustomize reads only the files that a kustomization names, so the manifest never reaches the cluster.',
    fix: 'Add the file to resources or patches of the kustomization, or move it out of the folder.',
  }),
  rule('path-missing', 'error', {
    meaning: 'harm',
    what: 'A Kustomization or Application refers to a path that its repository does not have, that holds no manifest, or that Argo CD refuses',
    why: 'The controller stops at a missing path or values file, and Argo CD also at a path that is absolute or names a file. What it deployed keeps running, but is no longer updated or pruned. A missing path of a new object is a warning.',
    fix: 'Correct the path, or delete the Kustomization or Application together with its folder.',
  }),
  rule('rollout-outage', 'warning', {
    meaning: 'harm',
    what: 'A rollout stops all pods of a replicated workload at once, or more than its budget allows',
    why: 'The strategy Recreate, a high maxUnavailable or a forced recreation stops old pods before new ones are Ready. A PodDisruptionBudget limits only evictions.',
    fix: 'Use the strategy RollingUpdate with a lower maxUnavailable, or merge in a maintenance window.',
  }),
  rule('upgrade-blocked', 'error', {
    meaning: 'harm',
    what: 'A version bump drains nodes, and a PodDisruptionBudget in the repository allows no eviction',
    why: 'The rollout stops at the first node with such a pod, or deletes the pod after a timeout. This is a warning if only some node pools are upgraded. With a snapshot, the simulation reports it instead.',
    fix: 'Correct the budget before merging the bump.',
  }),
  rule('skipped-minor', 'error', {
    meaning: 'harm',
    what: 'A version bump skips a minor version',
    why: 'The Kubernetes version skew policy requires the control plane to go through every minor version. This is a warning for Talos itself, and if another tool in the repository already declares the new version.',
    fix: 'Merge one minor version at a time, and let each rollout finish. If the cluster was upgraded by other means, provide a snapshot.',
  }),
  rule('minor-downgrade', 'error', {
    meaning: 'harm',
    what: 'A change lowers the minor version of the control plane',
    why: 'The older API server may be unable to read what the newer one stored. This is a warning if another tool in the repository already declares the older version, or if the provider can roll back one minor version.',
    fix: 'Follow the rollback procedure of your distribution. If the newer version was never rolled out, accept the finding with an ignore comment.',
  }),
  rule('bundled-component', 'warning', {
    meaning: 'harm',
    what: 'A version bump of a distribution brings an incompatible version of a component',
    why: 'A release of k3s, RKE2 or Talos includes etcd, containerd and other components. Even a patch release can bring a new minor or major version of one.',
    fix: 'Read the release notes of the component, and try the release on another cluster first.',
  }),
  rule('published-change', 'warning', {
    meaning: 'harm',
    what: 'A version bump brings a published change of something that the cluster uses',
    why: 'The upgrade notes of the component name an incompatible change, and the manifests or the snapshot show its use. This is an error if that proves a failure.',
    fix: 'Apply the remedy that the finding names, before the bump or with it.',
  }),
  rule('nodes-newer', 'error', {
    meaning: 'harm',
    what: 'A version bump takes nodes past the minor version of the control plane',
    why: 'The Kubernetes version skew policy does not allow a kubelet that is newer than the API server.',
    fix: 'Upgrade the control plane first, or in the same change.',
  }),
  rule('nodes-too-old', 'warning', {
    meaning: 'harm',
    what: 'A version bump takes the control plane too far ahead of its nodes',
    why: 'The Kubernetes version skew policy allows a kubelet to be three minor versions behind the API server, or two before 1.25.',
    fix: 'Upgrade the nodes first.',
  }),
  rule('values-refused', 'error', {
    meaning: 'harm',
    what: 'The values schema of a chart refuses the values of a release',
    why: 'Helm checks the values against values.schema.json of the chart and of its dependencies, and installs or upgrades nothing if they do not fit.',
    fix: 'Correct or remove the reported value. After an upgrade of the chart, look for the new name of the value in its release notes.',
  }),
  rule('override-ineffective', 'warning', {
    meaning: 'harm',
    what: 'A patch, image pin, replica count, Helm value or Flux variable is new and has no effect, or no longer has one',
    why: 'kustomize, Helm and Flux ignore an override that fits nothing, for example after its target was renamed. The default applies instead.',
    fix: 'Correct the name or target of the override, or remove it if it is no longer needed.',
  }),
  rule('embedded-syntax', 'warning', {
    meaning: 'harm',
    what: 'JSON or YAML inside a manifest parsed before a change, and does not after it',
    why: 'The API server accepts any text in a ConfigMap, an annotation or a variable. The program that reads it fails later, often at its next start.',
    fix: 'Correct the syntax. If the program accepts more, such as comments in JSON, accept the finding with an ignore comment.',
  }),
  rule('api-pool-broken', 'error', {
    meaning: 'harm',
    what: 'A change of a load balancer leads clients away from the API servers',
    why: 'The load balancer no longer starts, listens elsewhere, has no member that reaches an API server, or has a mode or health check that the API servers cannot serve. This is a warning if some clients may still be served.',
    fix: 'Correct the reported line. If the API servers or their endpoint have moved, state the flag secure-port or the endpoint in the inventory, or take a new snapshot.',
  }),
  rule('ingress-pool-broken', 'error', {
    meaning: 'harm',
    what: 'A change of a load balancer leads clients away from an ingress, or from another port of the cluster',
    why: 'The load balancer no longer starts, listens elsewhere, or has no member that reaches the same port of the cluster. This is a warning if some clients may still be served.',
    fix: 'Correct the reported line. If the nodes or the Service have changed, take a new snapshot. If the pool is no longer needed, accept the finding.',
  }),
  rule('empty-build', 'warning', {
    meaning: 'harm',
    what: 'A kustomization or a chart no longer renders any object',
    why: 'The tool succeeds without output, so a deployer that prunes deletes all that the build had deployed.',
    fix: 'Restore the templates, resources or values that produced the objects. To remove the application, delete its deployer too.',
  }),
  rule('not-rendered', 'warning', {
    meaning: 'doubt',
    what: 'A kustomization or a chart was not rendered',
    why: 'Its objects were not checked. A part is remote, or the build already failed before the change. This is an error if a build that the change needs lacks its program, exceeds the time limit or cannot be downloaded.',
    fix: 'Install kustomize and helm, pass --allow-remote if you trust the change, or correct the reported error. After a fault of a server, run the check again.',
  }),
];
