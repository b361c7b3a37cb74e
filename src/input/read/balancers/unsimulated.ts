import type { Finding } from '../../../model/finding.js';
import { type Place, samePlace } from '../../../model/place.js';
import { evidence, type Remarks } from '../../../model/remarks.js';
import { API_PATH, type Doubt } from '../../../model/doubt.js';
import type { LoadBalancer } from '../../../model/inventory.js';
import { isIngressPort } from '../../../kubernetes/entrances.js';

/** A balancer setting that could change the result and that the simulation does not use. */
export interface Unsimulated {
  readonly setting: string;
  readonly effect: string;
  readonly place: Place;
  /** For a connection limit: the number of connections allowed. The limit is reported only if the nodes need more. */
  readonly capacity?: number;
}

/** A reader cannot know which balancer fronts the API, so these settings travel with the object until the join removes them. */
export type WithUnsimulated<T> = T & { readonly unsimulated?: readonly Unsimulated[] };

/** Consequences that several vendors' settings share. */
export const EFFECT = {
  refuses: 'it can refuse or close connections',
  routes: 'it can send connections to other members',
  health: 'it changes when a member is marked down or up',
  otherTarget: 'the health check can pass while the API server is down',
  minimum: 'it changes where connections go when few members are up',
  usesDownMember: 'it can send connections to a member that is down',
  staysDown: 'a member stays down until an operator enables it',
  differs: "one member's health check is used for all members",
  unknown: 'premortem does not recognize it',
  unreadable: 'its value is unknown',
} as const;

/** Matches any of the names in a whitespace-separated list, in which `*` stands for any text. */
export const anyOf = (names: string): RegExp =>
  new RegExp(`^(?:${names.trim().replaceAll('.', '\\.').replaceAll('*', '.*').split(/\s+/).join('|')})$`);

/** One API connection for the kubelet, and one for kube-proxy or its replacement. */
const CONNECTIONS_PER_NODE = 2;

export const appliesTo = ({ capacity }: Unsimulated, nodes: number): boolean =>
  capacity === undefined || capacity < nodes * CONNECTIONS_PER_NODE;

/** The field to spread into an object; absent for an empty list. */
export const unsimulatedField = (unsimulated: readonly Unsimulated[]): WithUnsimulated<object> =>
  unsimulated.length > 0 ? { unsimulated } : {};

/** Adds one warning per setting, however many members repeat it. */
export function warnUnsimulated(balancer: string, settings: readonly Unsimulated[], remarks: Remarks, doubt: Doubt = API_PATH): void {
  const distinct = new Map(settings.map((one) => [`${one.setting}\n${one.place.file}\n${one.place.pointer}`, one]));
  for (const { setting, effect, place } of distinct.values()) {
    const message = `${setting.slice(0, 80)} on ${doubt.controlPlane ? 'API ' : ''}load balancer ${balancer} is not simulated: ${effect}`;
    remarks.add({
      rule: 'input/ignored',
      severity: 'warning',
      key: message,
      doubt,
      message,
      many: () => message,
      evidence: [evidence(place, 'not simulated')],
      remediation: 'check how this setting affects the plan, then suppress this warning with a reason',
    });
  }
}

const ROTATION_EFFECTS: readonly string[] = [EFFECT.health, EFFECT.minimum, EFFECT.usesDownMember, EFFECT.staysDown];

/** Of a pool for requests from outside, only the members in rotation are simulated, so only the settings that change those count. */
export function warnUnsimulatedOfPool(
  { name, members = [] }: LoadBalancer,
  settings: readonly Unsimulated[],
  controlPlane: ReadonlySet<string>,
  remarks: Remarks,
): void {
  const nodes = members.flatMap(({ node, port }) => (node === undefined || (controlPlane.has(node) && !isIngressPort(port)) ? [] : node));
  const relevant = settings.filter(({ effect }) => ROTATION_EFFECTS.includes(effect));
  if (nodes.length > 0) warnUnsimulated(name, relevant, remarks, { nodes, through: 'stop' });
}

/** Drops a reader's note when warnings already cover all of its lines. */
export function withoutRepeatedNotes(findings: readonly Finding[]): Finding[] {
  const isIgnored = (finding: Finding, severity: Finding['severity']) => finding.rule === 'input/ignored' && finding.severity === severity;
  const warned = findings.filter((finding) => isIgnored(finding, 'warning')).flatMap((finding) => finding.evidence);
  const isCovered = (finding: Finding) => finding.evidence.every(({ place }) => warned.some((other) => samePlace(other.place, place)));
  return findings.filter((finding) => !(isIgnored(finding, 'info') && isCovered(finding)));
}
