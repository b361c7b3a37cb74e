import { type Json, recordsOf, stringOf } from '../../../model/values.js';
import type { Given } from '../../../input/read/fragment.js';
import { containerVariables, REDACTED } from '../../../kubernetes/kept-fields.js';
import { containerFlags } from '../../../input/read/kubectl/allow-lists/flags.js';
import { children, type Cursor, list, placeAt } from '../../../model/cursor.js';
import { isSecretName } from '../../../source/secrets/names.js';
import { anyOf, EFFECT, type Unsimulated } from '../../../input/read/balancers/unsimulated.js';

/** The values that Go's strconv.ParseBool accepts. */
const BOOLEAN = /^(?:[01tf]|true|false)$/i;
const NUMBER = /^\d{1,5}$/;
const HOST = /^[\w.:-]+$/;

/** Environment variables with their flags (kube-vip `pkg/kubevip/config_envvar.go`, `cmd/kube-vip.go`). */
const SETTINGS = {
  cp_enable: { flag: '--controlplane', format: BOOLEAN },
  lb_enable: { flag: '--enableLoadBalancer', format: BOOLEAN },
  bgp_enable: { flag: '--bgp', format: BOOLEAN },
  vip_routingtable: { flag: '--table', format: BOOLEAN },
  vip_wireguard: { flag: '--wireguard', format: BOOLEAN },
  vip_leaseduration: { flag: '--leaseDuration', format: NUMBER },
  vip_retryperiod: { flag: '--leaseRetry', format: NUMBER },
  address: { flag: '--address', format: HOST },
  vip_address: { flag: '--vip', format: HOST },
  port: { flag: '--port', format: NUMBER },
} as const;

/** The settings that decide which Services it announces, and whether it needs a Lease for them. */
const SERVICE_SETTINGS = {
  svc_enable: { flag: '--services', format: BOOLEAN },
  svc_election: { flag: '--servicesElection', format: BOOLEAN },
  svc_namespace: { format: /^[a-z\d,-]+$/ },
  vip_arp: { flag: '--arp', format: BOOLEAN },
  vip_leaderelection: { flag: '--leaderElection', format: BOOLEAN },
  vip_renewdeadline: { flag: '--leaseRenewDuration', format: NUMBER },
  lb_class_only: { flag: '--lbClassOnly', format: BOOLEAN },
  lb_class_name: { flag: '--lbClassName', format: /^[a-z\d][\w./-]*$/ },
  lb_class_legacy_handling: { flag: '--lbClassNameLegacyHandling', format: BOOLEAN },
  bgp_enable: SETTINGS.bgp_enable,
  vip_routingtable: SETTINGS.vip_routingtable,
} as const;

/** Settings for Services, logs, addressing and routing peers. The routed modes have their own warning. */
const IRRELEVANT_VARIABLES = anyOf(`vip_arp vip_arpRate vip_leaderelection vip_leasename vip_renewdeadline vip_leaseannotations vip_loglevel
  vip_interface* vip_servicesinterface vip_subnet vip_cidr vip_ddns vip_nodename vip_routing* vip_cleanroutingtable vip_skipdad vip_configmap
  instance_name annotation egress_* bgp_* mpbgp_* zebra_* svc_* lb_class_* lb_port lb_fwdmethod cp_namespace cp_detect *_service_* dns_mode dhcp_*
  enable_node_labeling enable_endpoints enable_upnp prometheus_server k8s_config_file mirror_dest_interface iptables_backend health_check_port
  debounce_time TZ *_PROXY *_proxy`);
const IRRELEVANT_FLAGS =
  anyOf(`--interface --service* --vipSubnet --nodeName --arp --lbPort --lbForwardingMethod --lbClass* --ddns --leaderElection
  --leaseName --leaseRenewDuration --bgp* --source* --localAS --peer* --multihop --annotations --zebra* --namespace --log --configMap --table*
  --routingProtocol --cleanRoutingTable --autodetectcp --*Service* --enableNodeLabeling --enableEndpoints --dnsMode --dhcp* --healthCheckPort
  --prometheusHTTPServer --k8sConfigPath --instanceName --egress* --mirrorDestInterface --loInterfaceGlobalScope --debounceTime`);
const READ = new Set(['config_file', '--config-file', ...Object.entries(SETTINGS).flatMap(([name, { flag }]) => [name, flag])]);

export type Settings<Name extends string = keyof typeof SETTINGS> = Partial<Record<Name, Given<string>>>;

interface SettingSyntax {
  readonly flag?: string;
  readonly format: RegExp;
}

interface ReadSettings<Name extends string> {
  readonly settings: Settings<Name>;
  readonly unknown: Unsimulated[];
}

export const settingsOf = (container: Cursor): ReadSettings<keyof typeof SETTINGS> => readSettings(container, SETTINGS);
export const serviceSettingsOf = (container: Cursor): ReadSettings<keyof typeof SERVICE_SETTINGS> =>
  readSettings(container, SERVICE_SETTINGS);

export const isOn = (setting: Given<string> | undefined): boolean => /^[1t]/i.test(setting?.value ?? '');

/** The settings of a kube-vip container, and those whose values are not in the manifest. Variables override flags. */
function readSettings<Name extends string>(container: Cursor, table: Readonly<Record<Name, SettingSyntax>>): ReadSettings<Name> {
  const settings: Settings<Name> = {};
  const unknown: Unsimulated[] = [];
  for (const [name, { flag, format }] of Object.entries<SettingSyntax>(table)) {
    const given = variable(container, name) ?? (flag && argument(container, flag, format === BOOLEAN));
    if (!given) continue;
    if (format.test(given.value)) settings[name as Name] = given;
    else unknown.push({ setting: name, effect: EFFECT.unreadable, place: given.place });
  }
  const effect = 'the settings that it provides are unknown';
  if (list(container, 'envFrom').length > 0) unknown.push({ setting: 'envFrom', effect, place: placeAt(container, 'envFrom') });
  const file = variable(container, 'config_file') ?? argument(container, '--config-file', false);
  if (file) unknown.push({ setting: 'a configuration file', effect, place: file.place });
  return { settings, unknown };
}

const isUnrecognized = (name: string): boolean => !READ.has(name) && !IRRELEVANT_VARIABLES.test(name) && !IRRELEVANT_FLAGS.test(name);

/** The variables and flags that are neither read nor known to be irrelevant. */
export function unrecognizedOf(container: Cursor): Unsimulated[] {
  const variables = children(container, 'env').map((entry) => ({ setting: scalar(entry.value.name), place: placeAt(entry, 'name') }));
  const flags = commandLine(container)
    .filter(({ value }) => /^--\w/.test(value))
    .map(({ value, place }) => ({ setting: value.split('=')[0]!, place }));
  return [...variables, ...flags].filter(({ setting }) => isUnrecognized(setting)).map((one) => ({ ...one, effect: EFFECT.unknown }));
}

const commandLine = (container: Cursor): Given<string>[] =>
  ['command', 'args'].flatMap((key) =>
    list(container, key).map((word, index) => ({ value: scalar(word), place: placeAt(container, `${key}/${index}`) })),
  );

const scalar = (value: unknown): string => (value === undefined || typeof value === 'object' ? '' : String(value));

function variable(container: Cursor, name: string): Given<string> | undefined {
  const entry = children(container, 'env').findLast(({ value }) => value.name === name);
  if (!entry) return undefined;
  if (entry.value.valueFrom) return { value: '', place: placeAt(entry, 'valueFrom') };
  const value = scalar(entry.value.value);
  return value === '' ? undefined : { value, place: placeAt(entry, 'value') };
}

function argument(container: Cursor, flag: string, isSwitch: boolean): Given<string> | undefined {
  const words = commandLine(container);
  const index = words.findLastIndex(({ value }) => value === flag || value.startsWith(`${flag}=`));
  const word = words[index];
  if (!word) return undefined;
  if (word.value !== flag) return { ...word, value: word.value.slice(flag.length + 1) };
  return { ...word, value: isSwitch ? 'true' : (words[index + 1]?.value ?? '') };
}

const COLLECTED =
  /^(?:(?:cp|bgp|lb|svc)_enable|svc_(?:election|namespace)|lb_class_(?:only|name|legacy_handling)|address|port|config_file|vip_(?:arp|routingtable|wireguard|leaderelection|leaseduration|renewdeadline|retryperiod|address))$/;

/** What a snapshot keeps of a kube-vip container. */
export function collectedSettings(container: Json): Json {
  // The names of unrecognized variables are kept, so that they are still reported.
  const unrecognized = recordsOf(container.env)
    .map(({ name }) => stringOf(name))
    .filter((name) => isUnrecognized(name) && !isSecretName(name));
  const isManager = [container.command, container.args].flat().includes('manager');
  return {
    args: [...(isManager ? ['manager'] : []), ...containerFlags(container)],
    env: [...containerVariables(container, COLLECTED), ...unrecognized.map((name) => ({ name, value: REDACTED }))],
  };
}
