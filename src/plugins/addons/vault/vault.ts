/**
 * Follows hashicorp/vault-helm v0.34.1 (`templates/server-statefulset.yaml`, `server-disruptionbudget.yaml`) and hashicorp/vault
 * `command/status.go`. No operator takes part: a sealed server fails its readiness probe, and the chart's budget does the rest. Without a
 * seal stanza, Vault uses Shamir keys (`website/content/docs/configuration/seal/index.mdx`).
 */
import { runsImage } from '../../../kubernetes/pod-templates.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { placeOfPath, type ResourceRequest } from '../../../model/resource.js';
import { type Json, scalarAt, stringOf, valuesAt } from '../../../model/values.js';
import type { Addon, Installation } from '../../../kubernetes/addons/addon.js';
import { findResource, membersOf } from '../../../kubernetes/addons/members.js';
import { shellWord, kubectlIn } from '../../../model/shell-words.js';
import { GAP } from '../../../source/secrets/programs.js';
import { sealSettings, unsealedByOf } from './unsealing.js';

/** The Helm chart stores the server's configuration under this key of the ConfigMap STATEFULSET-config. */
const CONFIG_KEY = 'extraconfig-from-values.hcl';
const CONFIG_PATH = `data[${CONFIG_KEY}]`;
const CONTAINERS = 'spec.template.spec.containers';

/** These take `KEY=VALUE`, or read the data from their input with `-` (https://developer.hashicorp.com/vault/docs/commands/kv/put). */
const WRITES_DATA = `(?:vault|bao)${GAP}(?:kv${GAP}(?:put|patch)|write|patch)`;

const isVaultServer = (statefulSet: Json): boolean =>
  valuesAt(statefulSet, `${CONTAINERS}.image`).some((image) =>
    /(?:^|\/)(?:vault(?:-enterprise)?|openbao[\w-]*)(?:[:@]|$)/.test(String(image)),
  );

const CONFIG: ResourceRequest = {
  group: '',
  kind: 'ConfigMap',
  paths: [],
  when: (content) => scalarAt(content, CONFIG_PATH) !== undefined,
};
const SERVER: ResourceRequest = { group: 'apps', kind: 'StatefulSet', paths: [], when: isVaultServer };

/** The type of the first enabled seal stanza, in HCL or JSON. */
export function sealTypeOf(config: string): string {
  const code = config.replace(/"(?:\\.|[^"\\\n])*"|(?:#|\/\/).*|\/\*[\s\S]*?\*\//g, (match) => (match.startsWith('"') ? match : ''));
  const stanzas = [...code.matchAll(/(?:^|[\s{,])"?seal["\s:[{]+([\w-]+)["\s:[]*\{([^}]*)/g)];
  return stanzas.find(([, , body]) => !/disabled["\s=:]+true/.test(body!))?.[1] ?? 'shamir';
}

const hasUnsealer = memoize(({ workloads }: Inventory) =>
  workloads.some((workload) => workload.name.includes('unseal') || runsImage(workload, /unseal/)),
);

/** Whether a seal may also be configured in a Secret, which is never read. */
function hasOtherConfig({ namespace, name }: Workload, inventory: Inventory): boolean {
  const server = findResource(inventory, SERVER, namespace, name)?.content;
  const configFlags =
    valuesAt(server, `${CONTAINERS}.args`)
      .join(' ')
      .match(/-config[= ]/g) ?? [];
  return !server || configFlags.length > 1 || valuesAt(server, `${CONTAINERS}.envFrom`).length > 0;
}

export const vault: Addon = {
  name: 'Vault',
  requests: [CONFIG, SERVER],
  clients: ['vault', 'bao'],
  credentialPrefix: `(?:vault|bao)${GAP}(?:login|(?:operator${GAP})?unseal)${GAP}(?!-)`,
  storesCredentials: WRITES_DATA,
  credentialPrompt: new RegExp(String.raw`\bvault login -|\b${WRITES_DATA}\b[^\n;|&]{0,400}[ =]-(?![\w-])`),
  containerSettings: (container, image) => (/^(?:vault|openbao)/.test(image) ? sealSettings(container) : undefined),
  seal: { unsealedBy: unsealedByOf, statusCommand: 'kubectl exec <pod> -- vault status' },
  configMap: {
    nameFor: (name, statefulSet) => (isVaultServer(statefulSet) ? `${name}-config` : undefined),
    data: { [CONFIG_KEY]: (config) => `seal "${sealTypeOf(stringOf(config))}" {}` },
  },
  refine(workload, inventory) {
    if (workload.unsealedBy !== 'unknown') return undefined;
    const config = findResource(inventory, CONFIG, workload.namespace, `${workload.name}-config`);
    const text = scalarAt(config?.content, CONFIG_PATH);
    if (!config || text === undefined) return undefined;
    const isManual = sealTypeOf(text) === 'shamir';
    if (isManual && (hasUnsealer(inventory) || hasOtherConfig(workload, inventory))) return undefined;
    // The name is shown rather than the configuration, which may hold credentials.
    const fields = { ...workload.at.fields, unsealedBy: placeOfPath(config, 'metadata.name') };
    return { unsealedBy: isManual ? 'people' : 'itself', at: { ...workload.at, fields } };
  },
  detect: ({ workloads }) => workloads.filter(({ unsealedBy }) => unsealedBy !== undefined).map(installation),
};

function installation(workload: Workload): Installation {
  const { name, namespace, unsealedBy } = workload;
  const members = membersOf([workload]);
  const pods = members.length > 0 ? members.map(({ pod }) => pod) : [`${name}-0`];
  return {
    addon: 'Vault',
    name,
    namespace,
    place: placeOf(workload, 'unsealedBy'),
    members,
    remedy:
      unsealedBy === 'itself'
        ? 'Run at least three Vault servers on separate nodes. Stop one server at a time.'
        : 'Configure auto-unseal with a seal stanza, or run vault operator unseal on each restarted pod before the next node.',
    recovery: {
      command: pods.map((pod) => `${kubectlIn(namespace)} exec ${shellWord(pod)} -- vault status`).join(' && '),
      patterns: [/\b(?:vault|bao) (?:status|operator unseal)\b/],
    },
  };
}
