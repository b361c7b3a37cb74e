import { distributionOn } from '../../../kubernetes/platforms/components.js';
import { type Certificate, findNode, isCertificateAuthority, isControlPlane } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { instantOf } from '../../../model/time-zone.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import { compareVersions, parseVersion } from '../../../kubernetes/versions.js';
import { coversName } from '../facts/targets.js';
import { unknownRow, relation, type Row, type World } from '../relation.js';

const DAY = 86_400_000;
/** k3s renews a certificate within this many days of its expiry; 120 since May 2025 (https://docs.k3s.io/cli/certificate). */
const RENEWAL_DAYS = 90;

const fields = {
  name: { type: 'string', what: 'the certificate name', fact: 'certificates' },
  node: { type: 'string', what: 'the node that holds it; empty if unset', fact: 'certificates' },
  notAfter: { type: 'string', what: 'the expiry date', fact: 'certificates' },
  days: {
    type: 'double',
    what: 'days from the end of the plan to expiry, negative if it expires earlier; based on window.start or today',
    fact: 'certificates',
  },
  renewed: {
    type: 'bool',
    what: 'whether it is renewed automatically: by kubelet rotation, by an upgrade, or because the plan restarts k3s or RKE2 on its node',
    fact: 'certificates',
  },
} as const;

export const certificate = relation({
  name: 'certificate',
  what: 'A cluster certificate. One row of unknowns if none are listed and the control plane is self-managed.',
  example: 'certificate.days < 1.0',
  fields,
  rows(world) {
    const { certificates, unsaid, controlPlane } = world.inventory;
    if (certificates.length > 0 || !unsaid?.has('certificates')) return certificates.map((one) => rowOf(one, world));
    // The provider of a managed control plane renews its certificates.
    return controlPlane?.managed ? [] : [unknownRow(fields, placeOf(world.inventory, 'certificates'), 'certificates')];
  },
});

function isRenewed(one: Certificate, world: World): boolean {
  const { inventory, today } = world;
  const { name, node, notAfter = '' } = one;
  if (node === undefined || isCertificateAuthority(one)) return false;
  if (platformOf(inventory)?.renewsCertificatesOnStart)
    return (world.whole ?? world).timeline.steps.some((execution) => startsNode(execution.step) && coversName(execution, inventory)(node));
  // With a week or less left, rotation has evidently failed.
  const hasTime = (instantOf(notAfter) ?? Number.NaN) - (instantOf(today ?? '') ?? Number.NaN) > 7 * DAY;
  return name === 'kubelet-client' && hasTime && findNode(inventory, node)?.kubelet?.rotateCertificates !== false;
}

/** An upgrade to the running version changes no manifest. A certificate without a node needs the upgrade of the whole control plane. */
function isRenewedByUpgrade({ name, node }: Certificate, world: World): boolean {
  const { inventory, timeline } = world.whole ?? world;
  const running = parseVersion(inventory.kubernetesVersion ?? '');
  const upgrades = timeline.steps.filter(({ step }) => {
    const target = parseVersion(step.to ?? '');
    return step.installerOptions?.renews?.includes(name) && running && target && compareVersions(target, running) !== 0;
  });
  const nodes = node === undefined ? inventory.nodes.filter(isControlPlane).map((one) => one.name) : [node];
  return upgrades.length > 0 && nodes.every((one) => upgrades.some((execution) => coversName(execution, inventory)(one)));
}

const startsNode = ({ action, component, operation }: ActionStep): boolean =>
  ['reboot', 'replace', 'start'].includes(action) ||
  (action === 'upgrade' && [undefined, 'kubernetes', 'kubelet', 'control-plane'].includes(component)) ||
  ((action === 'restart' || action === 'upgrade') && operation !== 'stop' && distributionOn(component) !== undefined);

function rowOf(one: Certificate, world: World): Row<typeof fields> {
  const { timeline, today } = world;
  const { start, zone, duration = timeline.duration.likely } = timeline.window ?? {};
  const begins = instantOf(start ?? '', zone) ?? instantOf(today ?? '') ?? Number.NaN;
  const end = instantOf(one.notAfter ?? '') ?? Number.NaN;
  const days = (end - begins - duration) / DAY;
  return {
    values: {
      name: one.name,
      node: one.node ?? '',
      notAfter: one.notAfter,
      days: Number.isFinite(days) ? days : undefined,
      renewed: days < RENEWAL_DAYS && (isRenewed(one, world) || (days >= 0 && isRenewedByUpgrade(one, world))),
    },
    place: placeOf(one, 'notAfter'),
    places: { name: placeOf(one, 'name') },
    ...(Number.isFinite(end) && { facts: { days: 'window/start' } }),
    of: one.notAfter === undefined ? (one.node ?? one.name) : one.name,
  };
}
