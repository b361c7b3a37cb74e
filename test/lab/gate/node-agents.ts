/** What agents record about each node: annotations, custom resources, and the kubelet's request for a serving certificate. */
import { except, referenceTo, timestamp } from './api.js';
import type { Lab } from './lab.js';
import type { Host } from './nodes.js';

export const ADDRESS_ANNOTATION = 'projectcalico.org/IPv4Address';
export const STATE_ANNOTATION = 'machineconfiguration.openshift.io/state';

/** The API server accepts any request with a valid signature. The private key was discarded. */
const REQUEST = `-----BEGIN CERTIFICATE REQUEST-----
MIGwMGQCAQAwMTEVMBMGA1UECgwMc3lzdGVtOm5vZGVzMRgwFgYDVQQDDA9zeXN0
ZW06bm9kZTpsYWIwKjAFBgMrZXADIQDXVat9rwqmggiq83pOKk26DGJRw7aJ4Bf9
BvF5TnsPI6AAMAUGAytlcANBALIUn7975ekb3S0gYbGzofUMshg6KncXwDC1H/R9
ScWjhjlFkDihG9ndFVdBlSlERs911WYCLIPc/JigRssVTwc=
-----END CERTIFICATE REQUEST-----`;

/** The IDs of a node's three HostReports: one is named after the node, one is owned by it, and one names it in its spec. */
export const reportIds = ({ name, index }: Host) => ({ disks: name, links: `${name}-links`, replica: `replica-${index}` });

/** What the agents of a healthy node find after a boot. The tunnel address, the free space and the virtual interface differ each time. */
function healthyRecords({ index }: Host, boots: number) {
  const conditions = [{ type: 'Ready', status: 'True', reason: 'Checked', lastTransitionTime: timestamp() }];
  const bond = { name: 'bond0', mtu: 9000, state: 'up', conditions };
  return {
    annotations: {
      [ADDRESS_ANNOTATION]: `192.0.2.${10 + index}/24`,
      'projectcalico.org/IPv4VXLANTunnelAddr': `10.244.${index}.${boots}`,
      [STATE_ANNOTATION]: 'Done',
    } as Record<string, string | null>,
    disks: { diskStatus: { data: { conditions, storageAvailable: Math.round(9000 / boots) } as object | null } },
    links: { interfaces: [bond, { name: `veth${index}x${boots}` }] as object[] } as { interfaces: object[] } | undefined,
    replica: { state: 'running' },
    certificate: 'Issued' as 'Issued' | 'Approved' | 'Denied' | 'Pending',
  };
}
export type Records = ReturnType<typeof healthyRecords>;

export function startNodeAgents(lab: Lab, hosts: ReadonlyMap<string, Host>, certificate: string) {
  const { api } = lab;
  /** By node: a fault, which changes what the agents find at each boot. */
  const faults = new Map<string, (records: Records) => unknown>();
  /** By node: the Node's UID and boot ID at each report. */
  const reported = new Map<string, string[]>();

  async function requestCertificate(name: string, node: string, result: Records['certificate']) {
    const spec = { request: btoa(REQUEST), signerName: 'kubernetes.io/kubelet-serving', usages: ['digital signature', 'server auth'] };
    await api.create('CertificateSigningRequest', name, { spec }, `system:node:${node}`);
    if (result === 'Pending') return;
    await lab.sleep(2);
    const conditions = [{ type: result === 'Denied' ? 'Denied' : 'Approved', status: 'True' }];
    await api.patch('CertificateSigningRequest', name, { status: { conditions } }, '/approval');
    if (result === 'Issued') await api.setStatus('CertificateSigningRequest', name, { certificate });
  }

  async function report(host: Host) {
    const node = api.get('Node', host.name);
    const [earlier, boot] = [reported.get(host.name) ?? [], `${node?.metadata.uid} ${host.bootID}`];
    if (node?.status?.nodeInfo?.bootID !== host.bootID || earlier.includes(boot)) return;
    reported.set(host.name, [...earlier, boot]);
    const records = healthyRecords(host, earlier.length + 1);
    faults.get(host.name)?.(records);
    await api.patch('Node', host.name, { metadata: { annotations: records.annotations } });
    const bodies = { disks: {}, links: { metadata: { ownerReferences: [referenceTo(node)] } }, replica: { spec: { nodeName: host.name } } };
    for (const part of ['disks', 'links', 'replica'] as const) {
      const [id, status] = [reportIds(host)[part], records[part]];
      if (!status) await api.remove('HostReport', id);
      else await api.create('HostReport', id, bodies[part]).catch(except(409));
      if (status) await api.setStatus('HostReport', id, status);
    }
    await requestCertificate(`csr-${host.index}-${earlier.length}`, host.name, records.certificate);
  }
  lab.reconcile(
    () => [...hosts.values()].filter(({ up }) => up),
    ({ name }) => name,
    report,
  );
  return { faults };
}
