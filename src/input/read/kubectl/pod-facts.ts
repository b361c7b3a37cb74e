/** The table of a pod's facts. A row decides what `collect` keeps, how the fact is read, and how it reaches workloads, `diff` and rules. */
import { unsealMethods } from '../../../kubernetes/addons/installations.js';
import { type FieldMap, whole } from '../../../kubernetes/kept-fields.js';
import type { LabelMap } from '../../../model/cluster-object.js';
import { type Cursor, integer, strings } from '../../../model/cursor.js';
import type { Workload } from '../../../model/inventory.js';
import { hasFeature, type SnapshotFeature } from '../../../model/snapshot-features.js';
import { type Json } from '../../../model/values.js';
import { unlessEmpty } from '../draft.js';
import { ADMISSION_FIELDS, manifestOf } from './admission.js';
import { trimVolumes } from './allow-lists/volumes.js';
import { AWS_CREDENTIAL_FIELDS, awsCredentialsOf } from './aws-credentials.js';
import { imagesOf, nodeAffinityOf, priorityOf, requiredLabelsOf, tolerationsOf, volumesOf } from './podspec.js';
import { PRE_STOP_FIELDS, preStopSecondsOf } from './pre-stop.js';
import { execProbeTimeoutOf, minStartSecondsOf, probeFields } from './probes.js';
import { requestsOf } from '../../../kubernetes/pod-requests.js';
import { schedulingOf } from './scheduling.js';
import { hasInterPodAffinity, hostPortsOf, nodeSkewOf, spreadingOf, zoneSpreadingOf } from './spreading.js';

interface PodFact<Value> {
  /** The fields of a pod spec that `collect` keeps for it. Those under `containers` are also kept of init containers. */
  readonly keeps: FieldMap;
  /** The feature of `collect` that began to keep these fields. In a snapshot without it, the fact is left out. */
  readonly keptSince?: SnapshotFeature;
  /** Reads the spec of a pod or of a template. Undefined leaves the fact out. */
  readonly read: (spec: Cursor, labels: LabelMap | undefined) => Value | undefined;
  /** The JSON Pointer that findings show, below a pod, and below a template if that differs. */
  readonly at: string;
  readonly atInTemplate?: string;
  /** The field of the relation `workload` that gives it to rules. */
  readonly inRules: string | false;
  /** For `diff`: a manifest that differs from the cluster in this fact starts a rollout. */
  readonly rollsOut?: true;
  /** For `diff`: the values of a chart that was not rendered state it. Other facts stay as they are in the cluster. */
  readonly inChartValues?: true;
}

const PLACEMENT = { keeps: whole('affinity topologySpreadConstraints'), at: 'spec/affinity', inRules: false, inChartValues: true } as const;
const HOST_PORTS: FieldMap = { hostNetwork: true, containers: whole('ports restartPolicy') };

const TABLE = {
  images: { keeps: { containers: whole('image') }, read: imagesOf, at: 'spec/containers', inRules: 'images', rollsOut: true },
  tolerations: {
    keeps: whole('tolerations'),
    read: tolerationsOf,
    at: 'spec/tolerations',
    inRules: 'tolerates',
    rollsOut: true,
    inChartValues: true,
  },
  nodeSelector: {
    keeps: whole('nodeSelector'),
    read: (spec) => strings(spec, 'nodeSelector'),
    at: 'spec/nodeSelector',
    inRules: 'selects',
    inChartValues: true,
  },
  requiredLabels: { ...PLACEMENT, read: (spec) => unlessEmpty(requiredLabelsOf(spec)) },
  nodeAffinity: { ...PLACEMENT, read: (spec) => unlessEmpty(nodeAffinityOf(spec)), rollsOut: true },
  requests: {
    keeps: { ...whole('overhead resources'), containers: whole('resources restartPolicy') },
    read: requestsOf,
    at: 'spec/containers',
    inRules: false,
    rollsOut: true,
  },
  priority: {
    keeps: whole('priority priorityClassName'),
    read: priorityOf,
    at: 'spec/priority',
    atInTemplate: 'spec/priorityClassName',
    inRules: false,
    inChartValues: true,
  },
  volumes: { keeps: { volumes: trimVolumes }, read: volumesOf, at: 'spec/volumes', inRules: 'volumes' },
  spreading: {
    ...PLACEMENT,
    keeps: { ...PLACEMENT.keeps, ...HOST_PORTS },
    read: (spec, labels) => (hostPortsOf(spec).length > 0 ? 'required' : spreadingOf(spec, labels)),
    atInTemplate: 'spec',
    inRules: 'spreading',
    rollsOut: true,
  },
  hostPorts: { keeps: HOST_PORTS, read: (spec) => unlessEmpty(hostPortsOf(spec)), at: 'spec/containers', inRules: false, rollsOut: true },
  nodeSkew: { ...PLACEMENT, read: nodeSkewOf, at: 'spec/topologySpreadConstraints', atInTemplate: 'spec', rollsOut: true },
  zoneSpreading: { ...PLACEMENT, read: zoneSpreadingOf, atInTemplate: 'spec', rollsOut: true },
  scheduling: {
    ...PLACEMENT,
    keeps: { ...PLACEMENT.keeps, ...whole('nodeName schedulerName schedulingGates resourceClaims runtimeClassName') },
    read: schedulingOf,
    at: 'spec',
    rollsOut: true,
  },
  mindsOthers: { ...PLACEMENT, read: (spec, labels) => hasInterPodAffinity(spec, labels) || undefined },
  terminationGracePeriodSeconds: {
    keeps: whole('terminationGracePeriodSeconds'),
    read: (spec) => integer(spec, 'terminationGracePeriodSeconds'),
    at: 'spec/terminationGracePeriodSeconds',
    inRules: 'grace',
  },
  execProbeTimeout: {
    keeps: { containers: probeFields({ exec: {}, timeoutSeconds: true }) },
    read: execProbeTimeoutOf,
    at: 'spec/containers',
    inRules: 'execProbeTimeout',
  },
  preStopSeconds: {
    keeps: { containers: PRE_STOP_FIELDS },
    read: (spec) => preStopSecondsOf(spec) || undefined,
    at: 'spec/containers',
    inRules: false,
  },
  minStartSeconds: {
    keeps: { containers: probeFields(whole('initialDelaySeconds')) },
    read: (spec) => minStartSecondsOf(spec) || undefined,
    at: 'spec/containers',
    inRules: false,
  },
  awsCredentials: {
    keeps: AWS_CREDENTIAL_FIELDS,
    keptSince: 'published-changes',
    read: ({ value }) => awsCredentialsOf(value),
    at: 'spec/containers',
    inRules: false,
  },
  unsealedBy: {
    // The add-on keeps the variables that it reads.
    keeps: { containers: whole('name image') },
    read: (spec) =>
      unsealMethods()
        .map(({ unsealedBy }) => unsealedBy(spec))
        .find(Boolean),
    at: 'spec/containers',
    inRules: false,
  },
  admission: { keeps: ADMISSION_FIELDS, keptSince: 'pod-admission', read: manifestOf, at: 'spec', inRules: false },
} as const satisfies { readonly [Name in keyof Workload]?: PodFact<Workload[Name]> };

export type PodFactName = keyof typeof TABLE;

/** What the spec of a pod, or the template of a workload, says about its pods. The fields are documented on `Workload`. */
export type PodFacts = Pick<Workload, PodFactName>;

/** The fields that the relation `workload` must have. */
export type RuleField = Exclude<(typeof TABLE)[PodFactName]['inRules'], false>;

export const POD_FACTS: Readonly<Record<PodFactName, PodFact<unknown> & { readonly inRules: RuleField | false }>> = TABLE;

export const POD_FACT_NAMES = Object.keys(TABLE) as readonly PodFactName[];

export function readPodFacts(spec: Cursor, labels: LabelMap | undefined): PodFacts {
  const facts: Record<string, unknown> = {};
  for (const name of POD_FACT_NAMES) {
    const value = POD_FACTS[name].read(spec, labels);
    if (value !== undefined) facts[name] = value;
  }
  return facts;
}

/** The facts whose fields the `collect` that wrote a snapshot dropped. */
export const factsDroppedFrom = (snapshot: Json): PodFactName[] =>
  POD_FACT_NAMES.filter((name) => {
    const { keptSince } = POD_FACTS[name];
    return keptSince !== undefined && !hasFeature(snapshot, keptSince);
  });

const pointers = (pointerOf: (fact: PodFact<unknown>) => string): Readonly<Record<string, string>> =>
  Object.fromEntries(POD_FACT_NAMES.map((name) => [name, pointerOf(POD_FACTS[name])]));

/** Where each fact is, below a Pod and below a workload. */
export const POINTERS_IN_POD = pointers(({ at }) => at);
export const POINTERS_IN_WORKLOAD = pointers(({ at, atInTemplate = at }) => `spec/template/${atInTemplate}`);
